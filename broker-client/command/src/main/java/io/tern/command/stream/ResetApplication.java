package io.tern.command.stream;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.Seconds;
import io.tern.definitions.setup.RemoteStream;
import io.tern.proto.console.ApplicationLag;
import io.tern.proto.console.PreviewResetRequest;
import io.tern.proto.console.PreviewResetResult;
import io.tern.proto.console.ResetApplicationRequest;
import io.tern.proto.console.ResetApplicationResult;
import io.tern.proto.console.ResetPosition;
import io.tern.proto.console.ShardLag;
import io.tern.support.Pause;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** {@code tern stream reset}. */
@CommandLine.Command(
    name = "reset",
    description = {
      "Sets the position from which a KCL application reads a stream.",
      "Stop the application first. The command rewrites the checkpoints in its lease table, and"
          + " refuses if a worker still renews a lease. An earlier position processes records again,"
          + " and a later one skips records."
    },
    footer = {
      "  tern stream reset clicks billing --to 2h --dry-run",
      "  tern stream reset clicks billing --to 2026-03-01T14:00:00Z"
    })
public final class ResetApplication implements Callable<Integer> {
  private static final List<String> HEADINGS =
      List.of("SHARD", "OWNER", "RECORDS BEFORE", "STATE", "RECORDS", "BEHIND");

  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the stream.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      paramLabel = "APPLICATION",
      description = "The name of the application's lease table.")
  private String application = "";

  @CommandLine.Option(
      names = "--to",
      required = true,
      paramLabel = "POSITION",
      description =
          "Where it resumes: latest for new records only, oldest, a time such as"
              + " 2026-03-01T14:00:00Z, or an age such as 15m.")
  private String to = "";

  @CommandLine.Option(
      names = "--dry-run",
      description = "Shows the lag that the reset would leave, and changes nothing.")
  private boolean dryRun;

  @CommandLine.Option(
      names = "--failover-time",
      paramLabel = "TIME",
      defaultValue = "10s",
      converter = Seconds.Converter.class,
      description =
          "How long to watch leases that have an owner for renewals. Give the application's"
              + " failoverTimeMillis if that is longer (default: 10s).")
  private Seconds failoverTime = new Seconds(10);

  @CommandLine.Option(
      names = "--force",
      description = "Does not wait, and takes the leases away from running workers.")
  private boolean force;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ResetApplication(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    StartingPoint point = StartingPoint.parse("--to", to);
    return client.ask(
        console, session -> reset(session, position(point, new RemoteStream(session, name))));
  }

  private static ResetPosition position(StartingPoint point, RemoteStream stream) {
    ResetPosition.Builder position = ResetPosition.newBuilder();
    return switch (point.kind()) {
      case LATEST -> position.setKind(ResetPosition.Kind.LATEST).build();
      case OLDEST -> position.setKind(ResetPosition.Kind.OLDEST).build();
      case TIME, AGE ->
          position
              .setKind(ResetPosition.Kind.TIME)
              .setMillis(Math.max(0, point.timeMillis(stream)))
              .build();
    };
  }

  private Answer reset(Session session, ResetPosition position) {
    ResetApplicationRequest.Builder request =
        ResetApplicationRequest.newBuilder()
            .setStreamName(name)
            .setTableName(application)
            .setPosition(position)
            .setForce(force);
    if (dryRun || !force) {
      PreviewResetResult preview =
          session
              .console()
              .previewReset(
                  PreviewResetRequest.newBuilder()
                      .setStreamName(name)
                      .setTableName(application)
                      .setPosition(position)
                      .build());
      if (dryRun) {
        return answer(preview.getBefore(), preview.getAfter());
      }
      request.putAllLeaseCounters(watched(preview.getBefore()));
    }
    ResetApplicationResult result = session.console().resetApplication(request.build());
    return answer(result.getBefore(), result.getAfter());
  }

  /** The counters of the leases with an owner, once a running worker would have raised them. */
  private Map<String, String> watched(ApplicationLag before) {
    Map<String, String> counters =
        before.getShardsList().stream()
            .filter(shard -> !shard.getOwner().isEmpty())
            .collect(Collectors.toMap(ShardLag::getShardId, ShardLag::getLeaseCounter));
    if (!counters.isEmpty()) {
      console
          .err()
          .println(
              "watching the leases for "
                  + Seconds.written(failoverTime.count())
                  + " to see that no worker is running");
      Pause.forMillis(TimeUnit.SECONDS.toMillis(failoverTime.count()));
    }
    return counters;
  }

  private Answer answer(ApplicationLag before, ApplicationLag after) {
    Map<String, ShardLag> earlier =
        before.getShardsList().stream()
            .collect(Collectors.toMap(ShardLag::getShardId, shard -> shard));
    List<List<String>> rows = new ArrayList<>();
    for (ShardLag shard : after.getShardsList()) {
      // A shard that was not listed had been passed.
      ShardLag was =
          earlier.getOrDefault(shard.getShardId(), ShardLag.newBuilder().setRecords(0).build());
      rows.add(
          List.of(
              shard.getShardId(),
              was.getOwner(),
              ShownLag.records(was),
              ShownLag.word(shard.getState()),
              ShownLag.records(shard),
              ShownLag.age(shard)));
    }
    return new Answer(
            new Table(HEADINGS, rows).lines(),
            Value.fields()
                .with("stream", name)
                .with("dryRun", dryRun)
                .with("before", new ShownLag(before).value())
                .with("after", new ShownLag(after).value()))
        .andLine(
            dryRun
                ? "dry run: nothing was changed"
                : "application \"" + application + "\" is reset");
  }
}

package io.tern.command.link;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.Seconds;
import io.tern.command.values.Stopwatch;
import io.tern.proto.links.Link;
import io.tern.proto.links.LinkStatus;
import io.tern.support.Pause;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern link wait}. */
@CommandLine.Command(
    name = "wait",
    description = {
      "Waits until the sources of links have no messages, all at the same time: none visible, in flight or delayed.",
      "The exit code is 1 if one still has some when the time is up."
    },
    footer = "  tern link wait invoices --for 30m")
public final class WaitForLink implements Callable<Integer> {
  private static final long PAUSE_MILLIS = 500;

  /** Keeps the counts of many links to fifty a second, which AWS charges for. */
  private static final long PAUSE_MILLIS_OF_LINK = 20;

  private static final long REMOTE_LAG_SECONDS = 60;

  private final Console console;

  @CommandLine.Mixin private LinkChoice choice = new LinkChoice();

  @CommandLine.Option(
      names = "--for",
      paramLabel = "TIME",
      defaultValue = "10m",
      converter = Seconds.Converter.class,
      description = "How long to wait at most (default: 10m).")
  private Seconds patience = new Seconds(600);

  @CommandLine.Option(
      names = "--empty-for",
      paramLabel = "TIME",
      converter = Seconds.Converter.class,
      description =
          "How long the source must stay empty. The default is 1m for a pull link, because AWS's counts can be that far behind, and 0s for others.")
  private @Nullable Seconds emptyFor;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public WaitForLink(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::await);
  }

  private Answer await(Session session) {
    List<String> names = choice.links(session);
    LinkJob job = new LinkJob(console, choice);
    job.note(
        "these queues have no link, and are not waited for",
        new LinkableQueues(session, choice).unlinked());
    new LinkableQueues(session, choice).noteUnpulled(job);
    ProgressBar progress = ProgressBar.on(console);
    try {
      return job.together(
          awaitEmpty(session, names, progress).stream()
              .map(status ->
                  Answer.of(
                      ShownLink.source(status.getLink()) + " is empty", ShownLink.value(status)))
              .toList());
    } finally {
      progress.end();
    }
  }

  private List<LinkStatus> awaitEmpty(Session session, List<String> names, ProgressBar progress) {
    long beganNanos = Stopwatch.nanos();
    Map<Integer, Long> emptySinceNanos = new HashMap<>();
    while (true) {
      List<LinkStatus> statuses = describe(session, names);
      long nowNanos = Stopwatch.nanos();
      boolean isDone = true;
      for (int i = 0; i < statuses.size(); i++) {
        LinkStatus status = statuses.get(i);
        if (Backlogs.isEmpty(status)) {
          long emptyNanos = nowNanos - emptySinceNanos.computeIfAbsent(i, _ -> nowNanos);
          isDone &=
              emptyNanos >= TimeUnit.SECONDS.toNanos(emptySeconds(emptyFor, status.getLink()));
        } else {
          emptySinceNanos.remove(i);
          isDone = false;
        }
      }
      List<String> problems = Backlogs.problems(statuses);
      progress.show("empty", (long) names.size() - problems.size(), names.size());
      if (isDone) {
        return statuses;
      }
      if (!problems.isEmpty()
          && nowNanos - beganNanos >= TimeUnit.SECONDS.toNanos(patience.count())) {
        throw LinkJob.failure("", problems);
      }
      Pause.forMillis(Math.max(PAUSE_MILLIS, PAUSE_MILLIS_OF_LINK * names.size()));
    }
  }

  static long emptySeconds(@Nullable Seconds given, Link link) {
    if (given != null) {
      return given.count();
    }
    return link.getKind() == Link.Kind.PULL ? REMOTE_LAG_SECONDS : 0;
  }

  /** An election is no reason to give up. */
  private static List<LinkStatus> describe(Session session, List<String> names) {
    try {
      return Backlogs.ofExisting(session, names);
    } catch (StatusRuntimeException refusal) {
      if (Failures.code(refusal).filter("ServiceUnavailable"::equals).isEmpty()) {
        throw refusal;
      }
      return names.stream()
          .map(name ->
              LinkStatus.newBuilder()
                  .setLink(Link.newBuilder().setName(name))
                  .setProblem("the cluster is unavailable")
                  .build())
          .toList();
    }
  }
}

package io.tern.command.stream;

import io.tern.command.output.Console;
import io.tern.command.output.ItemStream;
import io.tern.command.output.OutputFormat;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.RemoteStream;
import io.tern.proto.kinesis.GetShardIteratorRequest;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern stream tail}. */
@CommandLine.Command(
    name = "tail",
    description = {
      "Prints the records of a stream as they arrive.",
      "It follows all shards, also through resharding, and keeps the order of each key. Each"
          + " line has a record's arrival time, shard, partition key and data. Control characters are"
          + " replaced, and data that is not UTF-8 is shown in base64. The JSON output has the exact data."
    },
    footer = {
      "  tern stream tail clicks --from oldest --max 10",
      "  tern stream tail clicks --from 15m --no-follow --output json"
    })
public final class TailStream implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the stream.")
  private String name = "";

  @CommandLine.Option(
      names = "--from",
      paramLabel = "POSITION",
      defaultValue = "latest",
      description =
          "Where to start: latest for new records only, oldest, a time such as"
              + " 2026-03-01T14:00:00Z, or an age such as 15m (default: latest).")
  private String from = "latest";

  @CommandLine.Option(
      names = "--max",
      paramLabel = "N",
      description = "Stops after this many records.")
  private @Nullable Long max;

  @CommandLine.Option(
      names = "--no-follow",
      description = "Stops at the newest record instead of waiting for more.")
  private boolean noFollow;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public TailStream(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (max != null && max < 1) {
      throw CommandFailure.usage("--max must be at least 1");
    }
    if (noFollow && from.equals("latest")) {
      throw CommandFailure.usage("--no-follow needs an earlier start, such as --from oldest");
    }
    if (client.output() == OutputFormat.JSON && max == null && !noFollow) {
      throw CommandFailure.usage(
          "--output json needs --max or --no-follow, so that the document ends");
    }
    StartingPoint point = StartingPoint.parse("--from", from);
    return client.run(session -> {
      RemoteStream stream = new RemoteStream(session, name);
      tail(stream, start(point, stream).setStreamName(name).build());
      return 0;
    });
  }

  private void tail(RemoteStream stream, GetShardIteratorRequest start) throws IOException {
    ItemStream output =
        ItemStream.begin(
            client.output(), console.out(), Value.fields().with("stream", name), "records");
    StreamTail tail = new StreamTail(stream, output, max == null ? Long.MAX_VALUE : max);
    List<String> lastLines = List.of();
    try {
      tail.run(start, !noFollow);
      lastLines = tail.printed() == 0 ? List.of("no records") : List.of();
    } finally {
      output.end(lastLines, Value.fields().with("read", tail.printed()));
    }
  }

  private static GetShardIteratorRequest.Builder start(StartingPoint point, RemoteStream stream) {
    GetShardIteratorRequest.Builder start = GetShardIteratorRequest.newBuilder();
    return switch (point.kind()) {
      case LATEST -> start.setShardIteratorType(ShardCursor.LATEST);
      case OLDEST -> start.setShardIteratorType(ShardCursor.OLDEST);
      case TIME, AGE ->
          start.setShardIteratorType("AT_TIMESTAMP").setTimestamp(point.timeMillis(stream));
    };
  }
}

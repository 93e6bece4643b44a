package io.tern.command.stream;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.RemoteStream;
import io.tern.definitions.setup.StreamMode;
import io.tern.proto.console.GetStreamStatsResult;
import io.tern.proto.console.ShardStats;
import io.tern.proto.console.StreamStats;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern stream describe}. */
@CommandLine.Command(
    name = "describe",
    description = {
      "Shows a stream's settings, consumers, tags and shards.",
      "Closed shards are listed until their records expire. HASH RANGE is the part of all hash"
          + " keys that a shard covers; the JSON output has the exact keys."
    },
    footer = {"  tern stream describe clicks"})
public final class DescribeStream implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the stream.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DescribeStream(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, session -> describe(new RemoteStream(session, name)));
  }

  private Answer describe(RemoteStream remote) {
    GetStreamStatsResult stats = remote.stats();
    StreamStats stream = stats.getStream();
    ShownStream shown = new ShownStream(stream);
    List<String> consumers = remote.consumers(stream.getArn());
    Map<String, String> tags = remote.tags(stream.getArn());
    List<List<String>> pairs = new ArrayList<>();
    pairs.add(List.of("Name", name));
    pairs.add(List.of("Arn", stream.getArn()));
    pairs.add(List.of("Status", stream.getStatus()));
    pairs.add(List.of("Mode", StreamMode.of(stream).toString()));
    pairs.add(List.of("OpenShards", Integer.toString(stream.getOpenShards())));
    pairs.add(List.of("Retention", shown.retention()));
    pairs.add(List.of("MaxRecordSize", stream.getMaxRecordKib() + " KiB"));
    pairs.add(List.of("StoredBytes", shown.storedBytes()));
    pairs.add(List.of("Created", Instant.ofEpochMilli(stream.getCreatedMillis()).toString()));
    consumers.forEach(consumer -> pairs.add(List.of("Consumer", consumer)));
    new TreeMap<>(tags).forEach((key, value) -> pairs.add(List.of("Tag " + key, value)));
    List<String> lines = new ArrayList<>(Table.pairs(pairs));
    lines.add("");
    lines.addAll(
        new Table(
                List.of("SHARD", "STATE", "HASH RANGE", "RECORDS", "BYTES", "PARENTS"),
                stats.getShardsList().stream().map(DescribeStream::row).toList())
            .lines());
    return new Answer(
        lines,
        shown
            .value()
            .with("consumers", Value.texts(consumers))
            .with("tags", Value.sorted(tags))
            .with("shards", stats.getShardsList().stream().map(DescribeStream::value).toList()));
  }

  private static List<String> row(ShardStats shard) {
    return List.of(
        shard.getId(),
        shard.getClosedMillis() == 0 ? "open" : "closed",
        percent(shard.getFirstHashKey()) + " to " + percent(shard.getLastHashKey()),
        shard.hasRecords() ? Long.toString(shard.getRecords()) : ShownStream.UNKNOWN,
        shard.hasStoredBytes() ? Long.toString(shard.getStoredBytes()) : ShownStream.UNKNOWN,
        String.join(", ", shard.getParentsList()));
  }

  private static String percent(String hashKey) {
    return String.format(Locale.ROOT, "%.1f%%", 100 * Double.parseDouble(hashKey) / 0x1p128);
  }

  private static Value value(ShardStats shard) {
    Value.Fields fields =
        Value.fields()
            .with("shardId", shard.getId())
            .with("open", shard.getClosedMillis() == 0)
            .with("parents", Value.texts(shard.getParentsList()))
            .with("startingHashKey", shard.getFirstHashKey())
            .with("endingHashKey", shard.getLastHashKey())
            .with("partition", shard.getPartition());
    return shard.hasStoredBytes()
        ? fields.with("records", shard.getRecords()).with("storedBytes", shard.getStoredBytes())
        : fields;
  }
}

package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.proto.cluster.LogReader;
import io.tern.proto.cluster.RemoveLogReaderRequest;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern cluster log-readers}. */
@CommandLine.Command(
    name = "log-readers",
    description =
        "Lists the log archives that follow the cluster, and how far behind each one is. The nodes"
            + " retain their logs for these readers.",
    footer = {
      "  tern cluster log-readers",
      "  tern cluster log-readers --remove /var/backups/tern/daily"
    })
public final class ShowLogReaders implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--remove",
      paramLabel = "NAME",
      description =
          "Removes a reader that has stopped for good, and so ends its alert. Its archive stays.")
  private @Nullable String remove;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ShowLogReaders(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, session -> remove == null ? list(session) : remove(session, remove));
  }

  private static Answer list(Session session) {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (LogReader reader :
        session
            .cluster()
            .describeCluster(DescribeClusterRequest.getDefaultInstance())
            .getLogReadersList()) {
      String mark = time(reader.getMarkMillis());
      String gap = time(reader.getGapMillis());
      rows.add(List.of(reader.getName(), mark, reader.getBehindMillis() / 1_000 + "s", gap));
      values.add(
          Value.fields()
              .with("name", reader.getName())
              .withIf(reader.getMarkMillis() > 0, "mark", mark)
              .with("behindMillis", reader.getBehindMillis())
              .withIf(reader.getGapMillis() > 0, "lastGap", gap));
    }
    return Answer.of(
        new Table(List.of("NAME", "COMPLETE UNTIL", "BEHIND", "LAST GAP"), rows),
        "no log readers",
        Value.fields().with("readers", values));
  }

  private static String time(long millis) {
    return millis == 0 ? "-" : Instant.ofEpochMilli(millis).toString();
  }

  private static Answer remove(Session session, String name) {
    var _ =
        session
            .cluster()
            .removeLogReader(RemoveLogReaderRequest.newBuilder().setName(name).build());
    return Answer.of(
        "log reader \"" + name + "\" removed",
        Value.fields().with("name", name).with("removed", true));
  }
}

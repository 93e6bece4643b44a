package io.tern.command.firehose;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.proto.console.ListDeliveryStreamStatsRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern firehose describe}. */
@CommandLine.Command(
    name = "describe",
    description = {"Shows a delivery stream's source, destination, lag, last error and tags."},
    footer = {"  tern firehose describe logs"})
public final class DescribeDeliveryStream implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The name of the delivery stream.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DescribeDeliveryStream(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::describe);
  }

  private Answer describe(Session session) {
    Map<String, String> tags = new TreeMap<>();
    DeliveryStreamSetup.tags(session, name).forEach(tag -> tags.put(tag.getKey(), tag.getValue()));
    ShownDeliveryStream shown =
        session
            .console()
            .listDeliveryStreamStats(
                ListDeliveryStreamStatsRequest.newBuilder().setName(name).build())
            .getDeliveryStreamsList()
            .stream()
            .findFirst()
            .map(ShownDeliveryStream::new)
            .orElseThrow(
                () -> CommandFailure.refused("there is no delivery stream \"" + name + "\""));
    List<List<String>> pairs = shown.pairs();
    tags.forEach((key, value) -> pairs.add(List.of("Tag " + key, value)));
    return new Answer(Table.pairs(pairs), shown.value().with("tags", Value.sorted(tags)));
  }
}

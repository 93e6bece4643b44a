package io.tern.command.firehose;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Listed;
import io.tern.command.output.Table;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.ListLimit;
import io.tern.proto.console.DeliveryStreamStats;
import io.tern.proto.console.ListDeliveryStreamStatsRequest;
import io.tern.proto.console.ListDeliveryStreamStatsResult;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern firehose list}. */
@CommandLine.Command(
    name = "list",
    description = {"Lists delivery streams with their state and the records that wait."},
    footer = {"  tern firehose list"})
public final class ListDeliveryStreams implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ListLimit limit = new ListLimit();
  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListDeliveryStreams(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    int most = limit.checked();
    return client.ask(console, session -> list(session, most));
  }

  private static Answer list(Session session, int most) {
    ListDeliveryStreamStatsRequest.Builder request = ListDeliveryStreamStatsRequest.newBuilder();
    Listed<DeliveryStreamStats> listed =
        Listed.read(
            most,
            page -> session.console().listDeliveryStreamStats(request.setPage(page).build()),
            ListDeliveryStreamStatsResult::getDeliveryStreamsList,
            ListDeliveryStreamStatsResult::getMatching);
    List<ShownDeliveryStream> shown = listed.rows().stream().map(ShownDeliveryStream::new).toList();
    return listed.answer(
        new Table(
            ShownDeliveryStream.HEADINGS, shown.stream().map(ShownDeliveryStream::row).toList()),
        "no delivery streams",
        "deliveryStreams",
        shown.stream().map(ShownDeliveryStream::value).toList());
  }
}

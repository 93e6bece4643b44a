package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.GetQueuePlacementRequest;
import io.tern.proto.console.GetQueuePlacementResult;
import io.tern.proto.console.PlacedPart;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine;

/** {@code tern queue placement}. */
@CommandLine.Command(
    name = "placement",
    description = {
      "Shows a queue's partitions, whether it is pinned, and why it last moved.",
      "An open part takes new messages. A closed part takes none, and is emptied first. An idle"
          + " part is empty and not in use."
    },
    footer = "  tern queue placement orders")
public final class ShowPlacement implements Callable<Integer> {
  private static final List<String> HEADINGS =
      List.of("PART", "PARTITION", "STATE", "READY", "IN FLIGHT", "DELAYED");

  private final Console console;

  @CommandLine.Parameters(
      paramLabel = "NAME",
      description = "The name of the queue, or its URL if it belongs to another account.")
  private String name = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ShowPlacement(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    GetQueuePlacementRequest request =
        GetQueuePlacementRequest.newBuilder().setQueueUrl(name).build();
    return client.ask(console, session -> answer(session.console().getQueuePlacement(request)));
  }

  private Answer answer(GetQueuePlacementResult placement) {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (PlacedPart part : placement.getPartsList()) {
      int number = rows.size();
      String state = part.getState().name().toLowerCase(Locale.ROOT);
      List<String> row = new ArrayList<>(List.of("" + number, "" + part.getPartition(), state));
      LongStream.of(part.getVisible(), part.getInFlight(), part.getDelayed())
          .forEach(count -> row.add(part.getUnknown() ? "?" : Long.toString(count)));
      rows.add(row);
      Value.Fields fields =
          Value.fields()
              .with("part", number)
              .with("partition", part.getPartition())
              .with("state", state);
      Counts counts = new Counts(part.getVisible(), part.getInFlight(), part.getDelayed());
      values.add(part.getUnknown() ? fields : fields.with("messages", counts.fields()));
    }
    boolean hasMoved = placement.getMovedMillis() > 0;
    String movedAt = Instant.ofEpochSecond(placement.getMovedMillis() / 1_000).toString();
    String lastMove = hasMoved ? movedAt + ", " + placement.getMoveReason() : "none";
    return new Answer(
            Table.pairs(
                List.of(
                    List.of("pinned", placement.getPinned() ? "yes" : "no"),
                    List.of("last move", lastMove))),
            Value.fields()
                .with("name", name)
                .with("pinned", placement.getPinned())
                .withIf(hasMoved, "movedAt", movedAt)
                .withIf(hasMoved, "moveReason", placement.getMoveReason()))
        .andLine("")
        .and(new Table(HEADINGS, rows).lines(), "parts", values);
  }
}

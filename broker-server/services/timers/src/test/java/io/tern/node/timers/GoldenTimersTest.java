package io.tern.node.timers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerMachine;
import io.tern.proto.buses.StoredBus;
import io.tern.proto.buses.StoredRule;
import io.tern.proto.buses.StoredTargets;
import io.tern.proto.schedules.StoredGroup;
import io.tern.proto.schedules.StoredSchedule;
import io.tern.proto.timers.ClockHistory;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Timer;
import io.tern.proto.timers.TimerCommand;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.limits.Limits;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.service.HostedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What the first version with timers wrote means the same to this one. Never change the files: data
 * folders and backups hold the like. Each line of messages.txt is a type and its bytes in Base64.
 */
class GoldenTimersTest {
  private static final Path GOLDEN = Path.of("src/test/golden");
  private static final List<Message> TYPES =
      List.of(
          TimerCommand.getDefaultInstance(),
          Timer.getDefaultInstance(),
          Delivery.getDefaultInstance(),
          StoredGroup.getDefaultInstance(),
          StoredSchedule.getDefaultInstance(),
          StoredBus.getDefaultInstance(),
          StoredRule.getDefaultInstance(),
          StoredTargets.getDefaultInstance());

  private final PartitionMachine machine = PartitionMachine.empty(services());

  @Test
  void messagesKeysAndChangesAreTheSame() throws IOException {
    StringBuilder text = new StringBuilder();
    var _ = run(new Command.AdvanceLogic(FeatureLevel.TIMERS.level()));
    for (String line : Files.readAllLines(GOLDEN.resolve("messages.txt"))) {
      Message message =
          TYPES.stream()
              .filter(type -> line.startsWith(type.getDescriptorForType().getName() + " "))
              .findFirst()
              .orElseThrow()
              .getParserForType()
              .parseFrom(Base64.getDecoder().decode(line.substring(line.indexOf(' ') + 1)));
      text.append(shown(message));
      if (message instanceof TimerCommand command) {
        TimerMachine.STORAGE
            .changes(run(TimerMachine.STORAGE.command(command)))
            .forEach(change -> text.append("  ").append(shown(change)));
      }
    }
    text.append(
        "hash %016x, key %s\n"
            .formatted(machine.hash(), HexFormat.of().formatHex(TimerKeys.due(5, 7, "a").array())));
    assertThat(GOLDEN.resolve("logic-24.txt")).hasContent(text.toString());
    assertThat(
            TimerMachine.STORAGE
                .machineIn(PartitionMachine.of(machine.image(), services()))
                .image())
        .isEqualTo(TimerMachine.STORAGE.machineIn(machine).image());
  }

  @Test
  void whatLevel27AddedKeepsItsBytes() throws IOException {
    HexFormat hex = HexFormat.of();
    assertThat(hex.formatHex(TimerKeys.CLOCK.array())).isEqualTo("63");
    assertThat(shown(ClockHistory.parseFrom(hex.parseHex("080110021a0408031004"))))
        .isEqualTo("wall_millis: 1 queue_millis: 2 gaps { from_millis: 3 until_millis: 4 }\n");
    assertThat(Delivery.parseFrom(hex.parseHex("520174")).getSender()).isEqualTo("t");
    assertThat(StoredRule.parseFrom(hex.parseHex("2807")).getHeapBytes()).isEqualTo(7);
  }

  @Test
  void aLongOutboxTurnsMessagesIntoPendingRows() {
    var _ = run(new Command.AdvanceLogic(FeatureLevel.TIMERS.level()));
    TimerCommand.Builder command = TimerCommand.newBuilder();
    command
        .addDeliveriesBuilder()
        .setPartition(2)
        .getMessageBuilder()
        .setContent(ByteString.copyFrom(new byte[Limits.MESSAGE_BYTES]));
    for (int i = 0; i < 5; i++) {
      var _ = run(TimerMachine.STORAGE.command(command.build()));
    }
    assertThat(machine.waiting(new PartitionId(2), 0, 10)).hasSize(2);
    assertThat(((TimerMachine) TimerMachine.STORAGE.machineIn(machine)).total().getPending())
        .isEqualTo(3);
  }

  private static List<HostedService> services() {
    return List.of(TimerMachine.STORAGE.hostedIn(new PartitionId(1)));
  }

  private AppliedEntry run(Command command) {
    return new EntryRunner(
            machine,
            (_, failure) -> {
              throw new AssertionError(failure);
            })
        .run(new io.tern.state.Entry(new EntryTime(100, 200), List.of(command)));
  }

  private static String shown(Message message) {
    return TextFormat.printer().emittingSingleLine(true).printToString(message).strip() + "\n";
  }
}

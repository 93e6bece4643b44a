package io.tern.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.disk.CommandCodec;
import io.tern.proto.cluster.RecordLogReaderRequest;
import io.tern.proto.cluster.RemoveLogReaderRequest;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.limits.LogFeedLimits;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What readers report becomes what logs retain and what the metrics show. */
class LogReadersTest {
  /** The command that the first version logged for a position. It is never rewritten. */
  private static final String GOLDEN =
      "kgddCgUIESIBYRABGhcKC2FkZGVkTWlsbGlzEggxMDAwMDAwMBoNCgZjdXJzb3ISA3J1bhoVCgptYXJrTWlsbGlzEgc5OTk3MDAwGhMKC25leHRJbmRleGVzEgQ1LDcw";

  private long nowMillis = 10_000_000;
  private final CatalogueMachine catalogue = CatalogueMachine.empty();
  private final List<Command> log = new ArrayList<>();
  private final LogReaders readers =
      new LogReaders(
          (_, command) -> CompletableFuture.completedFuture(apply(command)),
          () -> catalogue.image().resources().stream(),
          () -> CompletableFuture.completedFuture(null),
          () -> nowMillis);

  private Reply apply(Command command) {
    log.add(command);
    Decision decision = catalogue.decide(command, EntryTime.ZERO);
    decision.changes().forEach(catalogue::evolve);
    return decision.reply();
  }

  private void upgrade() {
    catalogue.evolve(new Change.LogicAdvanced(FeatureLevel.LOG_READERS.level()));
  }

  private void begin(String name) {
    var _ =
        readers
            .record(RecordLogReaderRequest.newBuilder().setName(name).setBegins(true).build())
            .join();
  }

  private void report(long markMillis) {
    var _ =
        readers
            .record(
                RecordLogReaderRequest.newBuilder()
                    .setName("a")
                    .setCursor("run")
                    .addAllNextIndexes(List.of(5L, 70L))
                    .setMarkMillis(markMillis)
                    .build())
            .join();
  }

  @Test
  void aReaderNeedsWhatFollowsItsPositionAndAllOfANewPartition() {
    upgrade();
    begin("a");
    report(nowMillis - 3_000);
    assertThat(readers.needs(new PartitionId(1))).containsExactly(70L);
    assertThat(readers.needs(new PartitionId(2))).containsExactly(0L);
    assertThat(Base64.getEncoder().encodeToString(CommandCodec.encode(log.getLast())))
        .isEqualTo(GOLDEN);
    var _ = readers.remove(RemoveLogReaderRequest.newBuilder().setName("a").build()).join();
    assertThat(readers.needs(new PartitionId(1))).isEmpty();
  }

  @Test
  void aReaderIsBehindFromItsStartAndAGapIsReportedForAnHour() {
    upgrade();
    assertThat(readers.behindSeconds()).isZero();
    begin("a");
    nowMillis += 9_000;
    report(0);
    begin("a");
    assertThat(readers.behindSeconds()).isEqualTo(9);
    assertThat(readers.recentGaps()).isZero();

    report(Long.MAX_VALUE);
    nowMillis += 2_000;
    begin("a");
    assertThat(readers.behindSeconds()).isEqualTo(2);
    assertThat(readers.recentGaps()).isOne();
    nowMillis += LogFeedLimits.GAP_REPORT_MILLIS;
    assertThat(readers.recentGaps()).isZero();
  }

  @Test
  void refusalsNameTheirCause() {
    assertThatThrownBy(() -> begin("a"))
        .hasMessageContaining("feature level " + FeatureLevel.LOG_READERS.level());
    upgrade();
    assertThatThrownBy(() -> report(1)).hasMessageContaining("no log reader \"a\"");
    assertThatThrownBy(() -> begin("a\n")).hasMessageContaining("no control characters");
    for (int i = 0; i < LogFeedLimits.READERS; i++) {
      begin("reader " + i);
    }
    assertThatThrownBy(() -> begin("a")).hasMessageContaining("at most 8 log readers");
  }
}

package io.tern.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.disk.CommandCodec;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.Sample;
import io.tern.proto.cluster.CompletedBackup;
import io.tern.proto.cluster.RecordBackupRequest;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.Reply;
import io.tern.state.catalogue.CatalogueMachine;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the backup command reports becomes the age that every node shows. */
class BackupRecordTest {
  private static final long NOW_MILLIS = 1_000_000;
  private static final double NEVER = Double.POSITIVE_INFINITY;

  /** The command that the first version logged for {@link #BACKUP}. It is never rewritten. */
  private static final String GOLDEN =
      "kgdNCgIIEBoKCgVieXRlcxIBNxoUCgptYXJrTWlsbGlzEgY0MDAwMDAaEwoNbWF4QWdlU2Vjb25kcxICNjAaEAoIdmVyaWZpZWQSBHRydWU=";

  private static final CompletedBackup BACKUP =
      CompletedBackup.newBuilder().setMarkMillis(400_000).setBytes(7).setVerified(true).build();

  private final CatalogueMachine catalogue = CatalogueMachine.empty();
  private final List<Command> log = new ArrayList<>();
  private final BackupRecord backups =
      new BackupRecord(
          (_, command) -> CompletableFuture.completedFuture(apply(command)),
          key -> Optional.ofNullable(catalogue.topics().resource(key)),
          () -> CompletableFuture.completedFuture(null),
          () -> NOW_MILLIS,
          catalogue::logic);

  BackupRecordTest() {
    catalogue.evolve(new Change.LogicAdvanced(FeatureLevel.newest()));
  }

  private Reply apply(Command command) {
    log.add(command);
    Decision decision = catalogue.decide(command, EntryTime.ZERO);
    decision.changes().forEach(catalogue::evolve);
    return decision.reply();
  }

  private void record(RecordBackupRequest.Builder request) {
    var _ = backups.record(request.build()).join();
  }

  private static RecordBackupRequest.Builder request() {
    return RecordBackupRequest.newBuilder();
  }

  private List<Double> ageAndMaximum() {
    try (NodeMetrics metrics = new NodeMetrics()) {
      backups.show(metrics);
      return List.of(MeterName.BACKUP_AGE, MeterName.BACKUP_MAX_AGE).stream()
          .map(name -> Sample.values(metrics.samples(Set.of(name)), name).sum())
          .toList();
    }
  }

  @Test
  void whatARequestLeavesOutStays() {
    assertThat(ageAndMaximum()).containsExactly(NEVER, NEVER);
    record(request().setMaxAgeSeconds(60));
    assertThat(ageAndMaximum()).containsExactly(NEVER, 60.0);
    record(request().setBackup(BACKUP));
    assertThat(ageAndMaximum()).containsExactly(600.0, 60.0);
    record(request().setMaxAgeSeconds(0));
    assertThat(ageAndMaximum()).containsExactly(600.0, NEVER);
  }

  @Test
  void noMarkIsInTheFuture() {
    record(request().setBackup(BACKUP.toBuilder().setMarkMillis(Long.MAX_VALUE)));
    assertThat(backups.status().getNewest().getMarkMillis()).isEqualTo(NOW_MILLIS);
    assertThatThrownBy(() -> record(request().setMaxAgeSeconds(-1)))
        .hasMessageContaining("too large");
  }

  @Test
  void theFirstVersionsRecordIsStillWrittenAndRead() {
    record(request().setBackup(BACKUP).setMaxAgeSeconds(60));
    assertThat(Base64.getEncoder().encodeToString(CommandCodec.encode(log.getLast())))
        .isEqualTo(GOLDEN);
    assertThat(CommandCodec.decodeCommand(Base64.getDecoder().decode(GOLDEN)))
        .isEqualTo(log.getLast());
    assertThat(backups.status().getNewest()).isEqualTo(BACKUP);
  }

  @Test
  void theClusterGetsOneId() {
    record(request());
    String id = backups.status().getClusterId();
    record(request());
    assertThat(backups.status().getClusterId()).hasSize(36).isEqualTo(id);
  }

  @Test
  void anIdOfTheFirstVersionIsRead() {
    var _ =
        apply(
            CommandCodec.decodeCommand(
                HexFormat.of().parseHex("9207170a0c081022086964656e746974791a070a026964120161")));
    assertThat(backups.status().getClusterId()).isEqualTo("a");
  }
}

package io.tern.node.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.HeapBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the files that a process may open are shared out. */
class FileDescriptorBudgetTest {

  @ParameterizedTest
  @ValueSource(longs = {2_048, 4_096, 20_000, 65_536, 1_048_576, 1_073_741_816})
  void strangersLeaveRoomForTheDatabaseAndOthers(long limit) {
    FileDescriptorBudget shares = FileDescriptorBudget.of(limit);
    long strangers = (long) shares.http() + shares.grpc() + shares.admin();
    long database = shares.databaseFiles() * (HeapBudget.ofThisNode().replicas() + 1L);
    assertThat(limit - strangers - database)
        .as("for logs, peers and deliveries")
        .isGreaterThanOrEqualTo(Math.min(limit / 5, 10_000));
    assertThat(shares.http()).isGreaterThan(shares.grpc());
    assertThat(shares.grpc()).isPositive();
    assertThat(shares.admin()).isPositive();
  }

  @Test
  void aLowLimitIsWorthAWarning() {
    assertThat(FileDescriptorBudget.of(4_096).areFew()).isTrue();
    assertThat(FileDescriptorBudget.of(65_536).areFew()).isFalse();
    assertThat(FileDescriptorBudget.of(-1).areFew()).as("no limit").isFalse();
  }

  @Test
  void theLimitOfThisProcessIsRead() {
    assertThat(FileDescriptorBudget.ofProcess().files()).isPositive();
  }
}

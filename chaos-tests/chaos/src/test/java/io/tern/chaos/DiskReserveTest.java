package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SqsException;

/**
 * A disk that is nearly full takes no new messages, so that there is room to receive and delete the
 * old ones, and a purge alone makes it take them again. The disk is never enlarged. Skipped where
 * nothing can be mounted.
 */
@Tag("limits")
class DiskReserveTest {
  private static final long MEBIBYTE = 1024 * 1024;
  private static final Duration WITHIN = Duration.ofMinutes(2);

  private record Setup(NodeProcess node, Path data, SmallDisk disk, SqsClient sqs, String url) {}

  @Test
  void aPurgeAloneRecoversAFullDisk() {
    onDiskOf(
        300,
        setup -> {
          sendUntilRefused(setup);
          Message message =
              setup.sqs().receiveMessage(r -> r.queueUrl(setup.url())).messages().getFirst();
          setup
              .sqs()
              .deleteMessage(r -> r.queueUrl(setup.url()).receiptHandle(message.receiptHandle()));
          purgeAndAwaitSpace(setup, 270);
          aFailedStartEndsWithStatusOne(setup);
        });
  }

  @Test
  void sendersThatNeverGiveUpDoNotEndTheNode() {
    onDiskOf(
        800,
        setup -> {
          for (int round = 0; round < 3; round++) {
            sendUntilRefused(setup);
            // Checkpoints shorten the log, so the node takes some more now and then.
            await()
                .during(Duration.ofSeconds(15))
                .atMost(WITHIN)
                .until(() -> {
                  sendUntilRefused(setup);
                  return setup.node().isAlive();
                });
            purgeAndAwaitSpace(setup, 720);
          }
        });
  }

  @Test
  void aNodeWithoutAFreeByteStartsAndCanBePurged() {
    onDiskOf(
        1_600,
        setup -> {
          sendUntilRefused(setup);
          await().atMost(WITHIN).until(() -> Files.exists(setup.data().resolve("ballast")));
          setup.node().kill();
          // The file that fills the disk stays, and takes nearly all of the reserve.
          setup.disk().fill();
          setup.node().start();
          setup.node().awaitReady();
          purgeAndAwaitSpace(setup, 520);
        });
  }

  private static void onDiskOf(long mebibytes, Consumer<Setup> test) {
    try (TernCluster cluster = TernCluster.prepare(ClusterSpec.ofNodes("reserve", 1).relaxed())) {
      NodeProcess node = cluster.node(0);
      Path data = Files.createDirectories(cluster.dataOf(node));
      Optional<SmallDisk> mounted = SmallDisk.under(data, mebibytes * MEBIBYTE);
      assumeTrue(mounted.isPresent(), "file systems can be mounted here");
      try (SmallDisk disk = mounted.get();
          SqsClient sqs = SdkClient.of(cluster.endpoints().getFirst())) {
        node.start();
        node.awaitReady();
        String url = sqs.createQueue(r -> r.queueName("reserve")).queueUrl();
        test.accept(new Setup(node, data, disk, sqs, url));
        node.end();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void sendUntilRefused(Setup setup) {
    assertThatThrownBy(
            () -> {
              // More than any disk of this test holds.
              for (int i = 0; i < 2_000; i++) {
                Backlog.sendMegabyte(setup.sqs(), setup.url());
              }
            })
        .isInstanceOfSatisfying(
            SqsException.class,
            refused ->
                assertThat(refused)
                    .hasMessageContaining(
                        refused.statusCode() == 503
                            ? "The disks are full"
                            : "the disks are nearly full"));
  }

  private static void purgeAndAwaitSpace(Setup setup, long freeMebibytes) {
    setup.sqs().purgeQueue(r -> r.queueUrl(setup.url()));
    await("space is free")
        .atMost(WITHIN)
        .untilAsserted(
            () -> assertThat(setup.disk().freeBytes() / MEBIBYTE).isGreaterThan(freeMebibytes));
    await("messages are taken again")
        .atMost(WITHIN)
        .ignoreException(SqsException.class)
        .untilAsserted(() -> Backlog.sendMegabyte(setup.sqs(), setup.url()));
  }

  private static void aFailedStartEndsWithStatusOne(Setup setup) {
    setup.node().kill();
    FileTrees.delete(setup.data().resolve("ballast"));
    setup.disk().fill();
    setup.node().start();
    assertThat(setup.node().awaitEnd()).isEqualTo(1);
    assertThat(setup.node().log())
        .content()
        .contains("is full: make room")
        .doesNotContain("stopped while it was starting");
  }
}

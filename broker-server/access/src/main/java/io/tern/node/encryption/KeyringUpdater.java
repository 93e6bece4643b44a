package io.tern.node.encryption;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.cluster.NodeRefused;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.PeriodicTask;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.PartitionRouter;
import io.tern.proto.cluster.DescribeEncryptionResult;
import io.tern.proto.cluster.RotateDataKeyRequest;
import io.tern.proto.cluster.RotateDataKeyResult;
import io.tern.proto.keys.StoredKeyring;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.PeerId;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's keys those of the cluster, tells the catalogue what it has, and as its leader
 * takes the next step. It has a thread of its own, which may wait for files and key services.
 */
public final class KeyringUpdater implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KeyringUpdater.class);
  private static final long ROUND_MILLIS = 250;
  private static final int ROUNDS_AFTER_FAILURE = 8;
  private static final int ROUNDS_BETWEEN_SEARCHES = 240;

  /**
   * What it needs of the node.
   *
   * @param barrier ends when the mirror has all that was acknowledged before
   * @param refused told when the cluster has keys of which this node can open none: it must stop
   */
  public record Ports(
      NodeFolder folder,
      CatalogueMirror mirror,
      PartitionRouter router,
      Supplier<CompletableFuture<Void>> barrier,
      Consumer<? super NodeRefused> refused,
      WallClock clock) {}

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("keys").factory());
  private final ExecutorService checkThread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("key-checks").factory());
  private final Semaphore calls = new Semaphore(AccessLimits.KEY_CALLS);
  private final NodeKeys keys;
  private final PeerId self;
  private final Ports ports;
  private final CatalogueMirror mirror;
  private final KeyReports reports;
  private final KeyRotationSteps steps;
  private final KeyChecks checks;
  private volatile boolean isUsable = true;
  private Bytes adopted = Bytes.EMPTY;
  private int roundsToRest;
  private int roundsToSearch;
  private String fileTrouble = "";
  private String trouble = "";

  public KeyringUpdater(NodeKeys keys, Ports ports) {
    this.keys = keys;
    this.self = new PeerId(ports.folder().enrolment().orElseThrow().peer());
    this.ports = ports;
    this.mirror = ports.mirror();
    this.reports = new KeyReports(mirror);
    this.steps = new KeyRotationSteps(keys, mirror, reports, ports.clock());
    this.checks = new KeyChecks(keys.masters(), checkThread, ports.clock());
  }

  public void start(NodeMetrics metrics) {
    metrics.gauge(MeterName.DATA_KEY_GENERATION, mirror.keyring()::generation);
    if (keys.masters().first().isPresent()) {
      metrics.gauge(MeterName.MASTER_KEY_USABLE, () -> isUsable ? 1 : 0);
    }
    PeriodicTask.start(thread, "maintaining the encryption keys", ROUND_MILLIS, this::round);
  }

  /** How the cluster stands; this node checks its master key for it. */
  public CompletableFuture<DescribeEncryptionResult> describe() {
    return answer(() -> {
      Optional<Command> correction = correction(true);
      if (correction.isPresent()) {
        sendAll(correction.stream());
        ports.barrier().get().join();
      }
      return steps.describe();
    });
  }

  /** Adds a data key; answers before it seals. */
  public CompletableFuture<RotateDataKeyResult> rotate(RotateDataKeyRequest request) {
    return settled(ports.clock().real().monotonicNanos()).thenCompose(_ -> addKey(request));
  }

  /** After a start, a restore or a rotation, the nodes need a few rounds to agree on the keys. */
  private CompletableFuture<Void> settled(long sinceNanos) {
    return answer(steps::describe)
        .thenCompose(status -> {
          long waited = ports.clock().real().monotonicNanos() - sinceNanos;
          if (status.getWaitsFor().isEmpty()
              || waited >= TimeUnit.SECONDS.toNanos(AccessLimits.ROTATION_WAIT_SECONDS)) {
            return CompletableFuture.completedFuture(null);
          }
          return new CompletableFuture<Long>()
              .completeOnTimeout(sinceNanos, ROUND_MILLIS, TimeUnit.MILLISECONDS)
              .thenCompose(this::settled);
        });
  }

  private CompletableFuture<RotateDataKeyResult> addKey(RotateDataKeyRequest request) {
    return answer(() -> {
      DecryptedKeyring next = steps.rotated(request.getThorough());
      if (!(send(steps.replace(next)).join() instanceof Reply.Done)) {
        throw new IOException(
            "Another request is changing the keys at the moment. Please try again.");
      }
      return RotateDataKeyResult.newBuilder()
          .setGeneration(next.content().getGenerationsCount())
          .build();
    });
  }

  private <T> CompletableFuture<T> answer(MasterKeys.Call<T> call) {
    if (!calls.tryAcquire()) {
      throw new TernException(
          ErrorCode.SERVICE_UNAVAILABLE,
          "Too many concurrent requests about encryption keys. Please try again.");
    }
    return ports
        .barrier()
        .get()
        .thenApplyAsync(
            _ -> {
              try {
                readFile();
                return call.run();
              } catch (IOException failure) {
                throw new TernException(
                    ErrorCode.SERVICE_UNAVAILABLE, String.valueOf(failure.getMessage()));
              }
            },
            thread)
        .whenComplete((_, _) -> calls.release())
        .copy();
  }

  private void round() {
    if (roundsToRest > 0) {
      roundsToRest--;
      return;
    }
    readFile();
    try {
      try {
        follow();
      } finally {
        // Also by a node that is behind: the master key that it has may be the cluster's next.
        sendAll(correction(false).stream());
      }
      lead();
      trouble = "";
    } catch (IOException failure) {
      roundsToRest = ROUNDS_AFTER_FAILURE;
      trouble =
          tell(trouble, "the encryption keys could not be updated and remain unchanged", failure);
    } catch (CompletionException noLeader) {
      LOG.debug(
          "the catalogue did not answer a request about encryption keys: {}",
          noLeader.getMessage());
    }
  }

  private void readFile() {
    try {
      keys.masters().refresh();
      fileTrouble = "";
    } catch (IOException failure) {
      fileTrouble =
          tell(
              fileTrouble,
              "the master key file could not be reloaded, so the current master keys remain"
                  + " in use",
              failure);
    }
  }

  private static String tell(String told, String what, IOException failure) {
    String reason = String.valueOf(failure.getMessage());
    if (!reason.equals(told)) {
      LOG.warn("{} reason={}", what, reason);
    }
    return reason;
  }

  private void follow() throws IOException {
    Bytes stored = mirror.storedKeyring();
    if (stored.equals(adopted)) {
      return;
    }
    try {
      keys.adopt(List.of(stored), ports.folder());
      adopted = stored;
      roundsToSearch = 0;
    } catch (IOException failure) {
      if (keys.held().isEmpty()) {
        // A log that is replayed shows keyrings under master keys that are long gone.
        ports.barrier().get().join();
        if (stored.equals(mirror.storedKeyring())) {
          ports
              .refused()
              .accept(new NodeRefused(self.text(), String.valueOf(failure.getMessage())));
        }
      }
      throw failure;
    }
  }

  /** Checks the master keys if that is due; returns what makes this node's report true. */
  private Optional<Command> correction(boolean isAsked) {
    KeyCheck check =
        checks.poll(
            keys.held().map(DecryptedKeyring::stored).orElse(StoredKeyring.getDefaultInstance()),
            reports.all().stream().anyMatch(KeyReports.Report::needsRewrap),
            isAsked);
    String error = fileTrouble.isEmpty() ? check.error() : fileTrouble;
    isUsable = error.isEmpty();
    String first = keys.masters().first().map(MasterKey::name).orElse("");
    List<String> all = keys.masters().all().map(MasterKey::name).distinct().toList();
    return reports.correction(self, first, all, keys.version(), error, check.needsRewrap());
  }

  private void lead() throws IOException {
    Optional<MasterKey> first = keys.masters().first();
    if (first.isEmpty()
        || ports.router().term(PartitionId.CATALOGUE).isEmpty()
        || !reports.arePossible()) {
      return;
    }
    sendAll(Stream.concat(steps.next(first.get()).stream(), reports.removals()));
    // Again and again, since a node that was not sealing yet may have stored one more.
    if (mirror.keyring().seals() && roundsToSearch-- <= 0) {
      List<Command> sealing = UnencryptedSecrets.next(mirror);
      roundsToSearch = sealing.isEmpty() ? ROUNDS_BETWEEN_SEARCHES : 0;
      sendAll(sealing.stream());
    }
  }

  /** What is outdated is decided again in the next round. */
  private void sendAll(Stream<Command> commands) {
    CompletableFuture.allOf(commands.map(this::send).toArray(CompletableFuture<?>[]::new)).join();
  }

  private CompletableFuture<Reply> send(Command command) {
    return ports.router().send(PartitionId.CATALOGUE, command);
  }

  @Override
  public void close() {
    thread.shutdown();
    checkThread.shutdown();
  }
}

package io.tern.node;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.tern.definitions.DefinitionsFile;
import io.tern.definitions.setup.Changes;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.grpc.GrpcEndpoint;
import io.tern.node.grpc.LocalChannel;
import io.tern.state.FeatureLevel;
import io.tern.support.Backoff;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.Pause;
import io.tern.support.Printable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the file of {@code --definitions} to this node's cluster. For {@link TernNode}. */
final class NodeDefinitions {
  private static final Logger LOG = LoggerFactory.getLogger(NodeDefinitions.class);

  /** Longer than the minute for which the name of a deleted queue is blocked. */
  private static final long PATIENCE_SECONDS = 120;

  private static final Backoff BACKOFF = new Backoff(5, 1_000);

  private final @Nullable DefinitionsFile definitions;
  private final CatalogueMirror mirror;
  private final Channel node;
  private final BooleanSupplier isClosed;
  private final Supplier<CompletableFuture<Void>> barrier;
  private final WallClock clock;

  /**
   * @param barrier ends when the node knows everything that was created or deleted before
   */
  NodeDefinitions(
      @Nullable DefinitionsFile definitions,
      GrpcEndpoint.Apis apis,
      Supplier<CompletableFuture<Void>> barrier,
      CatalogueMirror mirror,
      WallClock clock) {
    this.mirror = mirror;
    this.definitions = definitions;
    this.node = new LocalChannel(apis);
    this.isClosed = apis.authorizer()::isClosed;
    this.barrier = barrier;
    this.clock = clock;
  }

  /** Applies the definitions for the first time, and logs what the file has that is left out. */
  void applyAtStart() {
    if (definitions != null) {
      definitions.notes().forEach(note -> LOG.info("definitions: {}", Printable.cell(note)));
      boolean wasUpgrading = !remembers();
      apply();
      LOG.info("applied the definitions file={} {}", definitions.file(), definitions.counts());
      if (wasUpgrading) {
        Thread.startVirtualThread(() -> recordLater(definitions));
      }
    }
  }

  private boolean remembers() {
    return FeatureLevel.SAFE_DEFAULTS.in(mirror.cluster().logic());
  }

  /** Otherwise the next start after an upgrade could not tell what has changed in the file. */
  private void recordLater(DefinitionsFile file) {
    while (!remembers()) {
      Pause.forMillis(BACKOFF.longestMillis());
    }
    try {
      patiently(file, () -> file.record(node));
      LOG.info("recorded the definitions file={}", file.file());
    } catch (CommandFailure failure) {
      LOG.warn("could not record the definitions reason={}", Printable.cell(failure.line()));
    }
  }

  /**
   * Applies what has changed in the file, and blocks until that is done.
   *
   * @throws CommandFailure with the line and the resource that the cluster refused
   */
  void apply() {
    DefinitionsFile file = definitions;
    if (file != null) {
      patiently(
          file,
          () ->
              file.apply(node, isClosed)
                  .forEach(note -> LOG.warn("definitions: {}", Printable.cell(note))));
    }
  }

  private void patiently(DefinitionsFile file, Runnable calls) {
    long deadline = clock.monotonicNanos() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    for (int attempt = 1; ; attempt++) {
      long pause = BACKOFF.millis(attempt);
      try {
        barrier.get().join();
        calls.run();
        return;
      } catch (CommandFailure | StatusRuntimeException | CompletionException failure) {
        String cause = file.file() + ": " + failure.getMessage();
        if (!isTemporary(failure) || clock.monotonicNanos() - deadline >= 0) {
          throw new CommandFailure(Exit.FAILED, "--definitions: " + cause, failure);
        }
        if (pause > BACKOFF.longestMillis() / 2) {
          LOG.info("waiting to apply the definitions reason={}", Printable.cell(cause));
        }
      }
      Pause.forMillis(pause);
    }
  }

  private static boolean isTemporary(@Nullable Throwable failure) {
    return switch (failure) {
      case CompletionException _ -> true;
      case CommandFailure named -> isTemporary(named.getCause());
      case StatusRuntimeException refusal -> Changes.isTemporary(refusal);
      case null, default -> false;
    };
  }
}

package io.tern.node;

import io.tern.disk.DiskFault;
import io.tern.node.cluster.NodeRefused;
import io.tern.node.connections.FileDescriptorBudget;
import io.tern.node.health.NodeStuck;
import io.tern.node.raft.replica.ReplicaFailure;
import io.tern.state.UnknownFeatureLevel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one line that a node says when its disk or its cluster ends it: what is wrong, what to do.
 * Used by {@link TernNode} while it runs and by {@link ServeCommand} when it does not start.
 */
final class FatalErrors {
  private static final Logger LOG = LoggerFactory.getLogger(TernNode.class);
  private static final int EXIT_ON_FAULT = 70;
  private static final int DEPTH = 20;
  private static final int LOG_SECONDS = 5;

  private FatalErrors() {}

  /** Ends the process: a half-dead node is worse than none. Of many failures the first tells. */
  static synchronized void halt(Throwable reason, Path data) {
    // The log may be on the disk that hangs.
    CompletableFuture.delayedExecutor(LOG_SECONDS, TimeUnit.SECONDS, Runnable::run)
        .execute(() -> Runtime.getRuntime().halt(EXIT_ON_FAULT));
    of(reason, data)
        .ifPresentOrElse(
            words -> LOG.error("the node stops: {}", words),
            () ->
                LOG.error(
                    "the node stops: a replica cannot go on after the following error", reason));
    Runtime.getRuntime().halt(EXIT_ON_FAULT);
  }

  /** Empty when it is neither the disk nor the cluster. */
  static Optional<String> of(Throwable failure, Path data) {
    Throwable root = root(failure);
    if (root instanceof NodeRefused
        || root instanceof NodeStuck
        || root instanceof UnknownFeatureLevel) {
      return Optional.of(String.valueOf(root.getMessage()));
    }
    Optional<DiskFault> fault =
        failure instanceof ReplicaFailure replica ? replica.fault() : DiskFault.of(failure);
    return fault.map(known -> line(known, failure, data));
  }

  /** Why a node does not start. Of many failures of files Java's own words are a bare path. */
  static String ofStart(Exception failure) {
    return switch (failure) {
      case AccessDeniedException denied ->
          denied.getFile() + ": access denied; the user of the node must own its data folder";
      case FileAlreadyExistsException file ->
          file.getFile() + " is a file; --data must name a folder for the node's data";
      case FileSystemException bare when bare.getReason() == null ->
          bare.getFile() + ": " + bare.getClass().getSimpleName();
      default -> String.valueOf(failure.getMessage());
    };
  }

  private static String line(DiskFault fault, Throwable failure, Path data) {
    return switch (fault) {
      case DAMAGED ->
          "damaged data was read and not used: "
              + reason(failure)
              + ". Start the node again: it verifies its files and repairs them from the"
              + " other replicas";
      case FULL -> "the disk of " + data + " is full: make room, then start the node again";
      case TOO_MANY_FILES ->
          "too many open files: this process may open "
              + FileDescriptorBudget.ofProcess().files()
              + ". Raise the limit (ulimit -n, or LimitNOFILE of its service), then start the node"
              + " again";
      case FAILED ->
          "the disk of "
              + data
              + " failed: "
              + reason(failure)
              + ". Look at the kernel's log: start the node again if the disk is sound, else replace"
              + " it";
    };
  }

  private static Throwable root(Throwable failure) {
    Throwable root = failure;
    for (int depth = 0; root.getCause() != null && depth < DEPTH; depth++) {
      root = root.getCause();
    }
    return root;
  }

  /** The outermost words say where, the innermost why. */
  private static String reason(Throwable failure) {
    Throwable root = root(failure);
    String where = String.valueOf(failure.getMessage());
    String why = String.valueOf(root.getMessage());
    return (where.contains(why) ? where : where + ": " + why)
        .replaceAll("\\.?\\s*\\R\\s*", " ")
        .replaceAll("\\.$", "");
  }
}

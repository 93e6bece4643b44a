package io.tern.node.streams;

import io.tern.node.access.DeclaredAccount;
import io.tern.node.service.NodeContext;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Measures what the streams of each account store, and keeps an account to its maximum. */
public final class AccountStreams {
  private final NodeContext node;
  private final StreamDirectory directory;
  private Map<Long, Long> byStream = Map.of();
  private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
  private volatile Map<String, Long> byAccount = Map.of();

  AccountStreams(NodeContext node, StreamDirectory directory) {
    this.node = node;
    this.directory = directory;
  }

  /** As of the last round; it includes the buffers of delivery streams. */
  public Map<String, Long> bytesByAccount() {
    return byAccount;
  }

  /** Begins a round unless one is under way. One thread calls it. */
  void measure() {
    if (round.isDone()) {
      List<KinesisStream> streams = directory.all();
      round = StreamUsage.ofStreams(node, streams).thenAccept(usage -> add(streams, usage));
    }
  }

  /** A stream whose leader is being elected keeps its last size. */
  private void add(List<KinesisStream> streams, StreamUsage usage) {
    Map<Long, Long> sizes = new HashMap<>();
    Map<String, Long> totals = new HashMap<>();
    for (KinesisStream stream : streams) {
      long bytes = usage.storedBytes(stream).orElse(byStream.getOrDefault(stream.id(), 0L));
      sizes.put(stream.id(), bytes);
      totals.merge(stream.name().account(), bytes, Long::sum);
    }
    byStream = sizes;
    byAccount = totals;
  }

  /**
   * @throws TernException if the stream's account has reached its maximum
   */
  void requireRoom(KinesisStream stream) {
    String account = stream.name().account();
    long maximum = DeclaredAccount.of(node.mirror(), account).maxStreamBytes();
    if (maximum > 0 && byAccount.getOrDefault(account, 0L) >= maximum) {
      throw new TernException(
          ErrorCode.REQUEST_THROTTLED,
          "The streams of the account " + account + " have reached their maximum size.");
    }
  }
}

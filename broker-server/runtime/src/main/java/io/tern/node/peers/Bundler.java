package io.tern.node.peers;

import com.google.protobuf.MessageLite;
import io.tern.state.limits.ClusterLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes one side of a stream between nodes, in order. What gathers until the event loop comes to
 * it is encoded there, and goes as one message. It holds no more than there are calls under way.
 */
final class Bundler<T extends MessageLite> {
  private final Executor loop;
  private final Function<List<T>, T> bundle;
  private final Consumer<T> stream;
  private final Queue<Supplier<T>> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean due = new AtomicBoolean();

  Bundler(Executor loop, Function<List<T>, T> bundle, Consumer<T> stream) {
    this.loop = loop;
    this.bundle = bundle;
    this.stream = stream;
  }

  /** From any thread; the message is made on the loop, and must not fail there. */
  void add(Supplier<T> message) {
    waiting.add(message);
    if (!due.getAndSet(true)) {
      loop.execute(this::writeAll);
    }
  }

  private synchronized void writeAll() {
    due.set(false);
    List<T> gathered = new ArrayList<>();
    long bytes = 0;
    for (Supplier<T> next = waiting.poll(); next != null; next = waiting.poll()) {
      T message = next.get();
      bytes += message.getSerializedSize();
      if (bytes > ClusterLimits.BUNDLE_BYTES) {
        write(gathered);
        bytes = message.getSerializedSize();
      }
      gathered.add(message);
    }
    write(gathered);
  }

  private void write(List<T> gathered) {
    if (!gathered.isEmpty()) {
      stream.accept(gathered.size() == 1 ? gathered.getFirst() : bundle.apply(gathered));
      gathered.clear();
    }
  }
}

package io.tern.chaos.workload;

import io.tern.chaos.Concurrently;
import io.tern.chaos.history.Operation;
import java.time.Duration;
import java.util.List;

/**
 * One stream with writers, readers that follow its lineage, and a client that reshards it. At the
 * end everything is read through each node, so that each replica's segment files are read once.
 */
final class KinesisWorkload implements LoadedWorkload {
  private static final int FIRST_SHARDS = 2;
  private static final int WRITERS = 2;
  private static final int READERS = 2;

  /** Readers poll each shard in turn, and most of those calls are empty and cheap. */
  private static final int RATE_FACTOR = 2;

  /** The small limits end pages in the middle of a batch. */
  private static final List<Integer> LIMITS = List.of(3, 20, 1_000);

  /** Long enough for a damaged segment to be repaired on a busy machine. */
  private static final Duration READ_WITHIN = Duration.ofMinutes(4);

  private final Load load;
  private final String stream;

  KinesisWorkload(WorkloadContext context) {
    this.load = new Load("kinesis", context.withRate(context.operationsPerSecond() * RATE_FACTOR));
    this.stream = load.name("stream");
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    load.stream(stream, FIRST_SHARDS);
    for (int i = 0; i < WRITERS; i++) {
      load.client("put-" + i, new PutRecords(stream, "writer-" + i));
    }
    for (int i = 0; i < READERS; i++) {
      ShardCursors cursors = new ShardCursors(stream, FIRST_SHARDS);
      load.client(
          "get-" + i,
          client -> {
            if (cursors.isCaughtUp() || client.happens(10)) {
              cursors.recheck();
            }
            client.kinesis().read(cursors, client.oneOf(LIMITS));
          });
    }
    load.client("reshard", new Reshard(stream));
  }

  @Override
  public void drain() {
    try {
      Concurrently.forEach(load.clientAtEachNode("last"), this::readEverything);
    } finally {
      load.close();
    }
  }

  private void readEverything(Client client) {
    long endNanos = System.nanoTime() + READ_WITHIN.toNanos();
    ShardCursors cursors = new ShardCursors(stream, FIRST_SHARDS);
    boolean listed = false;
    while (!listed) {
      boolean isRead = cursors.isCaughtUp();
      Operation last =
          isRead ? client.kinesis().list(stream) : client.kinesis().read(cursors, LIMITS.getLast());
      listed = isRead && last.isOk();
      if (!listed && System.nanoTime() - endNanos > 0) {
        throw new IllegalStateException("the stream is not read to its end; last call: " + last);
      }
    }
  }
}

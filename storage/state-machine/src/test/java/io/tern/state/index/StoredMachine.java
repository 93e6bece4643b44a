package io.tern.state.index;

import io.tern.state.AppliedEntry;
import io.tern.state.Entry;
import io.tern.state.PartitionImage;
import io.tern.state.partition.PartitionMachine;
import java.util.List;

/** A partition's machine with its rows. */
public final class StoredMachine {
  final MapRows rows = new MapRows();
  private final long cacheBytes;
  IndexCache cache;
  private PartitionMachine machine;

  public StoredMachine(PartitionImage image, long cacheBytes) {
    this.cacheBytes = cacheBytes;
    cache = rows.cache(cacheBytes);
    machine = PartitionMachine.of(image, List.of(), cache);
  }

  public PartitionMachine machine() {
    return machine;
  }

  /** From a checkpoint, with an empty cache. */
  public void restart() {
    PartitionImage image = machine.currentImage().plain();
    cache = rows.cache(cacheBytes);
    machine = PartitionMachine.of(image, List.of(), cache);
  }

  /** As a checkpoint would have them. */
  public List<String> rows() {
    var _ = machine.currentImage();
    return rows.content();
  }

  AppliedEntry run(Entry entry) {
    return RandomTraffic.run(machine, entry);
  }
}

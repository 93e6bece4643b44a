package io.tern.disk;

import static io.tern.disk.Samples.at;

import io.tern.state.Change;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.service.RowEdit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A real store with a log in memory and two kept checkpoints, for tests of segments. */
final class SegmentReplica implements AutoCloseable {
  /** Few enough that the cache of open files overflows. */
  private static final int OPEN_FILES = 12;

  final Checkpoints checkpoints;
  final List<List<Change>> log = new ArrayList<>();
  private final RocksSettings settings = new RocksSettings(RocksBudget.SMALL, OPEN_FILES, false);
  private final Path folder;
  PartitionStore store;

  SegmentReplica(Path folder) {
    this.folder = folder;
    checkpoints = new Checkpoints(folder.resolve("checkpoints"));
    store = PartitionStore.open(folder.resolve("live"), null, settings);
  }

  static SegmentFrame frame(long number, int bytes) {
    byte[] content = new byte[bytes];
    new Random(number).nextBytes(content);
    ByteBuffer wrapped = ByteBuffer.wrap(content);
    return new SegmentFrame(number, 1, number, false, SegmentFrame.crcOf(wrapped), wrapped);
  }

  static byte[] bytesOf(SegmentFrame... frames) {
    ByteBuffer bytes = ByteBuffer.allocate(Stream.of(frames).mapToInt(SegmentFrame::bytes).sum());
    Stream.of(frames).forEach(frame -> bytes.put(frame.header()).put(frame.content().duplicate()));
    return bytes.array();
  }

  void apply(Consumer<ServiceRows.Writer> edits) {
    List<RowEdit> rows = new ArrayList<>();
    edits.accept(new ServiceRows.Writer(rows));
    log.add(List.of(new Change.ServiceChange(1, 0, "segments", rows)));
    store.write(at(log.size()), log.getLast());
  }

  /** Takes a checkpoint of a new, empty entry. */
  Path checkpoint() {
    apply(_ -> {});
    Path place = checkpoints.place(store.applied());
    store.checkpoint(place, store.applied(), PartitionMachine.empty().image());
    checkpoints.deleteOld();
    return place;
  }

  /** Opens the newest checkpoint, and replays nothing. */
  void reopen() {
    store.close();
    Path newest = checkpoints.newest().map(Checkpoints.Kept::directory).orElse(null);
    store = PartitionStore.open(folder.resolve("live"), newest, settings);
  }

  void replay() {
    for (int done = (int) Math.max(0, store.applied().index()); done < log.size(); done++) {
      store.write(at(done + 1), log.get(done));
    }
  }

  void deleteUnused() {
    segments().deleteUnused(checkpoints.oldest().map(kept -> kept.applied().index()).orElse(-1L));
  }

  SegmentStore segments() {
    return store.reader().segments();
  }

  ServiceRows rows() {
    return store.reader().serviceRows(1);
  }

  Path file(String name) {
    return folder.resolve("segments/1").resolve(name);
  }

  /** The names of the service's files. */
  List<String> files() throws IOException {
    Path root = file("");
    if (Files.notExists(root)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(Files::isRegularFile).map(f -> root.relativize(f).toString()).toList();
    }
  }

  @Override
  public void close() {
    store.close();
    settings.close();
  }
}

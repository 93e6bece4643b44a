package io.tern.node.positions;

import io.tern.disk.ServiceStorage;
import io.tern.disk.UnreadableBytes;
import io.tern.proto.readers.PositionCommand;
import io.tern.proto.readers.PositionKey;
import io.tern.proto.readers.ReaderPosition;
import io.tern.state.FeatureLevel;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The positions of one service's readers in one data partition. A position is replaced by
 * compare-and-set on its revision, so of two batches that begin at one record only one is ever
 * sent.
 */
public final class PositionMachine
    implements ServiceMachine<PositionCommand, PositionCommand, ReaderPosition, ReaderPosition> {
  /** A position in the heap, with its batch but without a note. */
  private static final int POSITION_BYTES = 512;

  private final TreeMap<PositionKey, ReaderPosition> positions =
      new TreeMap<>(
          Comparator.comparingLong(PositionKey::getReader)
              .thenComparingLong(PositionKey::getStream)
              .thenComparingInt(PositionKey::getShard));
  private long heldBytes;

  /** The storage of a service whose only state in data partitions is the positions of readers. */
  public static ServiceStorage<PositionCommand, PositionCommand, ReaderPosition, ReaderPosition>
      storage(int service, FeatureLevel level) {
    return new ServiceStorage<>(service, level, _ -> new PositionMachine(), new PositionCodec());
  }

  @Override
  public ServiceDecision<PositionCommand, PositionCommand, ReaderPosition> decide(
      PositionCommand command, ServiceContext context) {
    return switch (command.getCommandCase()) {
      case SAVE -> {
        ReaderPosition stored =
            positions.getOrDefault(command.getSave().getKey(), ReaderPosition.getDefaultInstance());
        yield command.getSave().getRevision() == stored.getRevision() + 1
            ? ServiceDecision.of(command.getSave(), List.of(command))
            : ServiceDecision.of(stored);
      }
      case DROP ->
          ServiceDecision.of(
              ReaderPosition.getDefaultInstance(),
              positions.containsKey(command.getDrop()) ? List.of(command) : List.of());
      case COMMAND_NOT_SET -> throw new UnreadableBytes("An unknown command for a reader.");
    };
  }

  @Override
  public void evolve(PositionCommand change) {
    if (change.hasSave()) {
      load(change.getSave());
    } else {
      heldBytes -= bytes(positions.remove(change.getDrop()));
    }
  }

  @Override
  public void load(ReaderPosition position) {
    heldBytes += bytes(position) - bytes(positions.put(position.getKey(), position));
  }

  private static long bytes(@Nullable ReaderPosition position) {
    return position == null ? 0 : (long) POSITION_BYTES + position.getBatch().getNote().size();
  }

  /** A command has no map, so its bytes are the same everywhere. */
  @Override
  public long hash(PositionCommand change) {
    CRC32 crc = new CRC32();
    crc.update(change.toByteArray());
    return crc.getValue();
  }

  @Override
  public long heldBytes() {
    return heldBytes;
  }

  @Override
  public List<ReaderPosition> image() {
    return List.copyOf(positions.values());
  }

  /** A shard is open again if a backup copied the catalogue before the shard was closed. */
  @Override
  public List<PositionCommand> restored(long firstNumber) {
    return positions.values().stream()
        .filter(ReaderPosition::getFinished)
        .map(each -> each.toBuilder().clearFinished().setRevision(each.getRevision() + 1))
        .map(each -> PositionCommand.newBuilder().setSave(each).build())
        .toList();
  }
}

package io.tern.node.positions;

import io.tern.disk.MessageCodec;
import io.tern.proto.readers.PositionCommand;
import io.tern.proto.readers.ReaderPosition;

/** The bytes of positions in the log and in checkpoints. They need no rows. */
final class PositionCodec
    extends MessageCodec<PositionCommand, PositionCommand, ReaderPosition, ReaderPosition> {
  PositionCodec() {
    super(PositionCommand.parser(), ReaderPosition.parser(), ReaderPosition.parser());
  }

  /** Delivery goes on when disks are full. The number of positions is limited. */
  @Override
  public boolean onlyFreesSpace(PositionCommand command) {
    return true;
  }
}

package io.tern.node.raft.segments;

import io.tern.disk.SegmentFrame;
import io.tern.disk.ServiceCodec;
import io.tern.disk.ServiceRows;
import io.tern.disk.ServiceStorage;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A service without state. A command becomes the only frame of the segment that its first four
 * bytes number; an empty one deletes all segments.
 */
final class OneFrameSegments
    implements ServiceMachine<Bytes, Bytes, Bytes, Bytes>,
        ServiceCodec<Bytes, Bytes, Bytes, Bytes> {
  static final ServiceStorage<Bytes, Bytes, Bytes, Bytes> STORAGE =
      new ServiceStorage<>(
          1, FeatureLevel.SERVICES, _ -> new OneFrameSegments(), new OneFrameSegments());
  static final Command DELETE_ALL = STORAGE.command(Bytes.EMPTY);

  static Command append(int number, int bytes) {
    return STORAGE.command(Bytes.of(ByteBuffer.allocate(bytes).putInt(number).array()));
  }

  @Override
  public void writeRows(Bytes change, ServiceRows.Writer rows) {
    ByteBuffer content = ByteBuffer.wrap(change.array());
    if (change.size() == 0) {
      rows.deleteSegments("all/");
    } else {
      SegmentFrame frame = new SegmentFrame(1, 1, 0, false, SegmentFrame.crcOf(content), content);
      rows.append("all/" + content.getInt(0), 0, frame);
    }
  }

  @Override
  public ServiceDecision<Bytes, Bytes, Bytes> decide(Bytes command, ServiceContext context) {
    return ServiceDecision.of(Bytes.EMPTY, List.of(command));
  }

  @Override
  public void evolve(Bytes change) {}

  @Override
  public long hash(Bytes change) {
    return change.size();
  }

  @Override
  public long heldBytes() {
    return 0;
  }

  @Override
  public List<Bytes> image() {
    return List.of();
  }

  @Override
  public void load(Bytes part) {}

  @Override
  public Bytes encodeCommand(Bytes bytes) {
    return bytes;
  }

  @Override
  public Bytes decodeCommand(Bytes bytes) {
    return bytes;
  }

  @Override
  public Bytes encodeReply(Bytes bytes) {
    return bytes;
  }

  @Override
  public Bytes decodeReply(Bytes bytes) {
    return bytes;
  }

  @Override
  public Bytes encodeImage(Bytes bytes) {
    return bytes;
  }

  @Override
  public Bytes decodeImage(Bytes bytes) {
    return bytes;
  }
}

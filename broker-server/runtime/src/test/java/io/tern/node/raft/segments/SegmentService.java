package io.tern.node.raft.segments;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.Segment;
import io.tern.disk.SegmentFrame;
import io.tern.disk.SegmentStore;
import io.tern.disk.ServiceCodec;
import io.tern.disk.ServiceRows;
import io.tern.disk.ServiceStorage;
import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A service whose commands append a frame of random bytes to a segment, or delete one. A command is
 * the segment's name, with a minus before it for a deletion, so the log stays short.
 */
final class SegmentService
    implements ServiceMachine<String, SegmentService.Edit, String, String>,
        ServiceCodec<String, SegmentService.Edit, String, String> {
  static final int FRAME_BYTES = 1 << 19;

  private static final ServiceStorage<String, Edit, String, String> STORAGE =
      new ServiceStorage<>(
          1, FeatureLevel.SERVICES, _ -> new SegmentService(), new SegmentService());

  /** A negative offset deletes the segment. */
  record Edit(String name, long offset) {}

  private final Map<String, Long> lengths = new TreeMap<>();

  static TestCluster start(Path folder, int nodes) throws Exception {
    TestCluster cluster =
        TestCluster.withSnapshotsEvery(
                folder, nodes, 1L << 30, MachineFactory.withServices(List.of(STORAGE)))
            .startAll();
    cluster.write(TestNode::installQueue);
    cluster.write(leader -> leader.submit(new Command.AdvanceLogic(FeatureLevel.newest())));
    return cluster;
  }

  static void append(TestCluster cluster, String name, int frames) throws Exception {
    for (int i = 0; i < frames; i++) {
      cluster.write(leader -> leader.submit(STORAGE.command(name)));
    }
  }

  static void delete(TestCluster cluster, String name) throws Exception {
    cluster.write(leader -> leader.submit(STORAGE.command("-" + name)));
  }

  static SegmentStore store(TestNode node) {
    return node.raft().reader(TestNode.PARTITION).segments();
  }

  static Path file(TestNode node, String name) {
    return node.data.resolve("partitions/1/segments/1").resolve(name);
  }

  static void flipByteOfFrame(Path file, int frame) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      long offset = (long) frame * FRAME_BYTES + FRAME_BYTES / 2;
      open.seek(offset);
      int was = open.read();
      open.seek(offset);
      open.write(was ^ 1);
    }
  }

  /** The folder holds every segment of that node, byte for byte. */
  static void assertCopied(TestNode source, Path folder) {
    List<Segment> segments = store(source).list("", 100);
    assertThat(segments).isNotEmpty();
    for (Segment segment : segments) {
      assertThat(folder.resolve(segment.path()))
          .hasSameBinaryContentAs(store(source).file(segment.path()));
    }
  }

  @Override
  public ServiceDecision<String, Edit, String> decide(String command, ServiceContext context) {
    Edit edit =
        command.startsWith("-")
            ? new Edit(command.substring(1), -1)
            : new Edit(command, lengths.getOrDefault(command, 0L));
    return ServiceDecision.of("", List.of(edit));
  }

  @Override
  public void evolve(Edit edit) {
    lengths.put(edit.name(), edit.offset() < 0 ? 0 : edit.offset() + FRAME_BYTES);
  }

  @Override
  public long hash(Edit edit) {
    return 31 * edit.offset() + edit.name().hashCode();
  }

  @Override
  public long heldBytes() {
    return 0;
  }

  @Override
  public List<String> image() {
    return lengths.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList();
  }

  @Override
  public void load(String part) {
    String[] words = part.split(" ", -1);
    lengths.put(words[0], Long.valueOf(words[1]));
  }

  @Override
  public void writeRows(Edit edit, ServiceRows.Writer rows) {
    if (edit.offset() < 0) {
      rows.deleteSegment(edit.name());
      return;
    }
    byte[] random = new byte[FRAME_BYTES - SegmentFrame.HEADER_BYTES];
    new Random(hash(edit)).nextBytes(random);
    ByteBuffer content = ByteBuffer.wrap(random);
    rows.append(
        edit.name(),
        edit.offset(),
        new SegmentFrame(edit.offset(), 1, 0, false, SegmentFrame.crcOf(content), content));
  }

  @Override
  public Bytes encodeCommand(String text) {
    return Bytes.of(text.getBytes(UTF_8));
  }

  @Override
  public String decodeCommand(Bytes bytes) {
    return new String(bytes.array(), UTF_8);
  }

  @Override
  public Bytes encodeReply(String reply) {
    return encodeCommand(reply);
  }

  @Override
  public String decodeReply(Bytes bytes) {
    return decodeCommand(bytes);
  }

  @Override
  public Bytes encodeImage(String part) {
    return encodeCommand(part);
  }

  @Override
  public String decodeImage(Bytes bytes) {
    return decodeCommand(bytes);
  }
}

package io.tern.node.backup;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.tern.disk.Segment;
import io.tern.disk.SegmentCopies;
import io.tern.disk.UnreadableBytes;
import io.tern.proto.cluster.BackupAnswer;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupFile;
import io.tern.proto.cluster.BackupSegment;
import io.tern.proto.cluster.BackupStep;
import io.tern.proto.cluster.HoldCrossings;
import io.tern.proto.cluster.ListSegments;
import io.tern.proto.cluster.ReleaseCrossings;
import io.tern.proto.cluster.SendSegment;
import io.tern.proto.cluster.TakeCheckpoint;
import io.tern.state.Bytes;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The conversation with the leader of one partition. A step is sent at once and its answer awaited
 * by itself, so that all partitions work at the same time. Closing it ends all that the leader does
 * for it. Used by {@link BackupRun}.
 */
final class PartitionCall
    implements ClientResponseObserver<BackupStep, BackupAnswer>, AutoCloseable {

  /** Longer than a leader needs for its longest step, also on a slow disk. */
  private static final long ANSWER_SECONDS = 75;

  /** Parts of a file on their way at once. */
  private static final int READ_AHEAD = 4;

  private sealed interface Event {}

  private record Answered(BackupAnswer answer) implements Event {}

  private record Ended(Throwable reason) implements Event {}

  private final int partition;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private @Nullable ClientCallStreamObserver<BackupStep> steps;

  PartitionCall(int partition) {
    this.partition = partition;
  }

  static PartitionCall open(Session leader, int partition) {
    PartitionCall call = new PartitionCall(partition);
    var _ = leader.clusterCalls().backUpPartition(call);
    return call;
  }

  int partition() {
    return partition;
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<BackupStep> requests) {
    steps = requests;
    requests.disableAutoRequestWithInitial(READ_AHEAD);
  }

  @Override
  public void onNext(BackupAnswer answer) {
    events.add(new Answered(answer));
  }

  @Override
  public void onError(Throwable failure) {
    events.add(new Ended(failure));
  }

  @Override
  public void onCompleted() {
    events.add(new Ended(Status.CANCELLED.asRuntimeException()));
  }

  void begin() throws IOException {
    send(BackupStep.newBuilder().setBegin(partition));
  }

  void hold() throws IOException {
    send(BackupStep.newBuilder().setHold(HoldCrossings.getDefaultInstance()));
  }

  void take() throws IOException {
    send(BackupStep.newBuilder().setTake(TakeCheckpoint.newBuilder().setWithSegments(true)));
  }

  void release() throws IOException {
    send(BackupStep.newBuilder().setRelease(ReleaseCrossings.getDefaultInstance()));
  }

  void awaitDone() throws IOException {
    if (!answer().hasDone()) {
      throw new BackupInterrupted("partition " + partition + " gave an unexpected answer");
    }
  }

  BackupCheckpoint awaitCheckpoint() throws IOException {
    return answer().getCheckpoint();
  }

  /** Copies one file of the checkpoint and compares it with its digest. */
  void copy(BackupFile file, OutputStream into) throws IOException {
    send(BackupStep.newBuilder().setSend(file.getName()));
    CRC32C digest = new CRC32C();
    long bytes = 0;
    for (BackupAnswer part = answer(); !part.hasDone(); part = answer()) {
      byte[] data = part.getData().toByteArray();
      into.write(data);
      digest.update(data);
      bytes += data.length;
    }
    if (bytes != file.getBytes() || (int) digest.getValue() != file.getDigest()) {
      throw mismatch("file " + file.getName());
    }
  }

  List<BackupSegment> listSegments() throws IOException {
    send(BackupStep.newBuilder().setListSegments(ListSegments.getDefaultInstance()));
    List<BackupSegment> segments = new ArrayList<>();
    for (BackupAnswer page = answer(); !page.hasDone(); page = answer()) {
      segments.addAll(page.getSegments().getSegmentsList());
    }
    return segments;
  }

  /** Copies the rest of a segment, and checks that it makes the whole of what is there already. */
  void copySegment(int index, Segment start, Segment whole, OutputStream into) throws IOException {
    send(
        BackupStep.newBuilder()
            .setSendSegment(SendSegment.newBuilder().setIndex(index).setOffset(start.length())));
    Segment copied = start;
    for (BackupAnswer part = answer(); !part.hasDone(); part = answer()) {
      byte[] frames = part.getData().toByteArray();
      try {
        copied = SegmentCopies.extend(copied, Bytes.of(frames));
      } catch (UnreadableBytes altered) {
        throw mismatch("segment " + whole.path());
      }
      into.write(frames);
    }
    if (!copied.equals(whole)) {
      throw mismatch("segment " + whole.path());
    }
  }

  private BackupInterrupted mismatch(String what) {
    return new BackupInterrupted(
        what + " of partition " + partition + " does not match its checksum after the download");
  }

  private void send(BackupStep.Builder step) throws BackupInterrupted {
    try {
      observer().onNext(step.build());
    } catch (IllegalStateException ended) {
      throw new BackupInterrupted("the backup of partition " + partition + " ended", ended);
    }
  }

  private BackupAnswer answer() throws IOException {
    Event event;
    try {
      event = events.poll(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopping);
    }
    return switch (event) {
      case null ->
          throw new BackupInterrupted("the leader of partition " + partition + " does not answer");
      case Ended ended -> {
        Status status = Status.fromThrowable(ended.reason());
        String told = status.getDescription();
        String said = told == null ? status.getCode().name() : told;
        throw new BackupInterrupted("partition " + partition + ": " + said, ended.reason());
      }
      case Answered answered -> {
        observer().request(1);
        yield answered.answer();
      }
    };
  }

  private ClientCallStreamObserver<BackupStep> observer() {
    ClientCallStreamObserver<BackupStep> open = steps;
    if (open == null) {
      throw new IllegalStateException("not open");
    }
    return open;
  }

  @Override
  public void close() {
    observer().cancel("the backup of this partition is over", null);
  }
}

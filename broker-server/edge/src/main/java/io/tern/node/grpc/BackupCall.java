package io.tern.node.grpc;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.tern.disk.CheckpointManifest;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.checkpoints.PinnedCheckpoint;
import io.tern.proto.cluster.BackupAnswer;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupFile;
import io.tern.proto.cluster.BackupSegments;
import io.tern.proto.cluster.BackupStep;
import io.tern.proto.cluster.SendSegment;
import io.tern.proto.cluster.StepDone;
import io.tern.proto.cluster.TakeCheckpoint;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backup of one partition: takes step after step on a thread of its own. Crossings held back
 * and files kept go with the call, also when the client vanishes. Made by {@link BackupCalls}.
 */
final class BackupCall implements StreamObserver<BackupStep>, OpenStreams.Stream {
  private static final Logger LOG = LoggerFactory.getLogger(BackupCall.class);
  private static final BackupAnswer DONE =
      BackupAnswer.newBuilder().setDone(StepDone.getDefaultInstance()).build();

  /** Ends the steps. */
  private static final BackupStep END = BackupStep.getDefaultInstance();

  /** A step is sent when the one before is answered; the end may follow at once. */
  private static final int STEPS = 2;

  private final BackupCalls node;
  private final ServerCallStreamObserver<BackupAnswer> client;

  /** Throws when the caller may not go on. */
  private final Runnable check;

  private final BlockingQueue<BackupStep> steps = new ArrayBlockingQueue<>(STEPS);
  private final Object ready = new Object();
  private volatile boolean over;
  private volatile boolean complete;
  private volatile @Nullable TernException withdrawn;

  // Of the call's own thread.
  private PartitionId partition = PartitionId.CATALOGUE;
  private @Nullable LeaderTerm term;
  private boolean holds;
  private long holdEndNanos;
  private @Nullable PinnedCheckpoint pinned;
  private List<CheckpointManifest.FileMark> files = List.of();
  private @Nullable PinnedSegments segments;

  BackupCall(BackupCalls node, ServerCallStreamObserver<BackupAnswer> client, Runnable check) {
    this.check = check;
    this.node = node;
    this.client = client;
    client.setOnReadyHandler(this::wake);
    client.setOnCancelHandler(this::end);
  }

  void refuse(Status status) {
    over = true;
    client.onError(status.asRuntimeException());
  }

  @Override
  public void onNext(BackupStep step) {
    if (!over && !steps.offer(step)) {
      end();
    }
  }

  @Override
  public void onError(Throwable gone) {
    end();
  }

  @Override
  public void onCompleted() {
    complete = true;
    end();
  }

  /** The client begins again with another leader. */
  @Override
  public void nodeStops() {
    end();
  }

  /** A call that waits for its client holds files, and perhaps crossings. */
  @Override
  public void checkCaller() {
    try {
      check.run();
    } catch (TernException refusal) {
      withdrawn = refusal;
      end();
    }
  }

  private void end() {
    over = true;
    // A full queue wakes the thread as well.
    var _ = steps.offer(END);
    wake();
  }

  private void wake() {
    synchronized (ready) {
      ready.notifyAll();
    }
  }

  void run() {
    try {
      for (BackupStep step = next(); !over; step = next()) {
        check.run();
        take(step);
      }
      if (complete) {
        client.onCompleted();
      } else {
        fail(Status.UNAVAILABLE.withDescription("the node is shutting down").asRuntimeException());
      }
    } catch (StatusRuntimeException refusal) {
      fail(refusal);
    } catch (TernException refusal) {
      fail(GrpcErrors.exception(refusal));
    } catch (IOException | RuntimeException failure) {
      if (!over) {
        LOG.warn("backup failed partition={}", partition.number(), failure);
      }
      fail(Status.UNAVAILABLE.withDescription(failure.toString()).asRuntimeException());
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    } finally {
      release();
      if (pinned != null) {
        pinned.close();
      }
    }
  }

  private void fail(StatusRuntimeException refusal) {
    over = true;
    if (!client.isCancelled()) {
      TernException reason = withdrawn;
      client.onError(reason == null ? refusal : GrpcErrors.exception(reason));
    }
  }

  /** Waits for the next step; a hold that nobody ends is over in the meantime. */
  private BackupStep next() throws InterruptedException {
    BackupStep step = holds ? steps.poll(holdLeftNanos(), TimeUnit.NANOSECONDS) : steps.take();
    if (step == null) {
      release();
      LOG.warn(
          "backup paused transfers between partitions for too long, so they were"
              + " resumed partition={}",
          partition.number());
      step = steps.take();
    }
    return step;
  }

  private void take(BackupStep step) throws IOException, InterruptedException {
    switch (step.getStepCase()) {
      case BEGIN -> {
        require(term == null);
        partition = new PartitionId(step.getBegin());
        term = node.term(partition);
        node.prepare(partition);
        client.onNext(DONE);
      }
      case HOLD -> {
        require(!holds);
        begun().relay().hold();
        holds = true;
        holdEndNanos =
            node.clock().monotonicNanos()
                + TimeUnit.MILLISECONDS.toNanos(ClusterLimits.BACKUP_HOLD_MILLIS);
        client.onNext(DONE);
      }
      case TAKE ->
          client.onNext(BackupAnswer.newBuilder().setCheckpoint(taken(step.getTake())).build());
      case RELEASE -> {
        release();
        client.onNext(DONE);
      }
      case SEND -> send(step.getSend());
      case LIST_SEGMENTS -> listSegments();
      case SEND_SEGMENT -> sendSegment(step.getSendSegment());
      case STEP_NOT_SET -> throw mistake("unknown backup step");
    }
  }

  private BackupCheckpoint taken(TakeCheckpoint request) throws IOException, InterruptedException {
    require(pinned == null);
    if (!holds) {
      throw Status.UNAVAILABLE
          .withDescription("transfers between partitions are no longer paused for this backup")
          .asRuntimeException();
    }
    long markMillis = node.clock().wallMillis();
    long index = checkpoint();
    PinnedCheckpoint kept = node.pin(partition);
    pinned = kept;
    CheckpointManifest manifest = CheckpointManifest.read(kept.folder());
    if (manifest.applied().index() < index) {
      throw RaftFailure.unavailable("The checkpoint is older than the request for it");
    }
    segments = new PinnedSegments(kept);
    if (segments().count() > 0 && !request.getWithSegments()) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "this version of the command cannot back up streams; use the version that the nodes run")
          .asRuntimeException();
    }
    files = manifest.filesWithManifest(kept.folder());
    BackupCheckpoint.Builder answer =
        BackupCheckpoint.newBuilder()
            .setPartition(partition.number())
            .setTerm(manifest.applied().term())
            .setIndex(manifest.applied().index())
            .setMarkMillis(markMillis)
            .setSegmentCount(segments().count());
    for (CheckpointManifest.FileMark file : files) {
      answer.addFiles(
          BackupFile.newBuilder()
              .setName(file.name())
              .setBytes(file.bytes())
              .setDigest(file.digest()));
    }
    return answer.build();
  }

  private long checkpoint() throws IOException, InterruptedException {
    try {
      return node.preparer().take(partition, begun()).get(holdLeftNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failure) {
      throw new IOException("no checkpoint could be taken", RaftFailure.causeOf(failure));
    } catch (TimeoutException slow) {
      throw new IOException("the checkpoint takes too long", slow);
    }
  }

  private LeaderTerm begun() {
    LeaderTerm begun = term;
    if (begun == null) {
      throw mistake("the first backup step must name the partition");
    }
    return begun;
  }

  private void release() {
    if (holds) {
      holds = false;
      begun().relay().release();
    }
  }

  private long holdLeftNanos() {
    return Math.max(0, holdEndNanos - node.clock().monotonicNanos());
  }

  private void send(String name) throws IOException, InterruptedException {
    PinnedCheckpoint kept = pinned;
    if (kept == null || files.stream().noneMatch(file -> file.name().equals(name))) {
      throw mistake("the checkpoint has no such file: " + name);
    }
    try (InputStream in = Files.newInputStream(kept.folder().resolve(name))) {
      for (byte[] data = read(in); data.length > 0; data = read(in)) {
        sendData(data);
      }
    }
    client.onNext(DONE);
  }

  private PinnedSegments segments() {
    PinnedSegments taken = segments;
    if (taken == null) {
      throw mistake("no checkpoint has been taken yet");
    }
    return taken;
  }

  private void listSegments() throws IOException, InterruptedException {
    int sent = 0;
    while (sent < segments().count()) {
      BackupSegments page = segments().page(sent);
      sendWhenReady(BackupAnswer.newBuilder().setSegments(page));
      sent += page.getSegmentsCount();
    }
    client.onNext(DONE);
  }

  private void sendSegment(SendSegment request) throws IOException, InterruptedException {
    long offset = request.getOffset();
    Bytes frames = segments().frames(request.getIndex(), offset);
    while (frames.size() > 0) {
      sendData(frames.array());
      offset += frames.size();
      frames = segments().frames(request.getIndex(), offset);
    }
    client.onNext(DONE);
  }

  private void sendData(byte[] data) throws IOException, InterruptedException {
    sendWhenReady(BackupAnswer.newBuilder().setData(UnsafeByteOperations.unsafeWrap(data)));
  }

  private void sendWhenReady(BackupAnswer.Builder answer) throws IOException, InterruptedException {
    awaitReady();
    check.run();
    client.onNext(answer.build());
  }

  private static byte[] read(InputStream in) throws IOException {
    return in.readNBytes(Limits.CHECKPOINT_CHUNK_BYTES);
  }

  private void awaitReady() throws IOException, InterruptedException {
    synchronized (ready) {
      while (!client.isReady()) {
        if (over) {
          throw new IOException("the backup ended while a file was being sent");
        }
        ready.wait();
      }
    }
  }

  private static void require(boolean isNext) {
    if (!isNext) {
      throw mistake("this backup step was already performed");
    }
  }

  private static StatusRuntimeException mistake(String what) {
    return Status.INVALID_ARGUMENT.withDescription(what).asRuntimeException();
  }
}

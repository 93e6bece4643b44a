package io.tern.node.trace;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.queues.Recorder;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Service;
import io.tern.node.topics.Notifications;
import io.tern.proto.trace.RecordQueueRequest;
import io.tern.proto.trace.RecordTopicRequest;
import io.tern.proto.trace.TraceGrpc;
import io.tern.proto.trace.TraceMessageRequest;
import io.tern.proto.trace.TraceMessageResult;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A node's part in following messages: its recorder, its leader tasks and the Trace operations. */
public final class MessageTraces implements Service, LeaderComponent {
  /** The number under which the catalogue keeps the recordings. */
  static final int SERVICE = 7;

  private final NodeContext node;
  private final NodeRecorder recorder;
  private final Supplier<Notifications> notifications;
  private final PendingDeliveries pending;
  private final Semaphore calls = new Semaphore(TraceLimits.TRACES);

  /** One thread, so that searches take at most one processor and delay no receive. */
  private final ExecutorService reads =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(TraceLimits.WAITING_READS),
          Thread.ofPlatform().daemon().name("trace-search").factory(),
          (_, _) -> {
            throw RaftFailure.unavailable("Too many searches are waiting");
          });

  /**
   * @param notifications of SNS, which is created later because it needs the recorder
   */
  public MessageTraces(
      NodeContext node, Supplier<Notifications> notifications, PendingDeliveries pending) {
    this.pending = pending;
    this.notifications = notifications;
    this.node = node;
    this.recorder = new NodeRecorder(node);
  }

  public Recorder recorder() {
    return recorder;
  }

  @Override
  public void join(LeaderTerm term) {
    if (!term.partition().isCatalogue()) {
      term.add(new TraceTask(term, node, recorder, pending, reads));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(TraceTask.SEARCH, TraceTask.EVENTS, TraceTask.REPORT, TraceTask.CATCH_UP);
  }

  /** Resumes a recording that a wrong clock has ended early. */
  @Override
  public void read() {
    recorder.refresh();
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(this);
  }

  @Override
  public List<OperationTable> grpcTables() {
    return List.of(OperationTable.of(TraceGrpc.getServiceDescriptor()));
  }

  @Override
  public Map<String, String> auditFields(Message request) {
    return switch (request) {
      case RecordQueueRequest queue -> Map.of("seconds", Integer.toString(queue.getSeconds()));
      case RecordTopicRequest topic -> Map.of("seconds", Integer.toString(topic.getSeconds()));
      default -> Map.of();
    };
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers table = new OperationHandlers(OperationTable.TERN);
    new RecordingApi(node, authorizer).addTo(table);
    table.add(
        "TraceMessage",
        TraceMessageRequest.class,
        (caller, request) -> {
          requireKey(caller, authorizer);
          return node.directory()
              .upToDate(caller)
              .thenCompose(_ ->
                  caller.bringHome(
                      limited(() ->
                          new TraceCall(
                                  node, new TraceScope(caller, authorizer, node.mirror()), request)
                              .run(notifications.get()))));
        });
    return table;
  }

  private CompletableFuture<TraceMessageResult> limited(Supplier<TraceMessageResult> call) {
    if (!calls.tryAcquire()) {
      throw new TernException(
          ErrorCode.REQUEST_THROTTLED, "Too many traces are in progress. Please try again.");
    }
    return CompletableFuture.supplyAsync(call, Thread::startVirtualThread)
        .whenComplete((_, _) -> calls.release());
  }

  /** For the operations that need no permission, because they filter their results. */
  static void requireKey(Caller caller, RequestAuthorizer authorizer) {
    if (authorizer.isClosed() && !caller.signed()) {
      throw new TernException(
          ErrorCode.ACCESS_DENIED, "The request must be signed with an access key.");
    }
  }

  @Override
  public void reset() {
    recorder.clear();
  }

  @Override
  public void close() {
    reads.shutdownNow();
    recorder.close();
  }
}

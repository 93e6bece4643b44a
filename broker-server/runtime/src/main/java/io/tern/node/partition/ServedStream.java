package io.tern.node.partition;

import io.grpc.stub.StreamObserver;
import io.tern.disk.CommandCodec;
import io.tern.node.peers.AnswerStream;
import io.tern.node.peers.PeerCodec;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.peer.PeerAnswer;
import io.tern.proto.peer.PeerCall;
import io.tern.state.PartitionId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stream of another node's calls to the leaders here. They are as many as that node lets wait.
 */
public final class ServedStream implements StreamObserver<PeerCall> {
  private static final Logger LOG = LoggerFactory.getLogger(ServedStream.class);

  /** A question without an answer yet. Commands are not among them: nothing takes those back. */
  private record Held(CompletableFuture<?> answer, CompletableFuture<Void> enough) {}

  private final PartitionRouter router;
  private final LeaderCalls calls;
  private final AnswerStream answers;
  private final Map<Long, Held> held = new ConcurrentHashMap<>();

  public ServedStream(
      PartitionRouter router, LeaderCalls calls, StreamObserver<PeerAnswer> answers) {
    this.router = router;
    this.calls = calls;
    this.answers = new AnswerStream(answers);
  }

  @Override
  public void onNext(PeerCall message) {
    answers.calls(message).forEach(this::take);
  }

  private void take(PeerCall call) {
    if (call.hasCancel()) {
      held(call).ifPresent(question -> question.answer().cancel(false));
    } else if (call.hasEndWait()) {
      held(call).ifPresent(question -> question.enough().complete(null));
    } else {
      try {
        serve(call);
      } catch (RuntimeException fault) {
        // The other calls of the stream go on.
        fail(call.getId(), fault);
      }
    }
  }

  @Override
  public void onError(Throwable reason) {
    cancelAll();
  }

  @Override
  public void onCompleted() {
    cancelAll();
    answers.end();
  }

  private Optional<Held> held(PeerCall call) {
    return Optional.ofNullable(held.get(call.getId()));
  }

  private void cancelAll() {
    held.values().forEach(question -> question.answer().cancel(false));
  }

  private void serve(PeerCall call) {
    PartitionId partition = new PartitionId(call.getPartition());
    LeaderTerm term = router.term(partition).orElse(null);
    if (term == null) {
      fail(call.getId(), RaftFailure.notLeader(router.hint(partition).orElse(null)));
      return;
    }
    LeaderCall<?, ?> known = call.getExecute().getCommandsCount() > 0 ? null : calls.find(call);
    if (known != null) {
      ask(term, known, call);
    } else if (call.getExecute().getCommandsCount() == 1) {
      answer(
          call.getId(),
          term.submit(CommandCodec.decodeCommand(call.getExecute().getCommands(0))),
          (answer, reply) -> answer.setExecuted(PeerCodec.executed(reply)));
    } else if (call.hasExecute()) {
      answer(
          call.getId(),
          term.execute(PeerCodec.commands(call.getExecute())),
          (answer, replies) -> answer.setExecuted(PeerCodec.executed(replies)));
    } else {
      fail(call.getId(), RaftFailure.unavailable("This node does not support the call"));
    }
  }

  private <Q, A> void ask(LeaderTerm term, LeaderCall<Q, A> call, PeerCall asked) {
    long id = asked.getId();
    CompletableFuture<Void> enough = new CompletableFuture<>();
    CompletableFuture<A> answer =
        call.handler().answer(term, call.form().readQuestion().apply(asked), enough);
    held.put(id, new Held(answer, enough));
    var _ = answer.whenComplete((_, _) -> held.remove(id));
    answer(id, answer, call.form().writeAnswer());
  }

  private <T> void answer(
      long id, CompletableFuture<T> outcome, BiConsumer<PeerAnswer.Builder, T> fill) {
    var _ =
        outcome.whenComplete((value, failure) -> {
          if (failure == null) {
            answers.add(() -> encode(id, value, fill));
          } else if (!outcome.isCancelled()) {
            fail(id, failure);
          }
        });
  }

  private void fail(long id, Throwable failure) {
    answers.add(() -> failure(id, failure));
  }

  private static <T> PeerAnswer.Builder encode(
      long id, T value, BiConsumer<PeerAnswer.Builder, T> fill) {
    try {
      PeerAnswer.Builder answer = PeerAnswer.newBuilder().setId(id);
      fill.accept(answer, value);
      return answer;
    } catch (RuntimeException fault) {
      return failure(id, fault);
    }
  }

  private static PeerAnswer.Builder failure(long id, Throwable failure) {
    return PeerCodec.failure(id, callFailure(failure)).toBuilder();
  }

  static RaftFailure callFailure(Throwable failure) {
    Throwable cause = RaftFailure.causeOf(failure);
    if (cause instanceof RaftFailure told) {
      return told;
    }
    // Timeouts are expected while a node is cut off, which the watchdog reports.
    if (!(cause instanceof TimeoutException)) {
      LOG.error("a peer's call failed", cause);
    }
    return RaftFailure.unknown("The other node gave no answer");
  }
}

package io.tern.node.series;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.tern.disk.MessageCodec;
import io.tern.disk.StoreClosed;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.ScanPool;
import io.tern.proto.metrics.ForwardedAnswer;
import io.tern.proto.metrics.ForwardedRequest;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** An operation that runs at the leader of the metric store, on a thread that may block. */
public final class HomeCall<Q extends Message, A extends Message> {
  /** Answers at the leader. It may throw a {@link TernException} with a common error code. */
  @FunctionalInterface
  public interface Handler<Q, A> {
    A answer(LeaderTerm term, ForwardedRequest scope, Q request);
  }

  private final LeaderCall<ForwardedRequest, ForwardedAnswer> call;
  private final Parser<A> results;

  public HomeCall(
      String name, Parser<Q> requests, Parser<A> results, ScanPool threads, Handler<Q, A> handler) {
    this.results = results;
    this.call =
        LeaderCall.of(
            name,
            Codec.of(ForwardedRequest.parser()),
            Codec.of(ForwardedAnswer.parser()),
            (term, scope, _) ->
                threads
                    .read(() ->
                        ForwardedAnswer.newBuilder()
                            .setResult(
                                handler
                                    .answer(
                                        term,
                                        scope,
                                        MessageCodec.parse(
                                            requests, scope.getRequest().toByteArray()))
                                    .toByteString())
                            .build())
                    .orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS)
                    .exceptionally(HomeCall::refusal));
  }

  /** An error of the API would not reach another node as an exception. */
  private static ForwardedAnswer refusal(Throwable failure) {
    Throwable cause = RaftFailure.causeOf(failure);
    if (cause instanceof TernException error && error.code() instanceof ErrorCode code) {
      return ForwardedAnswer.newBuilder().setError(code.name()).setMessage(error.detail()).build();
    }
    throw new CompletionException(
        switch (cause) {
          case StoreClosed _ -> RaftFailure.notLeader(null);
          case TimeoutException _ ->
              RaftFailure.unavailable("The metric store has not answered in time");
          default -> cause;
        });
  }

  public LeaderCall<?, ?> call() {
    return call;
  }

  public CompletableFuture<A> ask(
      PartitionRouter router, ForwardedRequest.Builder scope, Q request) {
    return router
        .ask(MetricMachine.HOME, call, scope.setRequest(request.toByteString()).build())
        .thenApply(answer -> {
          if (!answer.getError().isEmpty()) {
            throw new TernException(ErrorCode.valueOf(answer.getError()), answer.getMessage());
          }
          return MessageCodec.parse(results, answer.getResult().toByteArray());
        });
  }
}

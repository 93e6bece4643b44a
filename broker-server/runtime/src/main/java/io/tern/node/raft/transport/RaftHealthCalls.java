package io.tern.node.raft.transport;

import io.tern.node.raft.workarounds.RaftConnections;
import io.tern.proto.peer.HealthReport;
import io.tern.proto.peer.PeerHealthGrpc;
import io.tern.state.limits.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/**
 * Carries the watchdogs' reports on the Raft port. That shows whether the port can be reached, and
 * keeps the connections for votes open between followers.
 */
public final class RaftHealthCalls {
  private static final MethodDescriptor<HealthReport, HealthReport> COMPARE =
      MethodDescriptor.newBuilder(new Reports(), new Reports())
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(PeerHealthGrpc.getCompareMethod().getFullMethodName())
          .build();

  private final RaftConnections connections = new RaftConnections();
  private volatile UnaryOperator<HealthReport> answers = _ -> HealthReport.getDefaultInstance();

  static boolean carries(MethodDescriptor<?, ?> method) {
    return method.getFullMethodName().equals(COMPARE.getFullMethodName());
  }

  /** The function runs on an event loop. */
  public void answerWith(UnaryOperator<HealthReport> answers) {
    this.answers = answers;
  }

  public ServerServiceDefinition service() {
    return ServerServiceDefinition.builder(PeerHealthGrpc.SERVICE_NAME)
        .addMethod(
            COMPARE,
            ServerCalls.asyncUnaryCall((report, answer) -> {
              answer.onNext(answers.apply(report));
              answer.onCompleted();
            }))
        .build();
  }

  public CompletableFuture<HealthReport> call(RaftServer server, String peer, HealthReport own) {
    CompletableFuture<HealthReport> answer = new CompletableFuture<>();
    CallOptions options =
        CallOptions.DEFAULT
            .withExecutor(Runnable::run)
            .withDeadlineAfter(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS);
    try {
      ClientCalls.asyncUnaryCall(
          connections.channel(server, peer).newCall(COMPARE, options), own, new Answer(answer));
    } catch (IOException closed) {
      answer.completeExceptionally(closed);
    }
    return answer;
  }

  private record Answer(CompletableFuture<HealthReport> future)
      implements StreamObserver<HealthReport> {
    @Override
    public void onNext(HealthReport report) {
      future.complete(report);
    }

    @Override
    public void onError(Throwable failure) {
      future.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      future.cancel(false);
    }
  }

  /** Ratis's copy of gRPC knows only its own copy of Protobuf. */
  private static final class Reports implements MethodDescriptor.Marshaller<HealthReport> {
    @Override
    public InputStream stream(HealthReport report) {
      return report.toByteString().newInput();
    }

    @Override
    public HealthReport parse(InputStream bytes) {
      try {
        return HealthReport.parseFrom(bytes);
      } catch (IOException malformed) {
        throw new UncheckedIOException(malformed);
      }
    }
  }
}

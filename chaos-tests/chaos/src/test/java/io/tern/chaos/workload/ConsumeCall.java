package io.tern.chaos.workload;

import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.tern.proto.messaging.ConsumeRequest;
import io.tern.proto.messaging.ConsumeResponse;
import io.tern.proto.messaging.Credit;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.messaging.OpenConsume;
import io.tern.proto.messaging.Settle;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One stream of {@code Consume}, for one thread that asks for its answers. They are as many as
 * there is credit for. {@link ReceiveByStream} works on it.
 */
final class ConsumeCall implements StreamObserver<ConsumeResponse> {
  private final BlockingQueue<ConsumeResponse> answers = new LinkedBlockingQueue<>();
  private final StreamObserver<ConsumeRequest> requests;
  private volatile boolean ended;
  private volatile boolean broken;
  private volatile String reason = "the stream was ended";

  private ConsumeCall(ManagedChannel channel) {
    this.requests = MessagingGrpc.newStub(channel).consume(this);
  }

  static ConsumeCall open(ManagedChannel channel, OpenConsume open) {
    ConsumeCall call = new ConsumeCall(channel);
    call.requests.onNext(ConsumeRequest.newBuilder().setOpen(open).build());
    return call;
  }

  void credit(int messages) {
    requests.onNext(
        ConsumeRequest.newBuilder().setCredit(Credit.newBuilder().setMessages(messages)).build());
  }

  void settle(Settle settle) {
    requests.onNext(ConsumeRequest.newBuilder().setSettle(settle).build());
  }

  void halfClose() {
    requests.onCompleted();
  }

  void cancel() {
    broken = true;
    if (requests instanceof ClientCallStreamObserver<ConsumeRequest> call) {
      call.cancel("given up", null);
    }
  }

  /** The next answer; null when none came in time. */
  @Nullable ConsumeResponse next(long waitMillis) {
    try {
      return answers.poll(waitMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Whether nothing will come any more that {@link #next} has not given. */
  boolean isOver() {
    return ended && answers.isEmpty();
  }

  /** Whether it ended with an error, or was given up. */
  boolean isBroken() {
    return broken;
  }

  String reason() {
    return reason;
  }

  @Override
  public void onNext(ConsumeResponse answer) {
    answers.add(answer);
  }

  @Override
  public void onError(Throwable failure) {
    reason = failure.toString();
    broken = true;
    ended = true;
  }

  @Override
  public void onCompleted() {
    ended = true;
  }
}

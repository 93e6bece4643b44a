package io.tern.node.raft;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/** The first answer in a stream of Ratis, for tests that play a leader. */
public record FirstAnswer<A>(CompletableFuture<A> future) implements StreamObserver<A> {
  @Override
  public void onNext(A answer) {
    future.complete(answer);
  }

  @Override
  public void onError(Throwable failure) {
    future.completeExceptionally(failure);
  }

  @Override
  public void onCompleted() {}
}

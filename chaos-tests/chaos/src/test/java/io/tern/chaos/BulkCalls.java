package io.tern.chaos;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.tern.client.TernClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Makes many gRPC calls of one kind, some hundreds at a time. */
final class BulkCalls {
  private static final int CALLS_IN_FLIGHT = 400;

  private BulkCalls() {}

  /** Returns the answers in the order of the requests. */
  static <Q extends Message, A extends Message> List<A> all(
      TernClient client, MethodDescriptor<Q, A> method, Stream<Q> requests) {
    List<CompletableFuture<A>> calls = new ArrayList<>();
    for (Q request : requests.toList()) {
      if (calls.size() >= CALLS_IN_FLIGHT) {
        var _ = calls.get(calls.size() - CALLS_IN_FLIGHT).join();
      }
      calls.add(client.callAsync(method, request, Duration.ofMinutes(2)));
    }
    return calls.stream().map(CompletableFuture::join).toList();
  }
}

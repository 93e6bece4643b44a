package io.tern.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.tern.proto.accounts.CallCounts;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AnsweredCallsTest {
  private static final int CALLS = 200_000;

  @Test
  void callsThatAreCountedDuringDrainsAreReportedOnce() {
    AnsweredCalls calls = new AnsweredCalls();
    StringValue request = StringValue.of("a request");
    CompletableFuture<Void> callers =
        CompletableFuture.runAsync(() ->
            IntStream.range(0, CALLS)
                .parallel()
                .forEach(i -> calls.add("a" + i % 3, request, null)));

    long reported = 0;
    while (!callers.isDone()) {
      reported += requests(calls);
    }
    callers.join();

    assertThat(reported + requests(calls)).isEqualTo(CALLS);
    assertThat(calls.drain()).isEmpty();
  }

  private static long requests(AnsweredCalls calls) {
    return calls.drain().stream().mapToLong(CallCounts::getRequests).sum();
  }
}

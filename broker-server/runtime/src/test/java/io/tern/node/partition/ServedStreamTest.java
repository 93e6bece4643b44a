package io.tern.node.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.LoggedLines;
import io.tern.node.raft.RaftFailure;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** How the failure of another node's call is reported. */
class ServedStreamTest {
  @Test
  void aBugIsLoggedAndATimeoutIsNot() {
    try (LoggedLines log = new LoggedLines(ServedStream.class)) {
      assertThat(ServedStream.callFailure(new CompletionException(new TimeoutException())).kind())
          .isEqualTo(RaftFailure.Kind.UNKNOWN);
      assertThat(log.lines()).isEmpty();

      assertThat(ServedStream.callFailure(new IllegalStateException()).kind())
          .isEqualTo(RaftFailure.Kind.UNKNOWN);
      assertThat(log.lines()).containsExactly("a peer's call failed");
    }
  }
}

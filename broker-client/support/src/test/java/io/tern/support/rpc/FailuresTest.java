package io.tern.support.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

/** The line and the exit code for what gRPC reports. */
class FailuresTest {
  @Test
  void aConnectionThatClosesDuringAWriteMeansThatTheNodeIsUnreachable() {
    Status closed =
        Status.UNKNOWN.withDescription("channel closed").withCause(new ClosedChannelException());

    CommandFailure failure = Failures.of(closed.asRuntimeException());

    assertThat(failure.exit()).isEqualTo(Exit.UNREACHABLE);
    assertThat(failure.line()).isEqualTo("the connection to the node broke: channel closed");
    assertThat(Failures.of(Status.UNKNOWN.asRuntimeException()).exit()).isEqualTo(Exit.FAILED);
  }
}

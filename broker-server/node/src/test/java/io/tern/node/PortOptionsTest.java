package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a start warns that the other nodes cannot reach its ports. */
class PortOptionsTest {
  @ParameterizedTest
  @CsvSource({
    "n1, 127.0.1.1, 0.0.0.0, true",
    "n1, 10.0.1.5, 0.0.0.0, false",
    "n1, 127.0.1.1, 127.0.0.1, false",
    "localhost, 127.0.0.1, 0.0.0.0, false",
    "127.0.0.2, 127.0.0.2, 0.0.0.0, false"
  })
  void aMachineNameThatResolvesToLoopbackIsReported(
      String host, String peers, String clients, boolean warns) {
    assertThat(
            PortOptions.loopbackWarning(
                    host, InetAddress.ofLiteral(peers), InetAddress.ofLiteral(clients))
                .isPresent())
        .isEqualTo(warns);
  }
}

package io.tern.support.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.ApplyAccessResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the command says that a secret can be read on its way. */
class SecretWarningTest {
  /** Nothing connects to these addresses. */
  @ParameterizedTest
  @CsvSource({"192.0.2.1, true", "2001:db8::1, true", "127.0.0.1, false", "::1, false"})
  void onlyAPlainConnectionToAnotherMachineIsExposed(String address, boolean isExposed) {
    InetSocketAddress node = new InetSocketAddress(InetAddress.ofLiteral(address), 9328);
    assertThat(SecretWarning.isExposed(node, InsecureChannelCredentials.create()))
        .isEqualTo(isExposed);
    assertThat(SecretWarning.isExposed(node, TlsChannelCredentials.create())).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          keys { id: "a" secret: "s" } |                      | 1
          keys { id: "a" }             | made { secret: "s" } | 1
          keys { id: "a" secret: "s" } | made { secret: "s" } | 1
          keys { id: "a" }             |                      | 0
          """)
  void aSecretInEitherDirectionIsWarnedOfOnce(String declared, String answered, int warnings)
      throws IOException {
    ApplyAccessResult result =
        TextFormat.parse(answered == null ? "" : answered, ApplyAccessResult.class);
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(
                new AccessGrpc.AccessImplBase() {
                  @Override
                  public void applyAccess(
                      ApplyAccessRequest request, StreamObserver<ApplyAccessResult> answer) {
                    answer.onNext(result);
                    answer.onCompleted();
                  }
                })
            .build()
            .start();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(server.getListenSockets().getFirst()).usePlaintext().build();
    StringWriter errors = new StringWriter();
    try {
      var _ =
          AccessGrpc.newBlockingStub(channel)
              .withInterceptors(new SecretWarning(new PrintWriter(errors, true)))
              .applyAccess(
                  TextFormat.parse("declaration {" + declared + "}", ApplyAccessRequest.class));
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
    assertThat(errors.toString().lines())
        .hasSize(warnings)
        .allMatch(line -> line.contains("is not encrypted") && line.contains("--ca"));
  }
}

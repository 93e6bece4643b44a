package io.tern.node;

import io.tern.node.access.AccessMode;
import io.tern.node.config.TernConfig;
import io.tern.node.config.TlsConfig;

/**
 * What a person reads who has started a node by hand: where it serves, and what to try. {@code make
 * run} asks for it with the system property {@code tern.welcome}.
 */
final class Welcome {
  private Welcome() {}

  static void tell(TernConfig config, AccessMode mode) {
    if (Boolean.getBoolean("tern.welcome")) {
      System.err.print(text(config, mode == AccessMode.CLOSED));
    }
  }

  private static String text(TernConfig config, boolean isClosed) {
    TernConfig.Listen listen = config.listen();
    TlsConfig tls = config.security().tls();
    String host = reachable(listen.host());
    String url = tls.scheme() + host + ":" + listen.port();
    String admin = (tls.admin() == null ? "http://" : "https://") + host + ":" + listen.adminPort();
    String aws =
        "aws --endpoint-url %s --region %s%s sqs"
            .formatted(url, config.identity().region(), isClosed ? "" : " --no-sign-request");
    String queue = url + "/" + config.identity().account() + "/hello";
    return String.join(
        "\n",
        "",
        "Tern serves until Ctrl-C, with its data in " + config.dataDirectory(),
        "  SQS and SNS  " + url,
        "  gRPC         " + host + ":" + listen.grpcPort(),
        "  console      " + (listen.console().isOn() ? admin + "/console/" : "off"),
        "  health       " + admin + "/health/ready",
        "  metrics      " + admin + "/metrics",
        "Try in another terminal" + (isClosed ? ", with a key (docs/security.md):" : ":"),
        "  " + aws + " create-queue --queue-name hello",
        "  " + aws + " send-message --queue-url " + queue + " --message-body hi",
        "");
  }

  private static String reachable(String host) {
    if (host.equals("0.0.0.0") || host.equals("::") || host.equals("127.0.0.1")) {
      return "localhost";
    }
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }
}

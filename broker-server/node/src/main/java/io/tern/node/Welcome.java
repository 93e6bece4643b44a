package io.tern.node;

import io.tern.node.access.AccessMode;
import io.tern.node.config.TernConfig;
import io.tern.node.config.TlsConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a node's start with a log line that says where it serves. Someone who starts a node by hand
 * also gets commands to try; the launchers ask for them with the property {@code tern.welcome}.
 */
final class Welcome {
  private static final Logger LOG = LoggerFactory.getLogger(Welcome.class);

  private Welcome() {}

  static void tell(TernConfig config, AccessMode mode) {
    TernConfig.Listen listen = config.listen();
    TlsConfig tls = config.security().tls();
    String host = reachable(listen.host());
    String url = tls.scheme() + host + ":" + listen.port();
    String admin = tls.adminScheme() + host + ":" + listen.adminPort();
    LOG.info(
        "started endpoint={} console={} access-mode={} ({}) data={}",
        url,
        console(config, admin),
        mode.text(),
        meaning(mode),
        config.dataDirectory().toAbsolutePath().normalize());
    if (Boolean.getBoolean("tern.welcome")) {
      System.err.print(text(config, mode, url, admin));
    }
  }

  private static String console(TernConfig config, String admin) {
    return config.listen().console().isOn() ? admin + "/console/" : "off";
  }

  private static String meaning(AccessMode mode) {
    return switch (mode) {
      case OPEN -> "no authentication";
      case LOG -> "authentication is checked but not enforced";
      case CLOSED -> "authentication required";
    };
  }

  private static String text(TernConfig config, AccessMode mode, String url, String admin) {
    TernConfig.Listen listen = config.listen();
    boolean isClosed = mode == AccessMode.CLOSED;
    String aws =
        "aws --endpoint-url %s --region %s%s sqs"
            .formatted(url, config.identity().region(), isClosed ? "" : " --no-sign-request");
    String queue = url + "/" + config.identity().account() + "/hello";
    return String.join(
        "\n",
        "",
        "Tern serves until Ctrl-C, with its data in " + config.dataDirectory(),
        "  AWS APIs     " + url,
        "  gRPC         " + reachable(listen.host()) + ":" + listen.grpcPort(),
        "  console      " + console(config, admin),
        "  health       " + admin + "/health/ready",
        "  metrics      " + admin + "/metrics",
        "  access       " + mode.text() + " (" + meaning(mode) + ")",
        "Try in another terminal" + (isClosed ? ", with a key (docs/security/security.md):" : ":"),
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

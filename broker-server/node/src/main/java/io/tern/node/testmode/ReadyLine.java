package io.tern.node.testmode;

import io.tern.node.config.Member;
import io.tern.node.config.TernConfig;
import io.tern.protocols.JsonObject;

/** The one line of JSON in which a node in test mode tells its parent process where it serves. */
public final class ReadyLine {
  private ReadyLine() {}

  public static String of(TernConfig config) {
    TernConfig.Listen listen = config.listen();
    return new JsonObject()
        .with("endpoint", config.security().tls().scheme() + host(listen) + ":" + listen.port())
        .with("port", listen.port())
        .with("grpcPort", listen.grpcPort())
        .with("adminPort", listen.adminPort())
        .with("region", config.identity().region())
        .with("account", config.identity().account())
        .with("pid", ProcessHandle.current().pid())
        .toJson();
  }

  private static String host(TernConfig.Listen listen) {
    String host = Member.isWildcard(listen.host()) ? "127.0.0.1" : listen.host();
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }
}

package io.tern.clients;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.FreePorts;
import io.tern.setup.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** nginx before some nodes. It rewrites Host, as it does unless told, and says what that was. */
record Nginx(Process process, URI endpoint) implements AutoCloseable {
  private static String settings(String servers, int port) {
    return """
    daemon off;
    master_process off;
    pid nginx.pid;
    events {}
    http {
      access_log off;
      client_body_temp_path temp;
      proxy_temp_path temp;
      fastcgi_temp_path temp;
      uwsgi_temp_path temp;
      scgi_temp_path temp;
      upstream nodes { %s }
      server {
        listen 127.0.0.1:%d;
        location / {
          proxy_pass http://nodes;
          proxy_set_header X-Forwarded-Host $http_host;
        }
      }
    }
    """
        .formatted(servers, port);
  }

  static Nginx before(List<URI> nodes, Path folder) throws IOException {
    int port = FreePorts.find(1).getFirst();
    String servers =
        nodes.stream()
            .map(node -> "server " + node.getAuthority() + ";")
            .collect(Collectors.joining(" "));
    Files.writeString(folder.resolve("nginx.conf"), settings(servers, port));
    Process process =
        new ProcessBuilder(Programs.nginx(), "-e", "stderr", "-p", folder + "/", "-c", "nginx.conf")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    await("nginx listens")
        .atMost(JobQueue.WITHIN)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    return new Nginx(process, URI.create("http://127.0.0.1:" + port));
  }

  @Override
  public void close() {
    process.destroy();
    var _ = process.onExit().join();
  }
}

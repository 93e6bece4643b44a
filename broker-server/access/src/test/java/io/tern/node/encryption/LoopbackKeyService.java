package io.tern.node.encryption;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server on loopback that answers as KMS, STS and Vault do. It opens only what it wrapped. */
final class LoopbackKeyService implements AutoCloseable {
  /** An answer; the location is that of a redirect. */
  record Reply(int status, String body, String location) {
    Reply(int status, String body) {
      this(status, body, "");
    }
  }

  private record Wrapped(String key, String plaintext) {}

  /** Given before any other answer, one for each request. */
  final Queue<Reply> scripted = new ConcurrentLinkedQueue<>();

  /** For each request of Vault's API: path, token and namespace. */
  final List<String> vaultRequests = new CopyOnWriteArrayList<>();

  /** Vault's token and the access key that are accepted. */
  volatile String credential = "right";

  volatile String aliasTarget = "key/1";
  volatile Reply renewal = new Reply(400, "lease is not renewable");

  private final Map<String, Wrapped> wrapped = new ConcurrentHashMap<>();
  private final RecordingServer server = RecordingServer.start();

  LoopbackKeyService() throws IOException {
    server.handle("/", this::serve);
  }

  String url() {
    return "http://localhost:" + server.port();
  }

  @Override
  public void close() {
    server.close();
  }

  private void serve(HttpExchange call) throws IOException {
    try (call) {
      String body = bodyOf(call);
      Headers headers = call.getRequestHeaders();
      String path = call.getRequestURI().getPath();
      String token = headers.getFirst("X-Vault-Token");
      if (path.startsWith("/v1/")) {
        vaultRequests.add(path + " " + token + " " + headers.getFirst("X-Vault-Namespace"));
      }
      boolean isKnown =
          body.endsWith("&WebIdentityToken=pod")
              || credential.equals(token)
              || String.valueOf(headers.getFirst("Authorization"))
                  .matches(".*=" + credential + "/\\d+/eu-west-1/kms/.*");
      Reply reply = scripted.poll();
      if (reply == null) {
        String action = Objects.requireNonNullElse(headers.getFirst("X-Amz-Target"), path);
        reply = isKnown ? answer(action, body) : new Reply(403, "denied");
      }
      if (!reply.location().isEmpty()) {
        call.getResponseHeaders().set("Location", reply.location() + path);
      }
      respond(call, reply.status(), reply.body());
    }
  }

  private Reply answer(String action, String body) {
    String given =
        body.replaceFirst(
            "(?i).*\"(?:plaintext|ciphertext\\w*)\":\"(?:vault:v1:)?([^\"]*).*", "$1");
    String key =
        body.contains("KeyId")
            ? body.replaceFirst(".*:((key|alias)/\\w+).*", "$1").replace("alias/tern", aliasTarget)
            : "";
    return switch (action) {
      case "TrentService.Encrypt" -> wrap("{\"CiphertextBlob\":\"%s\"}", key, given);
      case "TrentService.Decrypt" -> unwrap("{\"Plaintext\":\"%s\"}", key, given);
      case "/v1/team/transit/encrypt/tern" ->
          wrap("{\"data\":{\"ciphertext\":\"vault:v1:%s\"}}", key, given);
      case "/v1/team/transit/decrypt/tern" ->
          unwrap("{\"data\":{\"plaintext\":\"%s\"}}", key, given);
      case "/v1/auth/token/renew-self" -> renewal;
      default ->
          new Reply(
              200,
              "<AccessKeyId>right</AccessKeyId><SecretAccessKey>s</SecretAccessKey>"
                  + "<SessionToken>t</SessionToken>");
    };
  }

  private Reply wrap(String form, String key, String plaintext) {
    String ciphertext = UUID.randomUUID().toString().replace("-", "");
    wrapped.put(ciphertext, new Wrapped(key, plaintext));
    return new Reply(200, form.replace("%s", ciphertext));
  }

  private Reply unwrap(String form, String key, String ciphertext) {
    Wrapped found = wrapped.get(ciphertext);
    if (found == null) {
      return new Reply(400, "invalid ciphertext");
    }
    return key.isEmpty() || key.equals(found.key())
        ? new Reply(200, form.replace("%s", found.plaintext()))
        : new Reply(400, "IncorrectKeyException");
  }
}

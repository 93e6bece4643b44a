package io.tern.node.edge;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * The files of the console and the manual, from the jar. Each is read and compressed once, when a
 * browser first asks for it, so a start pays nothing. For {@link ConsolePages}.
 */
final class ConsoleFiles {
  private static final Pattern NAME = Pattern.compile("(?:[\\w-]+/){0,3}[\\w-]+\\.(\\w+)");
  private static final Map<String, String> TYPES =
      Map.of(
          "html",
          "text/html; charset=utf-8",
          "js",
          "text/javascript; charset=utf-8",
          "css",
          "text/css; charset=utf-8",
          "txt",
          "text/plain; charset=utf-8",
          "svg",
          "image/svg+xml",
          "md",
          "text/plain; charset=utf-8",
          "png",
          "image/png");

  private record Content(Buffer plain, Buffer compressed, String tag) {}

  private final Vertx vertx;

  /** Only files that there are. */
  private final Map<String, Content> read = new ConcurrentHashMap<>();

  ConsoleFiles(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Ends when the answer is written. */
  Future<Void> answer(HttpServerRequest request, String name) {
    Matcher parts = NAME.matcher(name);
    String type = parts.matches() ? TYPES.get(parts.group(1)) : null;
    if (type == null) {
      return notFound(request);
    }
    Content known = read.get(name);
    return known != null
        ? send(request, type, known)
        : vertx
            .executeBlocking(() -> load(name), false)
            .compose(
                content -> send(request, type, Objects.requireNonNull(content)),
                _ -> notFound(request));
  }

  private Content load(String name) throws IOException, NoSuchAlgorithmException {
    try (InputStream file = ConsoleFiles.class.getResourceAsStream("/console/" + name)) {
      if (file == null) {
        throw new NoSuchFileException(name);
      }
      byte[] plain = file.readAllBytes();
      ByteArrayOutputStream compressed = new ByteArrayOutputStream();
      try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
        gzip.write(plain);
      }
      String digest = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(plain));
      Content content =
          new Content(
              Buffer.buffer(plain),
              Buffer.buffer(compressed.toByteArray()),
              "W/\"" + digest + "\"");
      read.put(name, content);
      return content;
    }
  }

  private static Future<Void> send(HttpServerRequest request, String type, Content content) {
    HttpServerResponse response =
        request
            .response()
            .putHeader("Cache-Control", "no-cache")
            .putHeader("ETag", content.tag())
            .putHeader("Vary", "Accept-Encoding");
    if (BrowserRequestFilter.header(request, "if-none-match").contains(content.tag())) {
      return response.setStatusCode(304).end();
    }
    response.putHeader("Content-Type", type);
    return BrowserRequestFilter.header(request, "accept-encoding").contains("gzip")
        ? response.putHeader("Content-Encoding", "gzip").end(content.compressed())
        : response.end(content.plain());
  }

  private static Future<Void> notFound(HttpServerRequest request) {
    return request.response().setStatusCode(404).end("not found\n");
  }
}

package io.tern.node.backup;

import io.tern.command.output.CommandFailure;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.BucketSignature;
import io.tern.state.limits.ClusterLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A backup in a bucket that speaks the protocol of S3, under a prefix. A file is kept in pieces,
 * each an object {@code name/0}, {@code name/1} and so on: a piece fits into memory and is sent
 * again by itself. The last one is shorter than the others, if only by all its bytes.
 */
final class BucketBackupStore implements BackupStore {
  private static final Duration CONNECTS_WITHIN = Duration.ofSeconds(10);
  private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(2);
  private static final int NOT_FOUND = 404;
  private static final int FORBIDDEN = 403;
  private static final String PLAIN =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~/%";
  private static final int SERVER_ERROR = 500;
  private static final int NOT_IMPLEMENTED = 501;
  private static final String COPY_SOURCE = "X-Amz-Copy-Source";

  private final String url;
  private final Credentials credentials;
  private final Map<String, String> extraHeaders;
  private final WallClock clock = WallClock.system();
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(CONNECTS_WITHIN)
          .build();

  private BucketBackupStore(String url, Credentials credentials, Map<String, String> extraHeaders) {
    this.url = url;
    this.credentials = credentials;
    this.extraHeaders = extraHeaders;
  }

  static BucketBackupStore of(String url, Map<String, String> environment) {
    String region =
        environment.getOrDefault(
            "AWS_REGION", environment.getOrDefault("AWS_DEFAULT_REGION", "us-east-1"));
    Map<String, String> extra = new HashMap<>();
    String token = environment.getOrDefault("AWS_SESSION_TOKEN", "");
    if (!token.isEmpty()) {
      extra.put("X-Amz-Security-Token", token);
    }
    return new BucketBackupStore(
        encoded(url.replaceAll("/+$", "")),
        new Credentials(
            key(environment, "AWS_ACCESS_KEY_ID"),
            key(environment, "AWS_SECRET_ACCESS_KEY"),
            region),
        extra);
  }

  /** As buckets sign names; what is encoded already stays as it is. */
  static String encoded(String url) {
    int path = pathIn(url);
    if (path < 0) {
      return url;
    }
    StringBuilder encoded = new StringBuilder(url.substring(0, path));
    for (byte octet : url.substring(path).getBytes(StandardCharsets.UTF_8)) {
      if (PLAIN.indexOf(octet) >= 0) {
        encoded.append((char) octet);
      } else {
        encoded.append(String.format(Locale.ROOT, "%%%02X", octet));
      }
    }
    return encoded.toString();
  }

  private static String key(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "");
    if (value.isEmpty()) {
      throw CommandFailure.usage(
          "a bucket needs an access key: set " + name + " in the environment");
    }
    return value;
  }

  @Override
  public String show(String name) {
    return url + "/" + name;
  }

  @Override
  public OutputStream create(String name) {
    return new Pieces(name);
  }

  @Override
  public void complete(String name, byte[] content) throws IOException {
    try (OutputStream out = create(name)) {
      out.write(content);
    }
  }

  @Override
  public InputStream open(String name) throws IOException {
    byte[] first = get(name, 0);
    if (first == null) {
      throw new NoSuchFileException(
          show(name),
          null,
          "not found, or this access key has no permission to read it (s3:GetObject)");
    }
    return new Joined(name, first);
  }

  @Override
  public void delete(String name, long bytes) throws IOException {
    for (long piece = 0; piece <= bytes / ClusterLimits.BACKUP_PIECE_BYTES; piece++) {
      var _ = exchange("DELETE", name, piece, new byte[0]);
    }
  }

  @Override
  public boolean canReuse(BackupStore base) {
    return base instanceof BucketBackupStore other && other.origin().equals(origin());
  }

  /** The bucket copies the objects itself. The URL of the base must have its name in the path. */
  @Override
  public boolean reuse(BackupStore base, String name, long bytes) throws IOException {
    String source = base.show(name).substring(origin().length());
    for (long piece = 0; piece <= bytes / ClusterLimits.BACKUP_PIECE_BYTES; piece++) {
      HttpResponse<byte[]> answer =
          exchange("PUT", name, piece, new byte[0], Map.of(COPY_SOURCE, source + "/" + piece));
      // S3 may report a failed copy with the status 200, and others ignore the header.
      if (!new String(answer.body(), StandardCharsets.UTF_8).contains("<CopyObjectResult")) {
        return false;
      }
    }
    return true;
  }

  /** The scheme, host and port. */
  private String origin() {
    int path = pathIn(url);
    return path < 0 ? url : url.substring(0, path);
  }

  private static int pathIn(String url) {
    return url.indexOf('/', url.indexOf("://") + 3);
  }

  private byte @Nullable [] get(String name, long piece) throws IOException {
    HttpResponse<byte[]> answer = exchange("GET", name, piece, new byte[0]);
    return isMissing("GET", answer.statusCode()) ? null : answer.body();
  }

  /** Whoever may not list a bucket is not told that an object is missing, but that he may not. */
  private static boolean isMissing(String method, int status) {
    return (status == NOT_FOUND && !method.equals("PUT"))
        || (status == FORBIDDEN && method.equals("GET"));
  }

  private HttpResponse<byte[]> exchange(String method, String name, long piece, byte[] body)
      throws IOException {
    return exchange(method, name, piece, body, Map.of());
  }

  private HttpResponse<byte[]> exchange(
      String method, String name, long piece, byte[] body, Map<String, String> headers)
      throws IOException {
    String address = show(name) + "/" + piece;
    for (int attempt = 1; ; attempt++) {
      String reason;
      try {
        HttpResponse<byte[]> answer =
            http.send(
                request(method, address, body, headers), HttpResponse.BodyHandlers.ofByteArray());
        int status = answer.statusCode();
        if (status < 300 || isMissing(method, status)) {
          return answer;
        }
        boolean isFinal = status < SERVER_ERROR && !BucketSignature.mayPass(status, answer.body());
        if (headers.containsKey(COPY_SOURCE) && (isFinal || status == NOT_IMPLEMENTED)) {
          return answer;
        }
        reason = "the bucket answers " + status + " to " + method + " " + address;
        if (isFinal) {
          throw CommandFailure.refused(reason);
        }
      } catch (IOException failure) {
        reason = method + " " + address + " fails: " + failure;
      } catch (InterruptedException stopping) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", stopping);
      }
      if (attempt == ClusterLimits.BACKUP_ATTEMPTS) {
        throw CommandFailure.refused(reason);
      }
      RetryPauses.after(attempt);
    }
  }

  private HttpRequest request(
      String method, String address, byte[] body, Map<String, String> headers) {
    Map<String, String> signed = new HashMap<>(extraHeaders);
    signed.putAll(headers);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(address))
            .timeout(ANSWERS_WITHIN)
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
    BucketSignature.headers(method, address, signed, body, credentials, clock.wallMillis())
        .forEach((header, value) -> {
          if (!header.toLowerCase(Locale.ROOT).equals("host")) {
            request.header(header, value);
          }
        });
    return request.build();
  }

  /** Cuts a file into pieces as it comes. */
  private final class Pieces extends OutputStream {
    private final String name;
    private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
    private long number;
    private boolean closed;

    Pieces(String name) {
      this.name = name;
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      int from = offset;
      int end = offset + length;
      while (from < end) {
        int fits = Math.min(end - from, ClusterLimits.BACKUP_PIECE_BYTES - piece.size());
        piece.write(bytes, from, fits);
        from += fits;
        if (piece.size() == ClusterLimits.BACKUP_PIECE_BYTES) {
          put();
        }
      }
    }

    private void put() throws IOException {
      var _ = exchange("PUT", name, number++, piece.toByteArray());
      piece.reset();
    }

    @Override
    public void close() throws IOException {
      if (!closed) {
        closed = true;
        put();
      }
    }
  }

  /** Reads the pieces one after another. */
  private final class Joined extends InputStream {
    private final String name;
    private byte[] piece;
    private int at;
    private long number;

    Joined(String name, byte[] first) {
      this.name = name;
      this.piece = first;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (at == piece.length) {
        if (piece.length < ClusterLimits.BACKUP_PIECE_BYTES) {
          return -1;
        }
        byte[] next = get(name, ++number);
        if (next == null) {
          throw new NoSuchFileException(show(name) + "/" + number);
        }
        piece = next;
        at = 0;
        return read(into, offset, length);
      }
      int given = Math.min(length, piece.length - at);
      System.arraycopy(piece, at, into, offset, given);
      at += given;
      return given;
    }
  }
}

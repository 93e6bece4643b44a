package io.tern.node.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.WallClock;
import io.tern.protocols.signature.Sha256;
import io.tern.state.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The objects under one prefix of an S3-compatible bucket. Every method blocks, sends one request
 * and throws {@link BucketFailure} unless it succeeds; retries are the caller's choice. Safe for
 * any thread.
 */
public final class Bucket {

  public static final int FORBIDDEN = 403;
  public static final int NOT_FOUND = 404;
  private static final int OK = 200;

  static final int NOT_IMPLEMENTED = 501;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** A request gets another second for each this many bytes. */
  private static final int SLOWEST_BYTES_PER_SECOND = 256 * 1_024;

  /** The most that an answer may have besides the content of an object. */
  private static final int DOCUMENT_BYTES = 1 << 20;

  private static final int PAGE_NAMES = 200;
  private static final String NO_CONTENT = Sha256.digest(new byte[0]);
  private static final String UNRESERVED =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~";

  private final String origin;
  private final String path;
  private final CredentialsSource credentials;
  private final Duration timeout;
  private final HttpClient http;
  private final WallClock clock = WallClock.system();

  /**
   * Sends nothing yet.
   *
   * @param url of the bucket, and optionally a prefix
   * @param timeout for a request without content
   * @param tls null to trust the machine's certificates
   */
  public Bucket(
      String url, CredentialsSource credentials, Duration timeout, @Nullable SSLContext tls) {
    String trimmed = url.replaceAll("/+$", "");
    int slash = trimmed.indexOf('/', trimmed.indexOf("://") + "://".length());
    this.origin = slash < 0 ? trimmed : trimmed.substring(0, slash);
    // What is encoded already stays as it is.
    this.path = encoded(trimmed.substring(origin.length()), "/%");
    this.credentials = credentials;
    this.timeout = timeout;
    this.http = client(tls);
  }

  private Bucket(Bucket parent, String name) {
    this.origin = parent.origin;
    this.path = parent.pathOf(name);
    this.credentials = parent.credentials;
    this.timeout = parent.timeout;
    this.http = parent.http;
  }

  static HttpClient client(@Nullable SSLContext tls) {
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    return (tls == null ? client : client.sslContext(tls)).build();
  }

  /** The objects whose names begin with this one and a slash. It shares the connections. */
  public Bucket below(String name) {
    return new Bucket(this, name);
  }

  /** The region as AWS's tools find it in the environment. */
  public static String regionIn(Map<String, String> environment) {
    return environment.getOrDefault(
        "AWS_REGION", environment.getOrDefault("AWS_DEFAULT_REGION", "us-east-1"));
  }

  /** The URL of an object. */
  public String url(String name) {
    return origin + pathOf(name);
  }

  /** Whether {@link #copy} can take objects from the other. */
  public boolean isInSameStore(Bucket other) {
    return origin.equals(other.origin);
  }

  public void put(String name, byte[] content) throws IOException {
    put(name, BucketContent.of(() -> new ByteArrayInputStream(content)));
  }

  public void put(String name, BucketContent content) throws IOException {
    put(name, content, Map.of());
  }

  /** The same with headers that describe the object. */
  public void put(String name, BucketContent content, Map<String, String> headers)
      throws IOException {
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.put(BucketSignature.CHECKSUM, content.md5());
    var _ = send("PUT", url(name), all, content, 0);
  }

  /** A whole object that is known to have at most that size. */
  public byte[] get(String name, int maxBytes) throws IOException {
    return send("GET", url(name), Map.of(), null, maxBytes);
  }

  /** A part of an object. It is shorter if the object ends before. */
  public byte[] get(String name, long offset, int length) throws IOException {
    String range = "bytes=" + offset + "-" + (offset + length - 1);
    return send("GET", url(name), Map.of("Range", range), null, length);
  }

  /**
   * Has the store copy an object, and returns whether it did. The source's URL must have the name
   * of its bucket in the path.
   */
  public boolean copy(Bucket source, String name) throws IOException {
    Map<String, String> headers = Map.of("X-Amz-Copy-Source", source.pathOf(name));
    try {
      // S3 may report a failed copy with the status 200, and others ignore the header.
      return new String(send("PUT", url(name), headers, null, 0), UTF_8)
          .contains("<CopyObjectResult");
    } catch (BucketFailure failure) {
      if (failure.isTemporary() && failure.status() != NOT_IMPLEMENTED) {
        throw failure;
      }
      return false;
    }
  }

  /** Also succeeds if there is no such object. */
  public void delete(String name) throws IOException {
    try {
      var _ = send("DELETE", url(name), Map.of(), null, 0);
    } catch (BucketFailure failure) {
      if (failure.status() != NOT_FOUND) {
        throw failure;
      }
    }
  }

  /**
   * A page of the objects whose names begin like that. The URL must have the name of the bucket in
   * its path.
   *
   * @param token empty for the first page, and then {@link BucketListing#next}
   */
  public BucketListing list(String start, String token) throws IOException {
    String folder = path + "/";
    int afterBucket = folder.indexOf('/', 1) + 1;
    String root = URLDecoder.decode(folder.substring(afterBucket), UTF_8);
    String url =
        origin
            + folder.substring(0, afterBucket)
            + (token.isEmpty() ? "?" : "?continuation-token=" + encoded(token, "") + "&")
            + "list-type=2&max-keys="
            + PAGE_NAMES
            + "&prefix="
            + encoded(root + start, "");
    return BucketListing.parse(send("GET", url, Map.of(), null, 0), root)
        .orElseThrow(
            () -> new BucketFailure("the answer to GET " + url + " is not a list", OK, "", true));
  }

  private String pathOf(String name) {
    return path + "/" + encoded(name, "/");
  }

  /** As S3 signs it: everything but the unreserved characters and those given. */
  private static String encoded(String text, String kept) {
    StringBuilder encoded = new StringBuilder();
    for (byte octet : text.getBytes(UTF_8)) {
      if (UNRESERVED.indexOf(octet) >= 0 || kept.indexOf(octet) >= 0) {
        encoded.append((char) octet);
      } else {
        encoded.append(String.format(Locale.ROOT, "%%%02X", octet));
      }
    }
    return encoded.toString();
  }

  private byte[] send(
      String method,
      String url,
      Map<String, String> headers,
      @Nullable BucketContent content,
      int answerBytes)
      throws IOException {
    long bytes = content == null ? answerBytes : content.bytes();
    HttpResponse<byte[]> answer =
        await(
            http.sendAsync(
                request(method, url, headers, content),
                BodyHandlers.limiting(
                    BodyHandlers.ofByteArray(), Math.max(answerBytes, DOCUMENT_BYTES))),
            timeout.toSeconds() + bytes / SLOWEST_BYTES_PER_SECOND,
            method + " " + url);
    int status = answer.statusCode();
    if (status < 300 && content == null) {
      return answer.body();
    }
    String text = new String(answer.body(), UTF_8);
    Outcome outcome =
        WebExchange.outcomeOfUpload(
            new WebExchange.Answered(status, text, answer.headers().map(), Bytes.EMPTY));
    if (outcome instanceof Outcome.Delivered) {
      return answer.body();
    }
    String code = BucketListing.errorCode(text).orElse("");
    throw new BucketFailure(
        "the bucket answers %d to %s %s%s%s"
            .formatted(
                status,
                method,
                url,
                code.isEmpty() ? "" : " (" + code + ")",
                status < 300 ? ", but does not confirm that the object is stored" : ""),
        status,
        code,
        outcome instanceof Outcome.Retry);
  }

  /** The client's own timeout ends with the headers, and a store may stall after them. */
  static <T> T await(CompletableFuture<T> answer, long seconds, String request) throws IOException {
    try {
      return answer.get(seconds, TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw new BucketFailure(request + " fails: " + failed.getCause(), failed);
    } catch (TimeoutException late) {
      throw new BucketFailure(request + " fails: no answer within " + seconds + " seconds", late);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      answer.cancel(true);
    }
  }

  private HttpRequest request(
      String method, String url, Map<String, String> headers, @Nullable BucketContent content)
      throws IOException {
    WebAddress address =
        WebAddress.parse(url).orElseThrow(() -> new IllegalArgumentException("no URL: " + url));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url))
            .method(
                method,
                content == null || content.bytes() == 0
                    ? BodyPublishers.noBody()
                    : BodyPublishers.fromPublisher(
                        BodyPublishers.ofInputStream(content.source()), content.bytes()));
    AwsSignature.sign(
            new WebExchange.Request(method, address, headers, Bytes.EMPTY, true),
            content == null ? NO_CONTENT : content.sha256(),
            credentials.current(),
            "s3",
            clock.wallMillis())
        .headers()
        .forEach(request::header);
    return request.build();
  }
}

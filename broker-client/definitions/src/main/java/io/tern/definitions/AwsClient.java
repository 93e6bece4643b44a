package io.tern.definitions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.client.RequestSigner;
import io.tern.support.CommandFailure;
import io.tern.support.Credentials;
import io.tern.support.Exit;
import io.tern.support.Pause;
import io.tern.support.Printable;
import io.tern.support.rpc.RpcLimits;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Calls SQS, SNS or STS at one URL, and tries again while it is throttled. It follows no redirect
 * and never connects to a URL that the server names. Safe for any thread.
 *
 * @param service sqs, sns or sts
 */
public record AwsClient(
    HttpClient http, URI url, String service, RequestSigner signer, int timeoutSeconds) {
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;
  private static final int NOT_IMPLEMENTED = 501;
  private static final int SHOWN_CHARACTERS = 300;

  /** The server answered with an error, or not in the protocol that it was asked in. */
  public static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;

    Refusal(String line, int status, String code) {
      super(line);
      this.status = status;
      this.code = code;
    }

    boolean isMissing() {
      return code.matches(".*(NonExistentQueue|QueueDoesNotExist|NotFound(Exception)?)");
    }

    /** Whether the server does not know the operation or its protocol. */
    boolean isUnsupported() {
      return code.matches("InvalidAction|MissingAction|(Unknown|Unsupported)Operation.*")
          || status == NOT_IMPLEMENTED
          || (code.isEmpty() && (status == 400 || status == 404 || status == 405));
    }

    boolean isDenied() {
      return code.matches("AuthorizationError|AccessDenied.*");
    }

    boolean isInvalid() {
      return code.startsWith("InvalidParameter");
    }

    /** For a missing permission, but also for a key that has expired. */
    boolean isForbidden() {
      return status == 403 || code.startsWith("ExpiredToken");
    }

    boolean isTemporary() {
      return status == TOO_MANY_REQUESTS
          || code.contains("Throttl")
          || (status >= SERVER_ERROR && !isUnsupported());
    }
  }

  /** Calls in the JSON protocol, which only SQS has. */
  AwsReply json(String action, Map<String, ?> parameters) {
    Map<String, String> headers =
        Map.of("content-type", "application/x-amz-json-1.0", "x-amz-target", "AmazonSQS." + action);
    String body = Element.of(action, "", parameters).json();
    AwsReply reply = call(action, headers, body);
    if (!reply.name().isEmpty()) {
      throw unexpected(action);
    }
    return reply;
  }

  /** Calls in the Query protocol, and returns the result without its envelope. */
  AwsReply query(String action, Map<String, ?> parameters) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("Action", action);
    all.put(
        "Version",
        switch (service) {
          case "sqs" -> "2012-11-05";
          case "sts" -> "2011-06-15";
          default -> "2010-03-31";
        });
    all.putAll(parameters);
    String body =
        all.entrySet().stream()
            .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue().toString(), UTF_8))
            .collect(Collectors.joining("&"));
    AwsReply reply =
        call(action, Map.of("content-type", "application/x-www-form-urlencoded"), body);
    if (!reply.name().equals(action + "Response")) {
      throw unexpected(action);
    }
    return reply.get(action + "Result");
  }

  /**
   * Asks STS for a role's key, which lasts an hour.
   *
   * @param externalId empty for none
   */
  public Credentials assumeRole(String role, String externalId) {
    Map<String, String> parameters =
        new TreeMap<>(Map.of("RoleArn", role, "RoleSessionName", "tern"));
    if (!externalId.isEmpty()) {
      parameters.put("ExternalId", externalId);
    }
    AwsReply given = query("AssumeRole", parameters).get("Credentials");
    Credentials key =
        new Credentials(
            given.get("AccessKeyId").text().strip(),
            given.get("SecretAccessKey").text().strip(),
            given.get("SessionToken").text().strip());
    // The HTTP client's own complaint about a header would quote the token.
    if (!key.isThere() || !(key.accessKey() + key.sessionToken()).matches("[!-~]+")) {
      throw unexpected("AssumeRole");
    }
    return key;
  }

  private Refusal unexpected(String action) {
    return new Refusal(
        url
            + " does not answer "
            + action
            + (service.equals("sts") ? " as STS does" : " as SQS and SNS do"),
        200,
        "");
  }

  private AwsReply call(String action, Map<String, String> headers, String body) {
    for (int attempt = 1; ; attempt++) {
      try {
        return read(action, send(headers, body.getBytes(UTF_8)));
      } catch (Refusal refusal) {
        if (!refusal.isTemporary() || attempt >= ImportLimits.ATTEMPTS) {
          throw refusal;
        }
      } catch (ExecutionException | TimeoutException unanswered) {
        if (attempt >= ImportLimits.UNANSWERED_ATTEMPTS) {
          String cause =
              unanswered instanceof TimeoutException
                  ? "no answer in time; see --timeout"
                  : String.valueOf(unanswered.getCause());
          throw new CommandFailure(
              Exit.UNREACHABLE, action + " at " + url + " failed: " + shown(cause), unanswered);
        }
      }
      Pause.forMillis(ImportLimits.BACKOFF.millis(attempt));
    }
  }

  /** The client's own timeout ends with the headers, and a server may stall after them. */
  private HttpResponse<byte[]> send(Map<String, String> headers, byte[] body)
      throws ExecutionException, TimeoutException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url).POST(HttpRequest.BodyPublishers.ofByteArray(body));
    int defaultPort = url.getScheme().equals("https") ? 443 : 80;
    String host = url.getPort() == defaultPort ? url.getHost() : url.getRawAuthority();
    String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
    signer.sign(service, host, path, headers, body).forEach(request::header);
    CompletableFuture<HttpResponse<byte[]>> answer =
        http.sendAsync(
            request.build(),
            BodyHandlers.limiting(BodyHandlers.ofByteArray(), RpcLimits.ANSWER_BYTES));
    try {
      return answer.get(Math.max(1, timeoutSeconds), TimeUnit.SECONDS);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(Exit.FAILED, "interrupted", stopping);
    } finally {
      answer.cancel(true);
    }
  }

  private AwsReply read(String action, HttpResponse<byte[]> response) {
    Optional<AwsReply> reply = AwsReply.parse(new String(response.body(), UTF_8));
    int status = response.statusCode();
    if (status == 200) {
      return reply.orElseThrow(() -> unexpected(action));
    }
    String type =
        reply.flatMap(error -> error.find("__type").or(() -> error.find("Code"))).orElse("");
    String code = type.substring(type.indexOf('#') + 1).strip();
    String message = reply.flatMap(error -> error.find("Message")).orElse("").strip();
    throw new Refusal(
        "%s refused %s: %s (%s)"
            .formatted(
                url,
                action,
                message.isEmpty() ? "no reason given" : shown(message),
                code.isEmpty() ? "HTTP status " + status : shown(code)),
        status,
        code);
  }

  /** AWS follows a wrong signature with the whole canonical request, session token included. */
  private static String shown(String text) {
    String line = text.lines().findFirst().orElse("");
    return Printable.cell(line.substring(0, Math.min(line.length(), SHOWN_CHARACTERS)));
  }
}

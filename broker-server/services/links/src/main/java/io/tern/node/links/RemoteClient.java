package io.tern.node.links;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.AssumedRole;
import io.tern.node.outbound.AwsSignature;
import io.tern.node.outbound.Egress;
import io.tern.node.outbound.WebAddress;
import io.tern.node.outbound.WebExchange;
import io.tern.proto.links.Remote;
import io.tern.protocols.AwsJsonClient;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Calls the SQS API of one remote, and bounds the connections of that remote's links. */
final class RemoteClient {
  private static final AwsJsonClient JSON =
      new AwsJsonClient(OperationTable.sqs(), LinkLimits.RESPONSE_BYTES);
  private static final int OK = 200;
  private static final int TOO_LARGE = 413;
  private static final Pattern ABOUT_CONTENT =
      Pattern.compile("TooLong|InvalidMessageContents|InvalidParameterValue|InvalidAttribute");

  private final RemoteDefinition remote;
  private final Egress egress;
  private final WallClock clock;
  private final Semaphore lanes = new Semaphore(LinkLimits.LANES_OF_REMOTE);
  private final AtomicInteger current = new AtomicInteger();

  /** Null if requests are not signed. */
  private final @Nullable CredentialsSource credentials;

  RemoteClient(RemoteDefinition remote, Egress egress, WallClock clock) {
    this.remote = remote;
    this.egress = egress;
    this.clock = clock;
    this.credentials = remote.credentials().map(this::signingKey).orElse(null);
  }

  private CredentialsSource signingKey(Credentials stored) {
    Remote settings = remote.settings();
    if (settings.getRoleArn().isEmpty()) {
      return () -> stored;
    }
    Supplier<String> sts = () -> remote.stsUrl(settings.getUrls(current.get()));
    return new AssumedRole(
            settings.getRoleArn(), settings.getExternalId(), stored, sts, egress, clock)
        .credentials();
  }

  RemoteDefinition remote() {
    return remote;
  }

  /** A link needs one of these permits for each lane beyond its first. */
  Semaphore lanes() {
    return lanes;
  }

  /** Makes one request, and blocks. If the server is at fault, the next goes to the next URL. */
  <A extends Message> A call(String action, Message request, Class<A> result) throws LinkFailure {
    return call(action, request, result, _ -> CompletableFuture.completedFuture(null));
  }

  /** The same for a response that may be large; see {@link Egress#fetch}. */
  <A extends Message> A call(
      String action, Message request, Class<A> result, IntFunction<CompletableFuture<Void>> reserve)
      throws LinkFailure {
    int index = current.get();
    List<String> urls = remote.settings().getUrlsList();
    Credentials key;
    try {
      key = credentials == null ? null : credentials.current();
    } catch (IOException noKey) {
      current.compareAndSet(index, (index + 1) % urls.size());
      throw new LinkFailure(problem("AssumeRole", String.valueOf(noKey.getMessage())));
    }
    WebExchange.Answer answer =
        egress
            .fetch(
                signed(urls.get(index), action, request, key),
                LinkLimits.REQUEST_MILLIS,
                LinkLimits.RESPONSE_BYTES,
                reserve)
            .join();
    if (!(answer instanceof WebExchange.Answered answered) || answered.status() >= 500) {
      current.compareAndSet(index, (index + 1) % urls.size());
    }
    return switch (answer) {
      case WebExchange.Answered answered ->
          result.cast(read(action, answered, key == null ? "" : key.sessionToken()));
      case WebExchange.Unanswered(String reason, _) ->
          throw new LinkFailure(problem(action, reason));
      case WebExchange.Forbidden(String reason) ->
          throw new LinkFailure(problem(action, reason + "; see --delivery-allow"));
    };
  }

  /** One line about a failure. */
  String problem(String action, String reason) {
    String line = "remote %s: %s: %s".formatted(remote.name(), action, reason);
    return line.substring(0, Math.min(line.length(), LinkLimits.PROBLEM_CHARACTERS))
        .replaceAll("[\\p{Cc}\\s]+", " ");
  }

  private WebExchange.Request signed(
      String url, String action, Message request, @Nullable Credentials key) {
    WebExchange.Request plain =
        new WebExchange.Request(
            "POST",
            WebAddress.parse(url).orElseThrow(),
            JSON.headers(action),
            Bytes.of(JSON.write(action, request)),
            false);
    return key == null
        ? plain
        : AwsSignature.sign(plain, key, OperationTable.SQS, clock.wallMillis());
  }

  private Message read(String action, WebExchange.Answered answer, String token)
      throws LinkFailure {
    if (answer.status() != OK) {
      throw refusal(action, answer, token);
    }
    try {
      return JSON.read(action, answer.body().array());
    } catch (TernException unreadable) {
      throw new LinkFailure(problem(action, "the response is not in SQS's JSON protocol"));
    }
  }

  /** A server that refuses a signature may quote the session token. */
  private LinkFailure refusal(String action, WebExchange.Answered answer, String token) {
    AwsJsonClient.Problem error = AwsJsonClient.problem(new String(answer.body().array(), UTF_8));
    String said = error.code().isEmpty() ? "" : " " + error.code() + ": " + error.message();
    return new LinkFailure(
        problem(
            action,
            "HTTP " + answer.status() + (token.isEmpty() ? said : said.replace(token, "****"))),
        answer.status() == TOO_LARGE || ABOUT_CONTENT.matcher(error.code()).find());
  }
}

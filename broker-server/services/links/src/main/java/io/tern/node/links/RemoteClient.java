package io.tern.node.links;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.AwsSignature;
import io.tern.node.outbound.Egress;
import io.tern.node.outbound.WebAddress;
import io.tern.node.outbound.WebExchange;
import io.tern.protocols.AwsJsonClient;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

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

  RemoteClient(RemoteDefinition remote, Egress egress, WallClock clock) {
    this.remote = remote;
    this.egress = egress;
    this.clock = clock;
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
    WebExchange.Answer answer =
        egress
            .fetch(
                signed(urls.get(index), action, request),
                LinkLimits.REQUEST_MILLIS,
                LinkLimits.RESPONSE_BYTES,
                reserve)
            .join();
    if (!(answer instanceof WebExchange.Answered answered) || answered.status() >= 500) {
      current.compareAndSet(index, (index + 1) % urls.size());
    }
    return switch (answer) {
      case WebExchange.Answered answered -> result.cast(read(action, answered));
      case WebExchange.Unanswered(String reason, _) ->
          throw new LinkFailure(problem(action, reason));
      case WebExchange.Forbidden(String reason) ->
          throw new LinkFailure(problem(action, reason + "; see --delivery-allow"));
    };
  }

  /** One line about a failure. A server that refuses a signature may quote the session token. */
  String problem(String action, String reason) {
    String token = remote.secret().getSessionToken();
    String line =
        "remote %s: %s: %s"
            .formatted(
                remote.name(), action, token.isEmpty() ? reason : reason.replace(token, "****"));
    return line.substring(0, Math.min(line.length(), LinkLimits.PROBLEM_CHARACTERS))
        .replaceAll("[\\p{Cc}\\s]+", " ");
  }

  private WebExchange.Request signed(String url, String action, Message request) {
    WebExchange.Request plain =
        new WebExchange.Request(
            "POST",
            WebAddress.parse(url).orElseThrow(),
            JSON.headers(action),
            Bytes.of(JSON.write(action, request)),
            false);
    return remote
        .credentials()
        .map(key -> AwsSignature.sign(plain, key, OperationTable.SQS, clock.wallMillis()))
        .orElse(plain);
  }

  private Message read(String action, WebExchange.Answered answer) throws LinkFailure {
    if (answer.status() != OK) {
      throw refusal(action, answer);
    }
    try {
      return JSON.read(action, answer.body().array());
    } catch (TernException unreadable) {
      throw new LinkFailure(problem(action, "the response is not in SQS's JSON protocol"));
    }
  }

  private LinkFailure refusal(String action, WebExchange.Answered answer) {
    AwsJsonClient.Problem error = AwsJsonClient.problem(new String(answer.body().array(), UTF_8));
    String said = error.code().isEmpty() ? "" : " " + error.code() + ": " + error.message();
    return new LinkFailure(
        problem(action, "HTTP " + answer.status() + said),
        answer.status() == TOO_LARGE || ABOUT_CONTENT.matcher(error.code()).find());
  }
}

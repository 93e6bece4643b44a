package io.tern.node.webhooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.node.access.Identity;
import io.tern.node.access.Origin;
import io.tern.node.access.WebhookIdentities;
import io.tern.node.api.AuditLog;
import io.tern.node.api.Caller;
import io.tern.node.api.Failures;
import io.tern.node.api.HttpRoute;
import io.tern.node.api.OperationHandlers;
import io.tern.node.config.RandomIds;
import io.tern.node.metrics.RequestMetrics;
import io.tern.node.service.NodeContext;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.events.EventsGrpc;
import io.tern.proto.events.PutEventsResult;
import io.tern.proto.sns.PublishResult;
import io.tern.proto.sqs.SendMessageResult;
import io.tern.protocols.JsonObject;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.protocols.WireResponse.Header;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Answers {@code POST /hooks/NAME}. It sends with the ordinary operations, so policies and limits
 * apply as to any caller, and it answers when the message is committed.
 */
final class WebhookRoute implements HttpRoute {
  private static final String OPERATION = "PostWebhook";

  private final NodeContext node;
  private final WebhookDirectory directory;
  private final WebhookTraffic traffic;
  private final WebhookIdentities identities;
  private final OperationHandlers operations;
  private final RequestMetrics metrics;

  /** Building the tables takes time, so a node that has no webhook does not. */
  private static final class Sending {
    static final Operation TO_QUEUE =
        Objects.requireNonNull(OperationTable.sqs().byAction("SendMessage"));
    static final Operation TO_TOPIC =
        Objects.requireNonNull(OperationTable.sns().byAction("Publish"));

    static final Operation TO_BUS =
        Objects.requireNonNull(
            OperationTable.of(EventsGrpc.getServiceDescriptor()).byAction("PutEvents"));

    private Sending() {}
  }

  WebhookRoute(
      NodeContext node,
      WebhookDirectory directory,
      WebhookTraffic traffic,
      WebhookIdentities identities,
      OperationHandlers operations) {
    this.node = node;
    this.directory = directory;
    this.traffic = traffic;
    this.identities = identities;
    this.operations = operations;
    this.metrics = node.metrics().requests();
  }

  @Override
  public String pathPrefix() {
    return WebhookName.PATH_PREFIX;
  }

  @Override
  public CompletableFuture<WireResponse> answer(
      WireRequest request, Origin origin, Executor home, CompletableFuture<Void> gone) {
    long started = node.clock().monotonicNanos();
    return CompletableFuture.completedFuture(request)
        .thenCompose(_ -> authenticate(request, origin, home))
        .thenCompose(webhook -> {
          WebhookName name = webhook.name();
          Identity identity =
              identities.of(name.account(), name.name(), webhook.target().region(), origin);
          return post(
              webhook,
              request,
              new Caller(identity, "", null, RequestTrace.NONE, false, home, gone));
        })
        .handle((ids, failure) -> {
          TernException error = failure == null ? null : Failures.told(failure);
          metrics.done(
              OPERATION,
              error == null ? null : error.code(),
              node.clock().monotonicNanos() - started);
          return error == null
              ? json(200, new JsonObject().with("messageIds", ids))
              : renderError(error);
        });
  }

  /** Only those who have its token learn that a webhook exists. */
  private CompletableFuture<WebhookDefinition> authenticate(
      WireRequest request, Origin origin, Executor home) {
    if (!request.method().equals("POST")) {
      throw WebhookError.METHOD_NOT_ALLOWED.with("A webhook accepts only POST.");
    }
    WebhookName name =
        WebhookName.ofPath(request.path(), node.directory().ownAccount())
            .orElseThrow(() ->
                WebhookError.NOT_FOUND.with(
                    "The path of a webhook is /hooks/NAME or /hooks/ACCOUNT/NAME."));
    String token = token(request.header("authorization"));
    return identities
        .whenCurrent(
            () -> directory.known(name).filter(it -> it.accepts(token, node.clock().wallMillis())),
            home)
        .thenApply(found -> found.orElseThrow(() -> unauthorized(name, origin)));
  }

  /** A bearer token, or the password of basic authentication; empty if there is neither. */
  static String token(String authorization) {
    String value = authorization.substring(authorization.indexOf(' ') + 1).strip();
    if (authorization.regionMatches(true, 0, "Bearer ", 0, 7)) {
      return value;
    }
    if (!authorization.regionMatches(true, 0, "Basic ", 0, 6)) {
      return "";
    }
    try {
      String userAndPassword = new String(Base64.getDecoder().decode(value), UTF_8);
      return userAndPassword.substring(userAndPassword.indexOf(':') + 1);
    } catch (IllegalArgumentException notBase64) {
      return "";
    }
  }

  private TernException unauthorized(WebhookName name, Origin origin) {
    TernException refusal =
        WebhookError.UNAUTHORIZED.with(
            "The webhook does not exist, or the token is wrong. Send it as a bearer token, or as"
                + " the password of basic authentication.");
    directory.known(name).ifPresent(traffic::unauthorized);
    identities.refused(name.name(), OPERATION, origin, refusal);
    return refusal;
  }

  private CompletableFuture<List<String>> post(
      WebhookDefinition webhook, WireRequest request, Caller caller) {
    Instant now = Instant.ofEpochMilli(node.clock().wallMillis());
    return CompletableFuture.completedFuture(request)
        .thenCompose(_ -> sendAll(webhook, Posted.of(webhook, request, now), caller))
        .exceptionally(failure -> {
          TernException error = Failures.told(failure);
          if (error.code() == ErrorCode.QUEUE_DOES_NOT_EXIST
              || error.code() == ErrorCode.TOPIC_NOT_FOUND) {
            error = webhook.target().missing();
          }
          if (!isTemporary(error.code())) {
            traffic.rejected(webhook, String.valueOf(error.getMessage()));
          }
          throw error;
        });
  }

  private CompletableFuture<List<String>> sendAll(
      WebhookDefinition webhook, List<Posted> messages, Caller caller) {
    Optional<String> refusal = node.connectors().ofAccount(caller.account());
    if (refusal.isPresent()) {
      throw new TernException(ErrorCode.ACCESS_DENIED, refusal.get());
    }
    if (messages.isEmpty()) {
      traffic.ignored(webhook);
    }
    List<String> ids = new ArrayList<>();
    CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);
    for (Posted message : messages) {
      sent = sent.thenCompose(_ -> send(webhook, message, caller)).thenAccept(ids::add);
    }
    return sent.thenApply(_ -> ids);
  }

  private CompletableFuture<String> send(WebhookDefinition webhook, Posted message, Caller caller) {
    Target target = webhook.target();
    Message request = message.request(target, () -> otherIdentity(target));
    Operation operation =
        switch (target) {
          case Target.Queue _ -> Sending.TO_QUEUE;
          case Target.Topic _ -> Sending.TO_TOPIC;
          case Target.Bus _ -> {
            // PutEvents would succeed without a bus, and drop the event.
            directory.requireTarget(webhook);
            yield Sending.TO_BUS;
          }
        };
    return operations
        .handle(operation, caller, request)
        .handle((result, failure) -> {
          TernException error = failure == null ? null : Failures.told(failure);
          AuditLog.answered(operations.auditedArns(), caller, request, result, "", error);
          if (error != null) {
            throw error;
          }
          String id = idOf(result);
          traffic.sent(webhook);
          return id;
        });
  }

  private static String idOf(Message result) {
    return switch (result) {
      case SendMessageResult queued -> queued.getMessageId();
      case PutEventsResult put when put.getFailedEntryCount() > 0 ->
          throw new TernException(
              ErrorCode.SERVICE_UNAVAILABLE, put.getEntries(0).getErrorMessage());
      case PutEventsResult put -> put.getEntries(0).getEventId();
      default -> ((PublishResult) result).getMessageId();
    };
  }

  /** Equal bodies are duplicates only if the target says so. */
  private String otherIdentity(Target target) {
    Optional<String> byContent =
        target.attributes(node.mirror()).map(all -> all.get("ContentBasedDeduplication"));
    return byContent.filter(Boolean::parseBoolean).isPresent() ? "" : RandomIds.next().toString();
  }

  private static boolean isTemporary(ApiError code) {
    return code.isThrottling() || code.httpStatus() >= 500 || code.httpStatus() == 429;
  }

  @Override
  public WireResponse renderError(TernException error) {
    ApiError code = error.code();
    // SQS throttles with 403 and SNS with 400, which no sender of webhooks would retry.
    int status = code.isThrottling() ? 429 : code.httpStatus();
    WireResponse response =
        json(
            status,
            new JsonObject()
                .with("code", code.shape())
                .with("message", String.valueOf(error.getMessage())));
    return switch (status) {
      case 401 -> response.with(List.of(new Header("WWW-Authenticate", "Basic realm=\"webhook\"")));
      case 405 -> response.with(List.of(new Header("Allow", "POST")));
      case 429, 503 -> response.with(List.of(new Header("Retry-After", "1")));
      default -> response;
    };
  }

  private static WireResponse json(int status, JsonObject body) {
    return new WireResponse(status, "application/json", List.of(), body.toJson().getBytes(UTF_8));
  }
}

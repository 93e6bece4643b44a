package io.tern.node.testmode;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.delivery.CapturedMessages;
import io.tern.node.delivery.RenderedDelivery;
import io.tern.node.edge.ControlCalls;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.service.Service;
import io.tern.node.sqs.Peeking;
import io.tern.protocols.JsonObject;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.TestModeLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** The control calls of a node in test mode. They run one at a time, on a thread of their own. */
public final class TestControl implements ControlCalls {
  private static final String PREFIX = "/_tern/";

  /**
   * What the calls work with.
   *
   * @param definitions creates what the node was started with; it may block
   */
  public record Parts(
      TestClock clock,
      PartitionRouter router,
      CatalogueMirror mirror,
      List<Service> services,
      WireCodec codec,
      Peeking peeking,
      CapturedMessages captured,
      Runnable definitions) {}

  private record Call(String method, BiFunction<Parameters, Caller, JsonObject> answer) {}

  private final Map<String, Call> calls =
      Map.of(
          PREFIX + "reset", new Call("POST", (_, _) -> reset()),
          PREFIX + "clock", new Call("GET", (_, _) -> clock()),
          PREFIX + "clock/advance", new Call("POST", (given, _) -> advance(given.millis("by"))),
          PREFIX + "messages",
              new Call("GET", (given, caller) -> peek(caller, given.required("queue")).json()),
          PREFIX + "sms", new Call("GET", (_, _) -> sms()),
          PREFIX + "emails", new Call("GET", (_, _) -> emails()));

  private final Executor thread =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(TestModeLimits.WAITING_CALLS),
          Thread.ofPlatform().daemon().name("test-control").factory(),
          (_, _) -> {
            throw new TernException(
                ErrorCode.SERVICE_UNAVAILABLE, "Too many control calls are waiting.");
          });

  private final RequestGate gate = new RequestGate();
  private final Parts parts;
  private final Timeline timeline;
  private final Reset reset;
  private final LocalStackPeek localStack;

  public TestControl(Parts parts) {
    this.parts = parts;
    this.timeline = new Timeline(parts.clock(), parts.router(), parts.services());
    this.reset =
        new Reset(gate, parts.router(), parts.mirror(), parts.services(), parts.definitions());
    this.localStack = new LocalStackPeek(parts.codec());
  }

  /** What the requests of clients must pass. */
  public OperationHandlers.Gate gate() {
    return gate;
  }

  @Override
  public boolean claims(String path) {
    return path.startsWith(PREFIX) || LocalStackPeek.claims(path);
  }

  @Override
  public CompletableFuture<WireResponse> answer(WireRequest request, Caller caller) {
    return CompletableFuture.supplyAsync(() -> run(request, caller), thread);
  }

  private WireResponse run(WireRequest request, Caller caller) {
    if (LocalStackPeek.claims(request.path())) {
      return localStack.answer(request, queue -> peek(caller, queue));
    }
    Call call = calls.get(request.path());
    if (call == null) {
      return error(404, "The control calls are " + new TreeSet<>(calls.keySet()) + ".");
    }
    if (!call.method().equals(request.method())) {
      return error(405, "Call " + request.path() + " with " + call.method() + ".")
          .with(List.of(new WireResponse.Header("Allow", call.method())));
    }
    return JsonAnswers.of(200, call.answer().apply(Parameters.of(request), caller));
  }

  @Override
  public WireResponse renderError(WireRequest request, TernException error) {
    if (LocalStackPeek.claims(request.path())) {
      return localStack.renderError(request, error);
    }
    return error(
        error.code() == ErrorCode.QUEUE_DOES_NOT_EXIST ? 404 : error.code().httpStatus(),
        error.detail().isEmpty() ? error.code().text() : error.detail());
  }

  private static WireResponse error(int status, String reason) {
    return JsonAnswers.of(status, new JsonObject().with("error", reason));
  }

  private JsonObject reset() {
    reset.run(deadline());
    return new JsonObject();
  }

  private JsonObject advance(long millis) {
    timeline.advance(millis);
    return clock();
  }

  private JsonObject clock() {
    return new JsonObject()
        .with("now", JsonAnswers.time(parts.clock().wallMillis()))
        .with("offsetMillis", parts.clock().offsetMillis());
  }

  private QueueContents peek(Caller caller, String queue) {
    timeline.awaitDeliveries();
    return QueueContents.read(parts.peeking(), caller, queue, deadline());
  }

  private JsonObject sms() {
    return new JsonObject()
        .with(
            "sms",
            captured(
                RenderedDelivery.TextMessage.class,
                (sms, json) ->
                    json.with("phoneNumber", sms.to())
                        .with("message", sms.text())
                        .with("senderId", sms.senderId())
                        .with("type", sms.type())
                        .with("messageId", sms.messageId())));
  }

  private JsonObject emails() {
    return new JsonObject()
        .with(
            "emails",
            captured(
                RenderedDelivery.Mail.class,
                (mail, json) ->
                    json.with("to", mail.to())
                        .with("fromName", mail.fromName())
                        .with("subject", mail.subject())
                        .with("body", mail.text())));
  }

  private <D> List<JsonObject> captured(
      Class<D> kind, BiFunction<D, JsonObject, JsonObject> fields) {
    timeline.awaitDeliveries();
    List<JsonObject> found = new ArrayList<>();
    for (CapturedMessages.Captured each : parts.captured().all()) {
      if (kind.isInstance(each.delivery())) {
        found.add(
            fields
                .apply(kind.cast(each.delivery()), new JsonObject())
                .with("sentAt", JsonAnswers.time(each.wallMillis())));
      }
    }
    return found;
  }

  private Deadline deadline() {
    return Deadline.in(TestModeLimits.CALL_MILLIS, parts.clock());
  }
}

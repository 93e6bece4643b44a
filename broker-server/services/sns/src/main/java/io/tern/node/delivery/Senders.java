package io.tern.node.delivery;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.CallSlots;
import io.tern.node.outbound.Destination;
import io.tern.node.outbound.Egress;
import io.tern.node.outbound.EgressRules;
import io.tern.node.outbound.FunctionSender;
import io.tern.node.outbound.Outcome;
import io.tern.node.outbound.TrustedCertificates;
import io.tern.node.outbound.WebAddress;
import io.tern.node.outbound.WebExchange;
import io.tern.node.outbound.WebExchange.Answer;
import io.tern.node.outbound.WebExchange.Answered;
import io.tern.state.limits.DeliveryLimits;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.function.IntFunction;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Every way out of the node: one sender for each kind of delivery, as the operator configured them.
 * Made once by the node, used by the delivery leader task and for confirmations.
 */
public final class Senders implements Sender, AutoCloseable {
  private static final int UNAUTHORIZED = 401;
  private static final Set<String> OF_TEXT_MESSAGES =
      Set.of("to", "text", "senderId", "originationNumber", "type", "messageId");
  private static final Set<String> OF_PUSH =
      values(new RenderedDelivery.PushMessage("", "", "", "", "", 0, "", PushOptions.NONE))
          .keySet();

  private final CallSlots mailTurns = new CallSlots(DeliveryLimits.EGRESS_EXCHANGES);
  private final Egress egress;

  /** For calls that have a slot, which is their only limit. */
  private final Egress sharedHosts;

  private final @Nullable FunctionSender functions;
  private final @Nullable MailSender mail;
  private final @Nullable GatewaySender textMessages;
  private final @Nullable GatewaySender push;

  /**
   * Builds them.
   *
   * @throws IOException if the file of certificates cannot be read
   * @throws IllegalArgumentException if the configuration makes no sense
   */
  public Senders(
      DeliveryConfig config, Vertx vertx, WallClock clock, ScheduledExecutorService timer)
      throws IOException {
    this(config, vertx, clock, timer, Egress::machineNames, DeliveryLimits.EGRESS_MILLIS);
  }

  /**
   * For tests: with names and a limit of their own.
   *
   * @param limitMillis of one exchange with the world
   */
  Senders(
      DeliveryConfig config,
      Vertx vertx,
      WallClock clock,
      ScheduledExecutorService timer,
      Egress.Names names,
      long limitMillis)
      throws IOException {
    Path file = config.authorities();
    TrustManagerFactory trusted = file == null ? null : TrustedCertificates.with(file);
    ThreadFactory threads = Thread.ofPlatform().daemon().name("delivery-", 0).factory();
    IntFunction<Egress> open =
        connectionsPerHost ->
            new Egress(
                vertx,
                new EgressRules(config.allowed(), config.proxy()),
                trusted,
                names,
                connectionsPerHost,
                limitMillis);
    this.egress = open.apply(DeliveryLimits.EGRESS_CONNECTIONS_PER_HOST);
    this.sharedHosts = open.apply(DeliveryLimits.EGRESS_EXCHANGES);
    this.functions =
        config.functions() == null
            ? null
            : new FunctionSender(sharedHosts, config.functions(), clock);
    this.mail =
        config.mail() == null
            ? null
            : new MailSender(
                config.mail(),
                config.ceilings().mailConnections(),
                TrustedCertificates.context(trusted == null ? null : trusted.getTrustManagers()),
                clock,
                timer,
                threads,
                limitMillis);
    this.textMessages =
        config.textMessages() == null
            ? null
            : new GatewaySender(sharedHosts, config.textMessages(), OF_TEXT_MESSAGES);
    this.push =
        config.push() == null ? null : new GatewaySender(sharedHosts, config.push(), OF_PUSH);
  }

  /** For a caller that holds a slot of the destination. */
  CompletableFuture<Outcome> sendWithSlot(RenderedDelivery delivery) {
    if (delivery instanceof RenderedDelivery.Mail letter && mail != null) {
      return mail.send(letter);
    }
    return delivery instanceof RenderedDelivery.WebPost post
        ? post(sharedHosts, post)
        : send(delivery);
  }

  @Override
  public CompletableFuture<Outcome> send(RenderedDelivery delivery) {
    return switch (delivery) {
      case RenderedDelivery.WebPost post -> post(egress, post);
      case RenderedDelivery.FunctionCall call ->
          functions == null
              ? missing("URL for functions", "--lambda-url")
              : functions.send(call.function(), call.event(), call.traceHeader());
      case RenderedDelivery.Mail letter ->
          mail == null ? missing("mail server", "--smtp-host") : sendInTurn(mail, letter);
      case RenderedDelivery.TextMessage text ->
          textMessages == null
              ? missing("gateway for text messages", "--sms-url")
              : textMessages.send(values(text));
      case RenderedDelivery.PushMessage message ->
          push == null
              ? missing(
                  "gateway or provider for push notifications", "--push-url or --push-providers")
              : push.send(values(message));
      case RenderedDelivery.StreamRecord line ->
          CompletableFuture.completedFuture(
              new Outcome.Blocked(0, "the delivery stream " + line.stream() + " does not exist"));
    };
  }

  /** Requests to the world that have no answer yet. */
  public int underWay() {
    return egress.underWay() + sharedHosts.underWay();
  }

  @Override
  public void close() {
    if (mail != null) {
      mail.close();
    }
    egress.close();
    sharedHosts.close();
  }

  /** Confirmation requests have no window, so they keep to what every mail server allows. */
  private CompletableFuture<Outcome> sendInTurn(MailSender sender, RenderedDelivery.Mail letter) {
    Destination server = Destination.fixed(sender, DeliveryLimits.USUAL_MAIL_CONNECTIONS);
    return mailTurns
        .acquire(server, 1)
        .thenComposeAsync(_ -> sender.send(letter), Thread::startVirtualThread)
        .whenComplete((_, _) -> mailTurns.release(server, 1));
  }

  private static CompletableFuture<Outcome> post(Egress egress, RenderedDelivery.WebPost post) {
    Optional<WebAddress> address = WebAddress.parse(post.url());
    if (address.isEmpty()) {
      return CompletableFuture.completedFuture(
          new Outcome.Refused(0, "the endpoint is not a valid HTTP or HTTPS URL"));
    }
    Map<String, String> headers = new LinkedHashMap<>(post.headers());
    String basic = address.get().basicAuthorization();
    if (!basic.isEmpty()) {
      headers.put("Authorization", basic);
    }
    WebExchange.Request request =
        new WebExchange.Request("POST", address.get(), headers, post.body(), false);
    return egress
        .exchange(request)
        .thenCompose(answer -> identified(egress, request, answer))
        .thenApply(WebExchange::outcome);
  }

  /** Whoever wants no Basic but a digest of the password gets one, once. */
  private static CompletableFuture<Answer> identified(
      Egress egress, WebExchange.Request request, Answer answer) {
    String digest =
        answer instanceof Answered answered
                && answered.status() == UNAUTHORIZED
                && !request.address().userInfo().isEmpty()
            ? DigestChallenge.of(answered.headers().getOrDefault("www-authenticate", List.of()))
                .map(challenge ->
                    challenge.authorization(
                        request.method(), request.address(), UUID.randomUUID().toString()))
                .orElse("")
            : "";
    if (digest.isEmpty()) {
      return CompletableFuture.completedFuture(answer);
    }
    Map<String, String> headers = new LinkedHashMap<>(request.headers());
    headers.put("Authorization", digest);
    return egress.exchange(
        new WebExchange.Request(
            request.method(), request.address(), headers, request.body(), request.isTrusted()));
  }

  private static Map<String, String> values(RenderedDelivery.TextMessage text) {
    return Map.of(
        "to", text.to(),
        "text", text.text(),
        "senderId", text.senderId(),
        "originationNumber", text.originationNumber(),
        "type", text.type(),
        "messageId", text.messageId());
  }

  private static Map<String, String> values(RenderedDelivery.PushMessage message) {
    PushOptions options = message.options();
    return Map.ofEntries(
        Map.entry("endpointArn", message.endpoint()),
        Map.entry("platform", message.platform()),
        Map.entry("application", message.application()),
        Map.entry("token", message.token()),
        Map.entry("payload", message.payload()),
        Map.entry("ttlSeconds", Long.toString(message.ttlSeconds())),
        Map.entry("messageId", message.messageId()),
        Map.entry("pushType", options.pushType()),
        Map.entry("priority", options.priority()),
        Map.entry("collapseId", options.collapseId()),
        Map.entry("topic", options.topicOr("")),
        Map.entry("bundleId", options.bundleId()));
  }

  private static CompletableFuture<Outcome> missing(String what, String option) {
    return CompletableFuture.completedFuture(
        new Outcome.Blocked(0, "no " + what + " is configured (" + option + ")", option));
  }
}

package io.tern.node.delivery;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.RestorePause;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.WallClock;
import io.tern.node.delivery.RenderedDelivery.PushMessage;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.outbound.CallSlots;
import io.tern.node.outbound.Destination;
import io.tern.node.outbound.Outcome;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.queues.QueueLeaderTask;
import io.tern.node.queues.QueueRoutes;
import io.tern.node.queues.Recorder;
import io.tern.node.topics.DropLog;
import io.tern.node.topics.Notifications;
import io.tern.node.topics.TopicMatcher;
import io.tern.proto.content.TopicMessage;
import io.tern.proto.peer.HomeAnswer;
import io.tern.proto.peer.HomeQuestion;
import io.tern.protocols.TernException;
import io.tern.state.Command.CatalogueCommand;
import io.tern.state.Reply;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.limits.DeliveryLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.PushLimits;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * All of a node that delivers to the world: the senders, the leader tasks of its terms, the
 * questions to owners of endpoints. The node makes it once and closes it when the terms are over.
 */
public final class Deliveries implements LeaderComponent, AutoCloseable {
  /** How topics and their deliveries stand, from what the leader has in memory. */
  public static final LeaderCall<HomeQuestion, HomeAnswer> READINGS =
      LeaderCall.of(
          "delivery.readings",
          Codec.of(HomeQuestion.parser()),
          Codec.of(HomeAnswer.parser()),
          (term, question, _) -> term.leaderTask(DeliveryTask.class).read(question));

  private static final int THREADS = 2;
  private static final double NO_JITTER = 0.5;

  private final Senders senders;
  private final @Nullable PushProviders providers;
  private final ApplicationEvents events;
  private final ExecutorService work = pool();
  private final DeliveryPorts ports;
  private final Confirmations confirmations;
  private final CapturedMessages captured;

  /**
   * Builds the senders; nothing is delivered before a term begins.
   *
   * @param isTest whether SMS and emails are captured instead of sent, and retries have no jitter
   * @param catalogue takes changes of what it defines
   * @throws IOException if the file of certificates cannot be read
   * @throws IllegalArgumentException if the configuration makes no sense
   */
  public Deliveries(
      DeliveryConfig config,
      DeliveryStreamWriter deliveryStreams,
      boolean isTest,
      Vertx vertx,
      WallClock clock,
      ScheduledExecutorService timer,
      CatalogueMirror mirror,
      QueueRoutes routes,
      Notifications notifications,
      TopicMatcher matcher,
      Recorder recorder,
      NodeMetrics metrics,
      Function<CatalogueCommand, CompletableFuture<Reply>> catalogue,
      ApplicationEvents.Publisher publisher)
      throws IOException {
    this.senders = new Senders(config, vertx, clock.real(), timer);
    this.providers = PushProviders.ifEnabled(config, vertx, mirror, clock.real(), timer);
    DropLog drops = new DropLog(notifications, clock);
    this.events = new ApplicationEvents(mirror, publisher, metrics.deliveries(), drops, clock);
    this.captured = new CapturedMessages(clock);
    UnaryOperator<Sender> routed =
        outside -> deliveryStreams.before(isTest ? captured.before(outside) : outside);
    DoubleSupplier chance = isTest ? () -> NO_JITTER : Deliveries::chance;
    DeadDevices devices = new DeadDevices(mirror.recipients(), catalogue);
    this.ports =
        new DeliveryPorts(
            mirror,
            routes,
            notifications,
            routed.apply(withSlot()),
            DeliveryLimits.DELIVERIES_WAITING,
            metrics.deliveries(),
            matcher,
            metrics.tracing(),
            recorder,
            clock,
            timer,
            work,
            chance,
            drops,
            new FinalFailures(events, catalogue),
            DeliveryPorts.Permits.of(config, devices, metrics.deliveries(), clock, timer));
    this.confirmations =
        new Confirmations(
            notifications,
            routed.apply(senders),
            clock,
            timer,
            work,
            chance,
            mirror.resources()::isPaused);
    metrics.gauge(MeterName.REQUESTS_TO_ENDPOINTS, this::underWay);
  }

  private Sender withSlot() {
    return providers == null ? senders::sendWithSlot : providers.before(senders::sendWithSlot);
  }

  private int underWay() {
    return senders.underWay() + (providers == null ? 0 : providers.underWay());
  }

  /** What waits here is at most a step of each lane and of each delivery under way. */
  private static ExecutorService pool() {
    return new ThreadPoolExecutor(
        THREADS,
        THREADS,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(DeliveryLimits.DELIVERY_STEPS),
        Thread.ofPlatform().daemon().name("delivery-work-", 0).factory());
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().isCatalogue()) {
      term.add(new EventRelay(term, events));
    } else {
      DeliveryTask leaderTask = new DeliveryTask(term.partition(), new TermQueues(term), ports);
      QueueLeaderTask.of(term).listen(leaderTask);
      term.add(leaderTask);
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(READINGS);
  }

  /**
   * Sends one push from this node now, even if its application is paused or the device disabled. It
   * is not retried, and its outcome changes nothing.
   */
  public CompletableFuture<Outcome> testPush(ResourceDefinition device, TopicMessage message) {
    if (ports.mirror().resources().isPaused()) {
      throw new TernException(ErrorCode.INVALID_PARAMETER_VALUE, RestorePause.REASON);
    }
    PushMessage push = PhoneAndPush.push(ports.mirror().resources(), device, message, 0);
    Destination application =
        Destination.fixed(
            Objects.requireNonNull(device.key().application()), PushLimits.TEST_PUSHES);
    CallSlots slots = ports.permits().calls();
    return slots
        .acquire(application, 1)
        .completeOnTimeout(0, 1, TimeUnit.SECONDS)
        .thenCompose(granted ->
            granted == 0
                ? CompletableFuture.failedFuture(new TernException(ErrorCode.THROTTLED))
                : CompletableFuture.completedFuture(push)
                    .thenCompose(ports.sender()::send)
                    .whenComplete((_, _) -> slots.release(application, 1)));
  }

  public Confirmations confirmations() {
    return confirmations;
  }

  /** Empty unless the node is in test mode. */
  public CapturedMessages captured() {
    return captured;
  }

  /** For a reset, once the subscriptions are gone. It blocks. */
  public void reset() {
    confirmations.reset();
    // When all threads meet here, none is still rendering a message that would be captured later.
    Phaser meeting = new Phaser(THREADS + 1);
    for (int thread = 0; thread < THREADS; thread++) {
      work.execute(meeting::arriveAndAwaitAdvance);
    }
    meeting.arriveAndAwaitAdvance();
    captured.clear();
    ports.permits().calls().forget();
    ports.permits().streamRecords().forget();
    ports.permits().providers().forget();
  }

  @Override
  public void close() {
    if (providers != null) {
      providers.close();
    }
    senders.close();
    work.shutdownNow();
  }

  private static double chance() {
    return ThreadLocalRandom.current().nextDouble();
  }
}

package io.tern.chaos.workload;

import io.tern.chaos.DeviceTopic;
import io.tern.chaos.PushGateway;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import io.tern.state.limits.BroadcastLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Broadcasts to hundreds of devices while others subscribe and unsubscribe. The gateway is slow, so
 * that faults hit broadcasts in progress, and it fails some deliveries once.
 */
final class WideTopicWorkload implements LoadedWorkload {
  /** Nodes are told of the gateway before the workload exists. */
  static final int PORT = 9_340;

  /** Enough for three steps of a broadcast. */
  private static final int DEVICES = 540;

  /** Only one of so many first devices may leave, since the checker owes those nothing. */
  private static final int LEAVES_ONE_IN = 5;

  private static final int FAILS_ONE_IN = 100;
  private static final long ANSWER_MILLIS = 250;
  private static final int RESTS_AFTER_PUBLISH = 50;
  private static final int RESTS_AFTER_CHANGE = 4;

  private final WorkloadContext context;
  private final Load load;
  private final ConnectorLoad connectors;
  private final PushGateway gateway;
  private final String name;

  /** The ARNs of the subscriptions that certainly exist, by device. */
  private final Map<Integer, String> subscriptions = new ConcurrentHashMap<>();

  /** For each acknowledged message, the devices that were subscribed before it. */
  private final Map<Integer, List<Integer>> expected = new ConcurrentHashMap<>();

  private final Map<Integer, Collection<Integer>> accepted = new ConcurrentHashMap<>();
  private final Set<List<Integer>> failedOnce = ConcurrentHashMap.newKeySet();
  private final List<Integer> mayLeave = new ArrayList<>();
  private int nextDevice = DEVICES;
  private int nextMessage;
  private volatile boolean isHealed;

  WideTopicWorkload(WorkloadContext context) {
    this.context = context;
    this.load = new Load("wide-topic", context);
    this.connectors = new ConnectorLoad(load, context);
    this.name = load.name("all");
    this.gateway = new PushGateway(connectors.ownAddress().getHostAddress(), PORT, this::accepts);
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    DeviceTopic topic =
        new DeviceTopic(() -> context.clients().tern(context.grpcTargets().values()), name);
    // Concurrent calls would all find a small topic, which needs no list.
    topic.subscribe(topic.createEndpoints(0, BroadcastLimits.SMALL_TOPIC));
    List<String> arns = topic.subscribe(topic.createEndpoints(0, DEVICES));
    for (int device = 0; device < DEVICES; device++) {
      subscriptions.put(device, arns.get(device));
      connectors.record(new Call.Subscribe(name, device));
      if (device % LEAVES_ONE_IN == 0) {
        mayLeave.add(device);
      }
    }
    load.client(
        "publish", client -> rest(client, publish(client, topic) ? RESTS_AFTER_PUBLISH : 1));
    load.client(
        "change",
        client -> {
          if (subscribe(client, topic)) {
            unsubscribe(client);
          }
          rest(client, RESTS_AFTER_CHANGE);
        });
  }

  private static void rest(Client client, int times) {
    for (int i = 0; i < times && !client.stopped(); i++) {
      client.rest();
    }
  }

  /** Returns false if the call certainly had no effect. */
  private boolean publish(Client client, DeviceTopic topic) {
    int message = nextMessage++;
    String text = PushGateway.text(message);
    List<Integer> devices = new ArrayList<>();
    Operation publish =
        client
            .calls()
            .one(
                new Call.Publish(name, text, Map.of(), null, null),
                node -> {
                  devices.addAll(subscriptions.keySet());
                  String id =
                      node.sns().publish(r -> r.topicArn(topic.arn()).message(text)).messageId();
                  return new Answer.Stored(id, null, null);
                });
    if (publish.isOk()) {
      expected.put(message, devices);
    }
    return publish.mayHaveHappened();
  }

  /** After a failure, the next call is for the same device. */
  private boolean subscribe(Client client, DeviceTopic topic) {
    int device = nextDevice;
    Operation subscribe =
        client
            .calls()
            .one(
                new Call.Subscribe(name, device),
                node -> {
                  String endpoint =
                      node.sns()
                          .createPlatformEndpoint(r ->
                              r.platformApplicationArn(topic.application())
                                  .token(PushGateway.token(device)))
                          .endpointArn();
                  String arn =
                      node.sns()
                          .subscribe(r ->
                              r.topicArn(topic.arn()).protocol("application").endpoint(endpoint))
                          .subscriptionArn();
                  subscriptions.put(device, arn);
                  return new Answer.Nothing();
                });
    if (subscribe.isOk()) {
      mayLeave.add(nextDevice++);
    }
    return subscribe.isOk();
  }

  private void unsubscribe(Client client) {
    int device = mayLeave.remove(/* index */ client.random().nextInt(mayLeave.size()));
    Operation unsubscribe =
        client
            .calls()
            .one(
                new Call.Unsubscribe(name, device),
                node -> {
                  node.sns().unsubscribe(r -> r.subscriptionArn(subscriptions.get(device)));
                  return new Answer.Nothing();
                });
    if (unsubscribe.mayHaveHappened()) {
      subscriptions.remove(device);
    }
  }

  private CompletableFuture<Boolean> accepts(int message, int device) {
    boolean fails =
        !isHealed
            && (message + device) % FAILS_ONE_IN == 0
            && failedOnce.add(List.of(message, device));
    if (!fails) {
      accepted.computeIfAbsent(message, _ -> new ConcurrentLinkedQueue<>()).add(device);
    }
    return new CompletableFuture<Boolean>()
        .completeOnTimeout(!fails, isHealed ? 0 : ANSWER_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void stop() {
    isHealed = true;
    load.stop();
  }

  @Override
  public void drain() {
    try (gateway) {
      connectors.repeat(() -> {
        expected.entrySet().removeIf(each -> hasReached(each.getKey(), each.getValue()));
        return expected.isEmpty();
      });
      accepted.forEach((message, devices) ->
          connectors.record(
              new Call.Pushed(name, PushGateway.text(message), List.copyOf(devices))));
    } finally {
      load.close();
    }
  }

  private boolean hasReached(int message, List<Integer> devices) {
    Set<Integer> reached = new HashSet<>(accepted.getOrDefault(message, List.of()));
    return devices.stream().filter(subscriptions::containsKey).allMatch(reached::contains);
  }
}

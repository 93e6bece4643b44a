package io.tern.links;

import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.url;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.Concurrently;
import io.tern.recording.MailRelay;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every kind of sender, on a node with small limits, against targets that are slow, fail or hang.
 * No message fails more often than its sender may retry, unless Tern's own gateway or credentials
 * are at fault, so all must arrive. {@code -Dtern.property.seed} chooses the numbers of senders and
 * messages, the delays, the failures, the stale tokens, the status and length of a quiet outage,
 * and the missing options.
 */
@Tag("system")
class ShortageTest {
  private static final long SEED = Long.getLong("tern.property.seed", 1);

  /** The kinds whose destination a period with that status cuts off. For others it is final. */
  private static final Map<Integer, String> WAITING_KINDS =
      Map.of(
          401, "alarm|broadcast|function|link|mapping|push|rule|schedule|sms|stream",
          403, "broadcast|push|sms",
          404, "alarm|broadcast|function|link|mapping|push|rule|schedule|sms|stream");

  /** The kinds that cannot send without that option. */
  private static final Map<String, String> KINDS_OF_OPTION =
      Map.of(
          "--lambda-url", "alarm|function|mapping|rule|schedule|stream",
          "--push-url", "broadcast|push",
          "--sms-url", "sms",
          "--smtp-host", "mail");

  private final Random random = new Random(SEED);
  private final DownstreamServer targets = new DownstreamServer();
  private final MailRelay relay = new MailRelay(5);
  private final CompletableFuture<Integer> hanging = new CompletableFuture<>();
  private final List<Runnable> sends = new ArrayList<>();
  private final List<String> expected = new ArrayList<>();
  private final List<String> stale = new ArrayList<>();
  private volatile int outage;
  private volatile boolean isThrottling;
  private volatile boolean isErratic = true;

  ShortageTest() throws IOException {
    targets.decideWith(this::status);
  }

  @AfterEach
  void stop() {
    hanging.complete(200);
    targets.close();
    relay.close();
  }

  @Test
  void nothingIsDiscardedWhileRetriesRemain() {
    try (EverySender node =
        new EverySender(ClusterSpec.ofNodes("shortage", 1).tinyLimits(), targets, relay)) {
      prepare(node, 2, 2);
      List<String> flooded = flood(node);
      Concurrently.forEach(sends, Runnable::run);
      assertAllArrive(node);

      isThrottling = false;
      expected.addAll(flooded);
      assertAllArrive(node);
    }
  }

  @Tag("connectors")
  @ParameterizedTest
  @ValueSource(ints = {401, 404})
  void anOutageOfTheSendersOwnAndHangingNeighboursCostNothing(int status) {
    ClusterSpec spec = ClusterSpec.ofNodes("shortage", 1).limitsDividedBy(8);
    try (EverySender node = new EverySender(spec, targets, relay)) {
      prepare(node, 1, 10);
      // The SMS gateway and the relay are one destination each, and have no neighbours.
      node.kinds()
          .forEach((kind, create) -> {
            if (!Set.of("sms", "mail").contains(kind)) {
              Consumer<String> neighbour = create.apply("hangs-" + kind);
              IntStream.range(0, 3).forEach(i -> neighbour.accept("<<hangs-" + kind + i + ">>"));
            }
          });
      outage = status;
      relay.replyWith(line -> line.startsWith("MAIL") ? "550 5.4.5 over quota" : "250 ok");
      Concurrently.forEach(sends, Runnable::run);
      awaitRefusals();
      for (String destination : List.of("sms", "email", "push0", "broadcast", "gone")) {
        awaitFailing(node, destination + '"');
      }
      outage = 0;
      relay.replyWith(_ -> "250 ok");
      assertAllArrive(node);
    }
  }

  /** Only test mode has a clock to move, and it sends no texts and no mail. */
  @Tag("connectors")
  @Test
  void aQuietSystemLosesNothingInAnOutage() {
    int status = List.of(403, 404, 401).get(Math.floorMod(SEED, 3));
    isErratic = false;
    ClusterSpec spec = ClusterSpec.ofNodes("shortage", 1).withFlags("--test-mode");
    try (EverySender node = new EverySender(spec, targets, relay)) {
      Map<String, Consumer<String>> senders = new TreeMap<>();
      node.kinds()
          .forEach((kind, create) -> {
            if (!Set.of("sms", "mail").contains(kind)) {
              senders.put(kind, create.apply(kind));
            }
          });
      // A mapping holds a message for one timeout. After that, the queue's redrive policy applies.
      node.site
          .sqs()
          .setQueueAttributes(
              r -> r.queueUrl(url("mapping")).attributesWithStrings(Map.of("RedrivePolicy", "")));
      prepareBroadcasts(node);
      int healthyMinutes = random.nextInt(3);
      int minutes = healthyMinutes + random.nextInt(3, 7);
      for (int minute = 0; minute < minutes; minute++) {
        if (minute == healthyMinutes) {
          awaitArrival(expected.stream().filter(name -> !name.startsWith("broadcast")).toList());
          outage = status;
          sends.forEach(Runnable::run);
        }
        String suffix = "-" + minute;
        senders.forEach((kind, sender) -> sender.accept("<<" + draw(kind + suffix) + ">>"));
        node.advanceAMinute();
      }
      awaitArrival(expectedBut(WAITING_KINDS.getOrDefault(status, "")));
      outage = 0;
      assertAllArrive(node, node::advanceAMinute);
    }
  }

  /** Seed 1 leaves out all options, and the next 14 seeds leave out each other combination. */
  @Test
  void deliveriesWaitForAMissingSenderAndTheOthersAreServed() {
    isErratic = false;
    List<String> options = KINDS_OF_OPTION.keySet().stream().sorted().toList();
    int present = Math.floorMod(SEED - 1, 15);
    List<String> missing =
        options.stream().filter(option -> (present & (1 << options.indexOf(option))) == 0).toList();
    try (EverySender node = new EverySender(ClusterSpec.ofNodes("shortage", 1), targets, relay)) {
      // A mailbox can confirm its subscription only while there is a mail server.
      prepare(node, 1, 2);
      node.restartWithout(missing);
      Concurrently.forEach(sends, Runnable::run);
      awaitArrival(expectedBut(missing.stream().map(KINDS_OF_OPTION::get).collect(joining("|"))));
      missing.forEach(option -> awaitFailing(node, "cause=\"no " + option));
      if (missing.contains("--lambda-url")) {
        for (String command : List.of("bus describe-rule rule0", "mapping list")) {
          await(command)
              .atMost(WITHIN)
              .untilAsserted(() ->
                  assertThat(node.site.tern(command + " --output json").out())
                      .contains("--lambda-url"));
        }
      }
      node.restartWithout(List.of());
      assertAllArrive(node);
    }
  }

  /** Sends messages to a device, a phone and a mailbox that take none for now. */
  private List<String> flood(EverySender node) {
    Map<String, Consumer<String>> recipients = node.recipients("flooded");
    isThrottling = true;
    relay.replyWith(
        line -> isThrottling && line.contains("flooded@") ? "450 4.2.1 too fast" : "250 ok");
    List<String> all = new ArrayList<>();
    recipients.forEach((kind, sender) -> {
      List<String> names = names("flooded-" + kind, random.nextInt(8, 16));
      marked(names).forEach(sender);
      all.addAll(names);
    });
    return all;
  }

  private void prepare(EverySender node, int leastSenders, int leastMessages) {
    node.kinds()
        .forEach((kind, create) -> {
          for (int i = random.nextInt(leastSenders, 2 * leastSenders) - 1; i >= 0; i--) {
            Consumer<String> sender = create.apply(kind + i);
            for (String name : names(kind + i, leastMessages + random.nextInt(4))) {
              String drawn = draw(name);
              sends.add(() -> sender.accept("<<" + drawn + ">>"));
            }
          }
        });
    prepareBroadcasts(node);
  }

  private void prepareBroadcasts(EverySender node) {
    List<String> devices = names("broadcast", 40).stream().map(this::draw).toList();
    List<String> gone = names("broadcast-gone", 20);
    stale.addAll(gone);
    sends.add(node.broadcast("broadcast", marked(devices)));
    sends.add(node.broadcast("gone", marked(gone)));
  }

  /** Notes a message as expected, or makes it a token that gets 410 ("dead") or 404 ("stale"). */
  private String draw(String name) {
    String drawn = name;
    if (name.matches("(broadcast|push).*") && random.nextInt(5) == 0) {
      drawn += "-dead";
    } else if (name.startsWith("broadcast") && random.nextInt(10) == 0) {
      drawn += "-stale";
    }
    (drawn.equals(name) ? expected : stale).add(drawn);
    return drawn;
  }

  private List<String> expectedBut(String kinds) {
    return expected.stream().filter(name -> !name.matches("(" + kinds + ")[-\\d].*")).toList();
  }

  private void awaitRefusals() {
    for (String kind : WAITING_KINDS.getOrDefault(outage, "").split("\\|", -1)) {
      await(kind)
          .atMost(WITHIN)
          .until(() -> targets.refused.stream().anyMatch(name -> name.startsWith(kind)));
    }
  }

  private static void awaitFailing(EverySender node, String label) {
    await(label)
        .atMost(WITHIN)
        .until(() ->
            node.site
                .cluster
                .node(0)
                .metrics()
                .lines()
                .anyMatch(
                    line -> line.startsWith("sns_destination_failing") && line.contains(label)));
  }

  private void awaitArrival(List<String> names) {
    await("seed " + SEED).atMost(WITHIN).untilAsserted(() -> assertArrived(names));
  }

  private void assertArrived(List<String> names) {
    String mails = String.join("", relay.mails());
    assertThat(names)
        .filteredOn(
            name -> !targets.delivered.contains(name) && !mails.contains("<<" + name + ">>"))
        .isEmpty();
  }

  private void assertAllArrive(EverySender node) {
    assertAllArrive(node, () -> {});
  }

  private void assertAllArrive(EverySender node, Runnable beforeEachLook) {
    await("seed " + SEED)
        .atMost(WITHIN)
        .untilAsserted(() -> {
          beforeEachLook.run();
          assertArrived(expected);
          // A 404 is believed only beside accepted calls.
          node.pushTo("broadcast");
          assertThat(node.disabledTokens()).containsExactlyInAnyOrderElementsOf(marked(stale));
        });
    assertThat(targets.refused).isNotEmpty();
    assertThat(node.aws.take("letters")).allMatch(letter -> letter.toString().contains("hangs"));
    // A mapping's label is its UUID, so only the dead letters tell whose records have failed.
    assertThat(node.site.cluster.node(0).metrics().lines())
        .filteredOn(line -> !line.contains("hangs"))
        .filteredOn(line -> !line.matches("tern_connector_failed.*kind=\"mapping\".*"))
        .noneMatch(
            line -> line.matches("tern_connector_(discarded|failed)_records_total.*} [1-9].*"));
  }

  /** If erratic, one call in 30 takes ten times as long, and one message in three fails once. */
  private int status(List<String> names) {
    String name = names.isEmpty() ? "" : names.getFirst();
    int period = outage;
    if (name.startsWith("hangs")) {
      return hanging.join();
    }
    if (name.startsWith("flooded")) {
      return isThrottling ? 429 : 200;
    }
    // A provider may call a token dead before it looks at the credentials or the project.
    if (name.endsWith("-dead")) {
      return 410;
    }
    if (period != 0 && name.matches("(" + WAITING_KINDS.get(period) + ").*")) {
      return period;
    }
    SplittableRandom draws = new SplittableRandom(SEED * 31 + names.hashCode());
    int millis = draws.nextInt(200) * (draws.nextInt(30) == 0 ? 10 : 1);
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(isErratic ? millis : 0));
    if (name.contains("-gone") || name.endsWith("-stale")) {
      return name.contains("-gone") ? 410 : 404;
    }
    boolean hasFailed = !Collections.disjoint(names, targets.refused);
    return !isErratic || name.isEmpty() || hasFailed || draws.nextInt(3) > 0 ? 200 : 503;
  }

  private static List<String> names(String sender, int count) {
    return IntStream.range(0, count).mapToObj(i -> sender + "-" + i).toList();
  }

  private static List<String> marked(List<String> names) {
    return names.stream().map(name -> "<<" + name + ">>").toList();
  }
}

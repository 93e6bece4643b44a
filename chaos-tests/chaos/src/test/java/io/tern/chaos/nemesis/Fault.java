package io.tern.chaos.nemesis;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.container.ContainerNode;
import java.time.Duration;
import java.util.List;

/**
 * A fault that was injected.
 *
 * @param target the nodes that it hit, as text
 * @param detail one line for the reader of a report
 * @param impact which nodes need not serve while it lasts
 * @param cure takes it back, and starts again what ended; the nodes may need a while afterwards
 */
public record Fault(String target, String detail, Impact impact, Runnable cure) {
  static Fault at(ContainerNode node, String detail, Runnable cure) {
    return at(List.of(node), detail, cure);
  }

  static Fault at(List<ContainerNode> nodes, String detail, Runnable cure) {
    List<String> names = nodes.stream().map(ContainerNode::nodeId).toList();
    return new Fault(String.join(",", names), detail, new Impact(names), cure);
  }

  /** For a fault that does not make all of its targets unhealthy. */
  Fault with(Impact actual) {
    return new Fault(target, detail, actual, cure);
  }

  public void heal() {
    cure.run();
  }

  /** Time is what a fault needs; there is no condition to wait for. */
  public static void hold(int millis) {
    if (millis > 0) {
      await("a fault lasts")
          .atMost(Duration.ofMillis(millis + 10_000L))
          .pollDelay(Duration.ofMillis(millis))
          .until(() -> true);
    }
  }
}

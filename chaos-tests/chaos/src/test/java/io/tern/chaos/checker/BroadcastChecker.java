package io.tern.chaos.checker;

import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * An acknowledged publish reaches each device that had subscribed before it and never left. It
 * reaches no device that subscribed after it or had left before it. The devices of a history share
 * one topic.
 */
public final class BroadcastChecker implements Checker {
  @Override
  public String name() {
    return "broadcasts";
  }

  @Override
  public Verdict check(History history) {
    Map<Integer, Device> devices = new TreeMap<>();
    Set<String> topics = new HashSet<>();
    Map<String, List<Integer>> pushed = new TreeMap<>();
    List<Operation> possible =
        history.operations().stream().filter(Operation::mayHaveHappened).toList();
    for (Operation operation : possible) {
      if (operation.call() instanceof Call.Subscribe(String topic, int device)) {
        topics.add(topic);
        devices.computeIfAbsent(device, _ -> new Device()).subscribed(operation);
      } else if (operation.call() instanceof Call.Unsubscribe(_, int device)) {
        devices.computeIfAbsent(device, _ -> new Device()).unsubscribed(operation);
      } else if (operation.call() instanceof Call.Pushed push) {
        pushed.put(push.body(), push.devices());
        push.devices().forEach(device -> devices.computeIfAbsent(device, _ -> new Device()));
      }
    }
    Findings findings = new Findings();
    long duplicates = 0;
    for (Operation operation : possible) {
      if (operation.call() instanceof Call.Publish publish && topics.contains(publish.target())) {
        List<Integer> deliveries =
            Objects.requireNonNullElse(pushed.remove(publish.body()), List.of());
        Set<Integer> reached = new HashSet<>(deliveries);
        judge(operation, reached, devices, findings);
        duplicates += deliveries.size() - reached.size();
        findings.figure("duplicates", duplicates);
      }
    }
    pushed.keySet().forEach(body -> findings.violation(body + " was delivered but not published"));
    return findings.verdict(this);
  }

  private static void judge(
      Operation publish, Set<Integer> reached, Map<Integer, Device> devices, Findings findings) {
    findings.checked(devices.size());
    devices.forEach((number, device) ->
        device
            .violation(publish, reached.contains(number))
            .ifPresent(what ->
                findings.violation(
                    "device %d %s the message of operation %d"
                        .formatted(number, what, publish.id()))));
  }

  /** When one device may have been subscribed, and when it certainly was. */
  private static final class Device {
    private long possiblyFromNanos = Times.NEVER;
    private long certainlyFromNanos = Times.NEVER;
    private long goneNanos = Times.NEVER;
    private boolean mayHaveLeft;

    /** A Subscribe with an unknown outcome can take effect even after an Unsubscribe. */
    private boolean mayReturn;

    void subscribed(Operation call) {
      possiblyFromNanos = Math.min(possiblyFromNanos, call.invokedNanos());
      certainlyFromNanos = Math.min(certainlyFromNanos, Times.latestEffect(call));
      mayReturn |= !call.isOk();
    }

    void unsubscribed(Operation call) {
      mayHaveLeft = true;
      goneNanos = Math.min(goneNanos, Times.latestEffect(call));
    }

    Optional<String> violation(Operation publish, boolean isReached) {
      if (!isReached) {
        boolean isDue =
            publish.isOk() && certainlyFromNanos < publish.invokedNanos() && !mayHaveLeft;
        return isDue ? Optional.of("was subscribed, but never got") : Optional.empty();
      }
      if (possiblyFromNanos >= Times.latestEffect(publish)) {
        return Optional.of("had not subscribed yet, but got");
      }
      return goneNanos < publish.invokedNanos() && !mayReturn
          ? Optional.of("had unsubscribed, but got")
          : Optional.empty();
    }
  }
}

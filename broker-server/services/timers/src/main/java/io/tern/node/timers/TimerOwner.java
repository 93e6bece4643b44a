package io.tern.node.timers;

import io.tern.node.metrics.Connector;
import io.tern.node.partition.Reserve;
import io.tern.node.service.Definition;
import io.tern.node.targets.Targets;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Route;
import io.tern.proto.timers.Timer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A definition that has timers or pending deliveries. They are deleted after it. */
public interface TimerOwner extends Definition {
  Connector connector();

  /** The CloudWatch series that count its deliveries, besides its account's total. */
  default List<Long> seriesIds() {
    return List.of(id());
  }

  /**
   * Handles a timer that is due, and must move or remove it. It may run again if the commit fails.
   */
  void fire(Timer timer, TimerBatch batch);

  /**
   * The timer that follows from the definition itself, as that of a scheduled rule. The leader of
   * the first partition stores it, unless it has a timer with the same name and definition.
   */
  default Optional<Timer> ownTimer(long nowMillis) {
    return Optional.empty();
  }

  /** Whether there is an {@link #ownTimer}. */
  default boolean hasOwnTimer() {
    return false;
  }

  /** Deliveries to a target that has been removed are not retried. */
  default boolean hasTarget(String arn) {
    return true;
  }

  /** What its commits may use while disks or memory are full; null if they wait. */
  default @Nullable Reserve reserve() {
    return null;
  }

  /**
   * The route that a new delivery of the same sender would take. It may read the owner's timers by
   * name.
   */
  default Optional<Route> currentRoute(
      Delivery delivery, Function<String, Optional<Timer>> timers) {
    return Optional.empty();
  }

  /** The route of a timer that has its own, as a schedule does. */
  default Optional<Route> routeOf(Timer timer) {
    return Optional.empty();
  }

  /** Whether somebody has turned this timer off. */
  default boolean isPaused(Timer timer) {
    return false;
  }

  /** The route to a target, if the definition itself has it. */
  default Optional<Route> routeTo(String sender, String target) {
    return Optional.empty();
  }

  /** Whether it makes new deliveries. */
  default boolean isEnabled() {
    return true;
  }

  /** The ARNs to which a timer delivers. */
  default List<String> targetsOf(Timer timer) {
    return List.of();
  }

  /** When a recurring timer would be due next, if the clock had never been later than now. */
  default OptionalLong dueMillisAfter(Timer timer, long nowMillis) {
    return OptionalLong.empty();
  }

  /** Hears how an attempt has ended, in the commit that records it. */
  default void attempted(Delivery delivery, Targets.Result result, TimerBatch batch) {}
}

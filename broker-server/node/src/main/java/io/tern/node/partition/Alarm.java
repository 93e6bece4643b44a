package io.tern.node.partition;

/** Runs something later; a timer does. */
@FunctionalInterface
public interface Alarm {
  void after(long delayMillis, Runnable step);
}

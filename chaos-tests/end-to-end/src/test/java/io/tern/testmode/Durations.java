package io.tern.testmode;

import java.util.ArrayList;
import java.util.List;

/** How long a step took each time. It is printed for people and decides no test. */
final class Durations {
  private final String step;
  private final List<Double> millis = new ArrayList<>();

  Durations(String step) {
    this.step = step;
  }

  void measure(Runnable once) {
    long beganNanos = System.nanoTime();
    once.run();
    millis.add((System.nanoTime() - beganNanos) / 1e6);
  }

  void print() {
    List<Double> sorted = millis.stream().sorted().toList();
    System.out.printf(
        "%s: first %.0f ms, median %.0f ms, slowest %.0f ms of %d%n",
        step, millis.getFirst(), sorted.get(sorted.size() / 2), sorted.getLast(), sorted.size());
  }
}

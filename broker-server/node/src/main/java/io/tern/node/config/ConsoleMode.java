package io.tern.node.config;

import java.util.Locale;

/** How much the console may do; each mode has all of those before it. */
public enum ConsoleMode {
  /** There is no console. */
  OFF,
  /** Names, counts and settings. */
  FIGURES,
  /** Messages, tags, policies and endpoints too. */
  LOOK,
  /** Acts too. */
  CHANGE;

  /** As {@code --console} has it. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether it has all of that one. */
  public boolean includes(ConsoleMode other) {
    return compareTo(other) >= 0;
  }
}

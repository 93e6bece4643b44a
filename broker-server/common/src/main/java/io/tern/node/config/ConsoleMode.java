package io.tern.node.config;

/** How much the console may do; each mode has all of those before it. */
public enum ConsoleMode {
  /** There is no console. */
  OFF("off"),
  /** Names, counts and settings. */
  METRICS("metrics"),
  /** Messages, tags, policies and endpoints too. */
  READ_ONLY("read-only"),
  /** Acts too. */
  READ_WRITE("read-write");

  private final String optionValue;

  ConsoleMode(String optionValue) {
    this.optionValue = optionValue;
  }

  /** The value of {@code --console} that selects it. */
  public String optionValue() {
    return optionValue;
  }

  /** Whether it has all of that one. */
  public boolean includes(ConsoleMode other) {
    return compareTo(other) >= 0;
  }
}

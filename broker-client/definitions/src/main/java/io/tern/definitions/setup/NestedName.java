package io.tern.definitions.setup;

/**
 * A rule in its bus or a schedule in its group, written as PARENT/NAME, or as NAME in the default
 * one.
 */
public record NestedName(String parent, String name) {
  public static final String DEFAULT = "default";

  public static NestedName of(String text) {
    int slash = text.lastIndexOf('/');
    return new NestedName(
        slash < 0 ? DEFAULT : text.substring(0, slash), text.substring(slash + 1));
  }

  @Override
  public String toString() {
    return parent.equals(DEFAULT) ? name : parent + "/" + name;
  }
}

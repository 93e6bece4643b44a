package io.tern.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.setup.Checkout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.Assertions;

/**
 * How one resource type is called: a section of {@code resource-types.txt}, which has the format.
 */
record Sample(String type, List<String> lines) {
  private static final Path FILE = Checkout.tests("end-to-end/src/test/resource-types.txt");

  static List<Sample> all() {
    List<Sample> all = new ArrayList<>();
    for (String line :
        Assertions.contentOf(FILE.toFile(), UTF_8).replace("\n  ", " ").lines().toList()) {
      if (line.startsWith("[")) {
        all.add(new Sample(line.substring(1, line.length() - 1), new ArrayList<>()));
      } else if (!all.isEmpty()) {
        all.getLast().lines().add(line);
      }
    }
    return all;
  }

  static Sample example() {
    return all().stream()
        .filter(each -> each.type().startsWith("Example"))
        .findFirst()
        .orElseThrow();
  }

  List<String> values(String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + ": "))
        .map(line -> line.substring(key.length() + 2))
        .toList();
  }

  String value(String key) {
    assertThat(values(key)).as("%s of %s in %s", key, type, FILE).isNotEmpty();
    return values(key).getFirst();
  }

  boolean has(String key) {
    return !values(key).isEmpty();
  }

  boolean isExempt(String clause) {
    return values("exempt").stream().anyMatch(line -> line.startsWith(clause + ", because "));
  }

  boolean hasTags() {
    return Call.of(value("create")).prototype().getDescriptorForType().findFieldByName("tags")
        != null;
  }

  @Override
  public String toString() {
    return type;
  }
}

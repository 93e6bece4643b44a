package io.tern.definitions;

import java.nio.file.Path;
import java.util.List;

/** Reads texts as definitions files, for the tests of this package. */
final class Plans {
  static final Account ACCOUNT = new Account("111122223333", "eu-west-1");

  private Plans() {}

  static Plan of(String text) {
    return of(text, Path.of("no-such-folder"), ReadOptions.DEFAULTS);
  }

  static Plan of(String text, Path folder, ReadOptions options) {
    return ConfigurationFile.parse(text, folder, options).orElseThrow().plan(() -> ACCOUNT);
  }

  /** What a plan creates, without the lines that it came from. */
  static List<Object> resources(Plan plan) {
    return List.of(plan.queues(), plan.topics(), plan.subscriptions(), plan.streams());
  }
}

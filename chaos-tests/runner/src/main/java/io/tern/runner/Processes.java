package io.tern.runner;

/** Keeps the runner and its workers from leaving processes behind. */
final class Processes {
  private Processes() {}

  /** Ends this JVM when the process that started it ends. Shutdown hooks then stop its nodes. */
  static void exitWithParent() {
    ProcessHandle.current()
        .parent()
        .ifPresent(parent -> {
          var _ = parent.onExit().thenRun(() -> System.exit(1));
        });
  }
}

package io.tern.jar;

import io.tern.node.SingleJar;

/**
 * The main class of the single jar. Compiled for Java 8, so that an old Java can say what to do.
 */
public final class Start {
  private Start() {}

  public static void main(String[] arguments) throws Throwable {
    String java = System.getProperty("java.specification.version");
    String system = String.join(" ", System.getProperty("os.name"), System.getProperty("os.arch"));
    if (java.startsWith("1.") || Integer.parseInt(java) < 25) {
      fail(
          "this is Java "
              + java
              + "; install Java 25 (for example Temurin 25), and start the jar with it");
    }
    if (!system.matches("(Linux|Mac OS X) (amd64|x86_64|aarch64)")) {
      fail("this jar needs Linux or macOS on x86-64 or ARM64, and this is " + system);
    }
    SingleJar.start(arguments);
    fail("cannot start bin/java of " + System.getProperty("java.home"));
  }

  private static void fail(String reason) {
    System.err.println("tern: " + reason);
    System.exit(1);
  }
}

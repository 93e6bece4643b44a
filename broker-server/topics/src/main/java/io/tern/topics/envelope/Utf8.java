package io.tern.topics.envelope;

import java.nio.charset.StandardCharsets;

/** How long texts are as SNS and SQS count them: in bytes of UTF-8. */
public final class Utf8 {
  private Utf8() {}

  /** The JDK encodes a text faster than a loop counts it. */
  public static long bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Never less than {@link #bytes}, and known without reading the text. */
  public static long mostBytes(String text) {
    return 3L * text.length();
  }
}

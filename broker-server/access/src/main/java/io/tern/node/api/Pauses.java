package io.tern.node.api;

import io.tern.proto.console.Pause;
import io.tern.proto.console.PauseResult;
import io.tern.state.ControlCommand;
import io.tern.state.limits.ControlLimits;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Pauses of queues and subscriptions, between callers and the catalogue. */
public final class Pauses {
  private Pauses() {}

  /** How long the pause of a request lasts: 0 if it ends one, and the greatest long for no end. */
  public static long millis(boolean isPaused, int seconds) {
    if (Integer.toUnsignedLong(seconds) > (isPaused ? ControlLimits.PAUSE_SECONDS : 0)) {
      throw Replies.invalid(
          isPaused
              ? "A pause that ends by itself can last 14 days at most."
              : "Only a pause can have a duration.");
    }
    return isPaused && seconds == 0 ? ControlCommand.INDEFINITELY : seconds * 1_000L;
  }

  /** A stored end as callers see it; empty for 0. */
  public static Optional<Pause> until(long millis) {
    return millis == 0
        ? Optional.empty()
        : Optional.of(
            Pause.newBuilder()
                .setUntilMillis(millis == ControlCommand.INDEFINITELY ? 0 : millis)
                .build());
  }

  /** Continues a name, as "paused until 2026-03-01T14:00:00Z". */
  public static String words(Pause pause) {
    return pause.getUntilMillis() == 0
        ? "paused"
        : "paused until " + Instant.ofEpochSecond(pause.getUntilMillis() / 1_000);
  }

  public static PauseResult result(long untilBefore, long untilNow) {
    PauseResult.Builder result = PauseResult.newBuilder().setWasPaused(untilBefore > 0);
    until(untilNow).ifPresent(result::setPause);
    return result.build();
  }

  /** For the audit log. */
  public static Map<String, String> auditFields(boolean isPaused, int seconds) {
    return Map.of(
        "pause",
        !isPaused
            ? "ended"
            : seconds == 0 ? "indefinite" : Integer.toUnsignedString(seconds) + "s");
  }
}

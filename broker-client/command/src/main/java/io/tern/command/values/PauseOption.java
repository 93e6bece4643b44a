package io.tern.command.values;

import io.tern.command.output.Answer;
import io.tern.command.output.Value;
import io.tern.proto.console.Pause;
import io.tern.proto.console.PauseResult;
import io.tern.support.CommandFailure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The option that ends a pause by itself, and the words for a pause. */
public final class PauseOption {
  @CommandLine.Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Seconds.Converter.class,
      description =
          "Ends the pause after this time, up to 14d. Without it, the pause lasts until you resume.")
  private @Nullable Seconds duration;

  /** 0 for no end. */
  public int seconds() {
    if (duration != null && duration.count() == 0) {
      throw CommandFailure.usage("--for must be at least 1s");
    }
    return duration == null ? 0 : duration.count();
  }

  /** As "paused until 2026-03-01T14:00:00Z". */
  public static String words(Pause pause) {
    return "paused until "
        + (pause.getUntilMillis() == 0 ? "it is resumed" : Moment.written(pause.getUntilMillis()));
  }

  /** What a pause or a resume has done to the queue or subscription. */
  public static Answer answer(String kind, String field, String name, PauseResult result) {
    long until = result.getPause().getUntilMillis();
    String state =
        result.hasPause()
            ? "is " + words(result.getPause())
            : result.getWasPaused() ? "is resumed" : "was not paused";
    return Answer.of(
        kind + " \"" + name + "\" " + state,
        Value.fields()
            .with(field, name)
            .with("paused", result.hasPause())
            .withIf(until > 0, "until", Moment.written(until)));
  }
}

package io.tern.command.stream;

import io.tern.command.values.Seconds;
import io.tern.definitions.setup.StreamMode;
import io.tern.definitions.setup.StreamSettings;
import io.tern.support.CommandFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The settings that {@code tern stream create} and {@code tern stream update} share. */
final class StreamOptions {
  private static final int HOUR_SECONDS = 3_600;

  @CommandLine.Option(
      names = "--mode",
      paramLabel = "MODE",
      description =
          "Either provisioned, where you set the number of shards, or on-demand, where the"
              + " cluster adds shards under load. A new stream is provisioned by default.")
  private @Nullable String mode;

  @CommandLine.Option(
      names = "--retention",
      paramLabel = "TIME",
      converter = Seconds.Converter.class,
      description =
          "How long records are kept, in whole hours from 24h to 365d. A new stream keeps them"
              + " for 24h by default.")
  private @Nullable Seconds retention;

  @CommandLine.Option(
      names = "--max-record-size",
      paramLabel = "KIB",
      description =
          "The maximum size of a record in KiB, from 1024 to 10240. A new stream allows 1024 by"
              + " default.")
  private @Nullable Integer maxRecordKib;

  @CommandLine.Option(
      names = "--tag",
      paramLabel = "KEY=VALUE",
      description = "A tag for the stream. You can repeat this option.")
  private Map<String, String> tags = new LinkedHashMap<>();

  boolean isEmpty() {
    return mode == null && retention == null && maxRecordKib == null && tags.isEmpty();
  }

  /**
   * The settings of that stream.
   *
   * @throws CommandFailure when the cluster would refuse them
   */
  StreamSettings checked(String name, @Nullable Integer shards) {
    if (retention != null && retention.count() % HOUR_SECONDS != 0) {
      throw CommandFailure.usage("--retention must be a whole number of hours, such as 36h or 7d");
    }
    Integer hours = retention == null ? null : retention.count() / HOUR_SECONDS;
    StreamSettings settings =
        new StreamSettings(
            name,
            shards,
            mode(),
            hours,
            maxRecordKib,
            tags,
            null,
            List.of(),
            StreamSettings.Advanced.NONE);
    if (!settings.mistakes().isEmpty()) {
      throw CommandFailure.usage(String.join("; ", settings.mistakes()));
    }
    return settings;
  }

  private @Nullable StreamMode mode() {
    try {
      return mode == null ? null : StreamMode.parse(mode);
    } catch (IllegalArgumentException mistake) {
      throw CommandFailure.usage(String.valueOf(mistake.getMessage()));
    }
  }
}

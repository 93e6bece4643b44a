package io.tern.definitions;

import static io.tern.definitions.setup.MappingSettings.ifGiven;

import io.tern.definitions.setup.MappingSettings;
import io.tern.definitions.setup.MappingSetup;
import io.tern.definitions.setup.Named;
import io.tern.proto.lambda.UpdateEventSourceMappingRequest;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one element of the list {@code mappings} in Tern's own format. */
final class MappingEntry {
  private static final String OWNER = "a mapping";

  private MappingEntry() {}

  static MappingSetup read(Element entry) {
    entry.allowOnly(
        OWNER,
        "queue",
        "stream",
        "consumer",
        "function",
        "from",
        "enabled",
        "batchSize",
        "windowSeconds",
        "filters",
        "reportFailures",
        "timeoutSeconds",
        "concurrency",
        "parallelization",
        "retries",
        "maxRecordAgeSeconds",
        "bisect",
        "onFailure",
        "MetricsConfig",
        "ProvisionedPollerConfig",
        "tags");
    Named source = oneOf(entry, OWNER, Named.Kind.QUEUE, Named.Kind.STREAM);
    if (entry.has("consumer")) {
      source =
          new Named(
              Named.Kind.STREAM,
              entry.require("stream", "the mapping of a consumer").text()
                  + Named.CONSUMER
                  + entry.get("consumer").text());
    }
    String function = entry.require("function", OWNER).text();
    String from = entry.get("from").text();
    MappingSettings settings = settings(entry);
    try {
      return new MappingSetup(source, function, from, settings);
    } catch (IllegalArgumentException mistake) {
      throw entry.get("from").mistake(String.valueOf(mistake.getMessage()));
    }
  }

  private static MappingSettings settings(Element entry) {
    MappingSettings settings = new MappingSettings();
    UpdateEventSourceMappingRequest.Builder values = settings.values();
    settings.tags().putAll(entry.get("tags").texts());
    ifGiven(entry.get("enabled").truthIfPresent(), values::setEnabled);
    ifGiven(entry.get("batchSize").numberIfPresent(), values::setBatchSize);
    ifGiven(
        entry.get("windowSeconds").numberIfPresent(), values::setMaximumBatchingWindowInSeconds);
    ifGiven(entry.get("reportFailures").truthIfPresent(), settings::reportFailures);
    ifGiven(entry.get("timeoutSeconds").numberIfPresent(), settings::timeoutSeconds);
    ifGiven(entry.get("concurrency").numberIfPresent(), settings::concurrency);
    ifGiven(entry.get("parallelization").numberIfPresent(), values::setParallelizationFactor);
    ifGiven(limit(entry.get("retries")), values::setMaximumRetryAttempts);
    ifGiven(limit(entry.get("maxRecordAgeSeconds")), values::setMaximumRecordAgeInSeconds);
    ifGiven(entry.get("bisect").truthIfPresent(), values::setBisectBatchOnFunctionError);
    ApiMembers.setAll(values, entry, List.of("MetricsConfig", "ProvisionedPollerConfig"));
    if (entry.has("filters")) {
      settings.filters(entry.get("filters").items().stream().map(MappingEntry::pattern).toList());
    }
    if (entry.has("onFailure")) {
      Element given = entry.get("onFailure");
      given.allowOnly("onFailure", "queue", "topic", "bucket");
      settings.onFailure(
          oneOf(given, "onFailure", Named.Kind.QUEUE, Named.Kind.TOPIC, Named.Kind.BUCKET));
    }
    return settings;
  }

  static String pattern(Element given) {
    return given.content() instanceof Element.Text ? given.text() : given.json();
  }

  private static Named oneOf(Element map, String owner, Named.Kind... kinds) {
    List<Named.Kind> given = Stream.of(kinds).filter(kind -> map.has(kind.word())).toList();
    if (given.size() != 1) {
      throw map.mistake(
          owner
              + " needs exactly one of "
              + String.join(", ", Stream.of(kinds).map(Named.Kind::word).toList()));
    }
    return new Named(given.getFirst(), map.get(given.getFirst().word()).text());
  }

  /** A number, or -1 for none. */
  private static @Nullable Integer limit(Element value) {
    return value.text().strip().equals("-1") ? Integer.valueOf(-1) : value.numberIfPresent();
  }
}

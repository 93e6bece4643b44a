package io.tern.command.imports;

import com.typesafe.config.Config;
import io.tern.command.output.CommandFailure;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds out whose configuration a file is, and reads it. For {@link ImportCommand}. */
final class ConfigurationFile {
  private ConfigurationFile() {}

  /**
   * What the file asks for.
   *
   * @throws CommandFailure when it is of no broker that we know, or makes no sense
   */
  static Plan read(Path file, String environment) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw CommandFailure.refused("there is no file " + file);
    }
    if (Files.size(file) > CommandLimits.IMPORT_BYTES) {
      throw CommandFailure.refused(
          file + " is larger than " + CommandLimits.IMPORT_BYTES + " bytes");
    }
    Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
    // One of the parsers knows no other ends of lines.
    String text = TextFile.read(file).replaceAll("\\r\\n?", "\n");
    try {
      Plan plan =
          plan(text, folder, environment)
              .orElseThrow(() ->
                  CommandFailure.refused(
                      file
                          + " is not an ElasticMQ or goaws configuration, and does not contain 'format: tern'"));
      PlanChecks.check(plan);
      return plan;
    } catch (IllegalArgumentException mistake) {
      throw CommandFailure.refused(file + ": " + mistake.getMessage());
    }
  }

  /**
   * What the text asks for; empty when it is of nobody.
   *
   * @throws IllegalArgumentException when it is of no syntax that we know, or makes no sense
   */
  static Optional<Plan> plan(String text, Path folder, String environment) {
    Syntax<@Nullable Object> yaml = Syntax.of(() -> YamlDocument.read(text));
    Syntax<Config> hocon = Syntax.of(() -> ElasticMqFile.parse(text, folder));
    Config config = hocon.document();
    Optional<Plan> plan =
        TernFile.read(yaml.document())
            // JSON with comments is no YAML.
            .or(() -> config == null ? Optional.empty() : TernFile.read(config.root().unwrapped()))
            .or(() -> config == null ? Optional.empty() : ElasticMqFile.read(config))
            .or(() -> GoawsFile.read(yaml.document(), environment));
    if (plan.isEmpty()) {
      refuse(yaml, hocon);
    }
    return plan;
  }

  /** Names what is wrong with the text, if it is the syntax. */
  private static void refuse(Syntax<?> yaml, Syntax<?> hocon) {
    List<String> mistakes = new ArrayList<>();
    if (!yaml.mistake().isEmpty()) {
      mistakes.add("as YAML: " + yaml.mistake());
    }
    // Much of HOCON is a mere text in YAML.
    if (!hocon.mistake().isEmpty() && !(yaml.document() instanceof Map<?, ?>)) {
      mistakes.add("as HOCON: " + hocon.mistake());
    }
    if (!mistakes.isEmpty()) {
      throw new IllegalArgumentException("it cannot be read " + String.join("; ", mistakes));
    }
  }

  /**
   * What one parser made of the text.
   *
   * @param mistake why there is no document; empty when there is one
   */
  private record Syntax<T extends @Nullable Object>(@Nullable T document, String mistake) {
    static <T extends @Nullable Object> Syntax<T> of(Supplier<T> parser) {
      try {
        return new Syntax<>(parser.get(), "");
      } catch (IllegalArgumentException mistake) {
        return new Syntax<>(null, String.valueOf(mistake.getMessage()));
      }
    }
  }
}

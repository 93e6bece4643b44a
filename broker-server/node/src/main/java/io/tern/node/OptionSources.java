package io.tern.node;

import io.tern.command.OptionOrigins;
import io.tern.support.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * Where options come from that the command line does not give: the environment (TERN_ADMIN_PORT for
 * --admin-port), then the properties file that TERN_CONFIG names (admin-port=...). Blanks around a
 * value and one pair of quotes are no part of it. A key that is no option stops the start.
 */
public final class OptionSources implements CommandLine.IDefaultValueProvider, OptionOrigins {
  private static final String PREFIX = "TERN_";
  private static final String CONFIG = "TERN_CONFIG";

  /** Of the commands that talk to a node, which share their environment with it at times. */
  private static final Set<String> OTHERS =
      Set.of(CONFIG, "TERN_ENDPOINT", "TERN_URL", "TERN_CA", "TERN_CREDENTIALS");

  /** What Kubernetes sets for a Service that is called tern. */
  private static final Pattern OF_SERVICES =
      Pattern.compile(".*_(SERVICE_(HOST|PORT.*)|PORT(_\\d+_(TCP|UDP).*)?)");

  /** Texts that may well have such a part; in the others it is a comment. */
  private static final Pattern FREE_TEXTS = Pattern.compile(".*-(password|key|body|headers|url)");

  private static final Pattern COMMENT = Pattern.compile(".*\\s#.*");

  private final Map<String, String> environment;
  private final Map<String, String> origins = new TreeMap<>();
  private @Nullable Properties file;

  public OptionSources(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public @Nullable String defaultValue(CommandLine.Model.ArgSpec argument) throws IOException {
    if (!(argument instanceof CommandLine.Model.OptionSpec option)) {
      return null;
    }
    String key = key(option);
    // Empty is as good as not set: compose files hand on what they do not have.
    String fromEnvironment = bare(environment.getOrDefault(variable(key), ""));
    if (!fromEnvironment.isEmpty() && !isOfService(variable(key))) {
      origins.put(option.longestName(), variable(key) + " in the environment");
      return fromEnvironment;
    }
    String fromFile = file(option.command().commandLine()).getProperty(key, "");
    if (bare(fromFile).isEmpty()) {
      return null;
    }
    origins.put(option.longestName(), path());
    String value = bare(fromFile);
    if (value.equals(fromFile.strip())
        && COMMENT.matcher(value).matches()
        && !FREE_TEXTS.matcher(key).matches()) {
      throw new CommandLine.ParameterException(
          option.command().commandLine(),
          "a comment needs a line of its own in %s; if '#' is part of the value, put the value in quotes: %s=%s"
              .formatted(path(), key, value));
    }
    return value;
  }

  /** Where the value of an option is from; empty for the command line and defaults. */
  @Override
  public String origin(String option) {
    return origins.getOrDefault(option, "");
  }

  /** Names in the environment that look like options and are none. */
  public List<String> unknown(CommandLine.Model.CommandSpec command) {
    Set<String> known =
        command.options().stream().map(option -> variable(key(option))).collect(Collectors.toSet());
    List<String> unknown = new ArrayList<>();
    for (String name : new TreeSet<>(environment.keySet())) {
      if (name.startsWith(PREFIX)
          && !known.contains(name)
          && !OTHERS.contains(name)
          && !OF_SERVICES.matcher(name).matches()) {
        unknown.add(name);
      }
    }
    return unknown;
  }

  /** The variables that Kubernetes has set under the name of an option. */
  public List<String> ofServices(CommandLine.Model.CommandSpec command) {
    return command.options().stream()
        .map(option -> variable(key(option)))
        .filter(this::isOfService)
        .toList();
  }

  private boolean isOfService(String variable) {
    return variable.endsWith("_PORT")
        && environment.getOrDefault(variable, "").startsWith(PortOptions.OF_SERVICE);
  }

  private static String key(CommandLine.Model.OptionSpec option) {
    return option.longestName().replaceFirst("^--", "");
  }

  private static String variable(String key) {
    return PREFIX + key.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** As {@code docker --env-file} hands values on, their quotes are still there. */
  private static String bare(String value) {
    String text = value.strip();
    boolean quoted =
        text.length() >= 2
            && (text.charAt(0) == '"' || text.charAt(0) == '\'')
            && text.charAt(text.length() - 1) == text.charAt(0);
    return quoted ? text.substring(1, text.length() - 1) : text;
  }

  private String path() {
    return bare(environment.getOrDefault(CONFIG, ""));
  }

  private Properties file(CommandLine command) throws IOException {
    Properties read = file;
    if (read == null) {
      read = new Properties();
      String path = path();
      if (!path.isEmpty()) {
        load(read, path, command);
        refuseUnknown(path, read, command);
      }
      file = read;
    }
    return read;
  }

  private static void load(Properties into, String path, CommandLine command) throws IOException {
    try {
      into.load(new StringReader(text(path, command)));
    } catch (IllegalArgumentException escape) {
      throw new CommandLine.ParameterException(
          command,
          "the configuration file %s has \\u without four hexadecimal digits; a backslash is written as \\\\"
              .formatted(path),
          escape);
    }
  }

  private static String text(String path, CommandLine command) {
    String reason;
    try {
      return TextFile.decode(Files.readAllBytes(Path.of(path)));
    } catch (NoSuchFileException missing) {
      reason = "there is no such file";
    } catch (CharacterCodingException other) {
      reason = "it " + TextFile.MUST_BE_UTF_8;
    } catch (IOException unreadable) {
      reason = "it cannot be read (" + unreadable.getClass().getSimpleName() + ")";
    }
    throw new CommandLine.ParameterException(
        command, "TERN_CONFIG names the file '" + path + "': " + reason);
  }

  private static void refuseUnknown(String path, Properties read, CommandLine command) {
    Set<String> known =
        command.getCommandSpec().options().stream()
            .map(OptionSources::key)
            .collect(Collectors.toCollection(TreeSet::new));
    for (String key : read.stringPropertyNames()) {
      if (!known.contains(key)) {
        throw new CommandLine.ParameterException(
            command, "the configuration file " + path + " has the unknown key '" + key + "'");
      }
    }
  }
}

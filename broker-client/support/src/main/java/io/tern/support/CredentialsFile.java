package io.tern.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a file with an access key: either lines of a shell, with or without "export" and quotes, or
 * AWS's credentials file with its profiles. For {@link Credentials}.
 */
final class CredentialsFile {
  private static final String ENCRYPTED = ".sealed";
  private static final String DEFAULT_PROFILE = "default";

  /** AWS's config file, which may hold keys too, writes "profile" before the name. */
  private static final Pattern PROFILE =
      Pattern.compile("\\[\\s*(?:profile\\s+)?([^\\]]*?)\\s*]\\s*(?:[#;].*)?");

  private static final Pattern QUOTED = Pattern.compile("(['\"])(.*)\\1(?:\\s+#.*)?");

  private CredentialsFile() {}

  /**
   * The settings by their names in upper case.
   *
   * @param profile the one to read if the file has profiles; empty for the default or the only one
   * @throws CommandFailure when the file cannot be read or lacks the profile
   */
  static Map<String, String> read(Path file, String profile) throws IOException {
    checkReadable(file);
    Map<String, String> outside = new HashMap<>();
    Map<String, Map<String, String>> profiles = new LinkedHashMap<>();
    Map<String, String> current = outside;
    for (String line : TextFile.read(file).split("\\R", -1)) {
      Matcher header = PROFILE.matcher(line.strip());
      int equals = line.indexOf('=');
      if (header.matches()) {
        current = profiles.computeIfAbsent(header.group(1), _ -> new HashMap<>());
      } else if (equals > 0) {
        String name = line.substring(0, equals).strip().replaceFirst("^export\\s+", "");
        current.put(
            name.toUpperCase(Locale.ROOT),
            value(line.substring(equals + 1).strip(), !profiles.isEmpty()));
      }
    }
    return profiles.isEmpty() || outside.containsKey(Credentials.SECRET)
        ? outside
        : chosen(file, profiles, profile);
  }

  private static String value(String text, boolean isInProfile) {
    Matcher quoted = QUOTED.matcher(text);
    if (quoted.matches()) {
      return quoted.group(2);
    }
    return isInProfile ? text.replaceFirst("\\s+[#;].*", "") : text;
  }

  private static Map<String, String> chosen(
      Path file, Map<String, Map<String, String>> profiles, String profile) {
    if (profile.isEmpty() && profiles.size() == 1) {
      return profiles.values().iterator().next();
    }
    String name = profile.isEmpty() ? DEFAULT_PROFILE : profile;
    Map<String, String> found = profiles.get(name);
    if (found == null) {
      throw CommandFailure.refused(
          "%s has no profile '%s'; set AWS_PROFILE to one of: %s"
              .formatted(file, name, String.join(", ", profiles.keySet())));
    }
    return found;
  }

  private static void checkReadable(Path file) {
    Path encrypted =
        file.toString().endsWith("root-key" + ENCRYPTED) ? file : Path.of(file + ENCRYPTED);
    if (Files.exists(encrypted) && (encrypted.equals(file) || Files.notExists(file))) {
      throw CommandFailure.refused(
          "the key is in "
              + encrypted
              + ", encrypted with the node's master key; 'tern cluster root-key' prints it");
    }
    if (Files.notExists(file)) {
      throw CommandFailure.refused("the file " + file + " cannot be read: it does not exist");
    }
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw CommandFailure.refused("the file " + file + " cannot be read");
    }
  }
}

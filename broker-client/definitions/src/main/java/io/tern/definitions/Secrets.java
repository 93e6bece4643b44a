package io.tern.definitions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.support.CommandFailure;
import io.tern.support.Credentials;
import io.tern.support.SecretFile;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads the files with secrets that a definitions file names, relative to its own folder. */
final class Secrets {
  /** How the APIs show the password in a URL. */
  static final String MASK = ":****@";

  private Secrets() {}

  static String read(Element file, Path folder) {
    try {
      return SecretFile.read(folder.resolve(file.text()));
    } catch (IOException | CommandFailure unreadable) {
      throw file.mistake(String.valueOf(unreadable.getMessage()));
    }
  }

  static Credentials credentials(Element file, Path folder) {
    try {
      return Credentials.of(folder.resolve(file.text()), System.getenv());
    } catch (IOException | CommandFailure unreadable) {
      throw file.mistake(String.valueOf(unreadable.getMessage()));
    }
  }

  /** The URL with the file's password in place of the mask. */
  static String withPassword(String url, Element file, Path folder) {
    if (!url.contains(MASK)) {
      throw file.mistake(file.name() + " needs a URL such as https://user" + MASK + "host");
    }
    String password = URLEncoder.encode(read(file, folder), UTF_8).replace("+", "%20");
    return url.replaceFirst(Pattern.quote(MASK), ":" + password + "@");
  }
}

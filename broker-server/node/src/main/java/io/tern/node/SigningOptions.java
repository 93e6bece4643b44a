package io.tern.node;

import io.tern.state.catalogue.SigningKey;
import io.tern.support.TextFile;
import io.tern.topics.envelope.SigningIdentities;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options of {@code tern serve} that say what notifications are signed with. */
final class SigningOptions {
  @CommandLine.Option(
      names = "--signing-key",
      defaultValue = "",
      paramLabel = "FILE",
      description =
          "A PEM file with the RSA key that signs SNS notifications. Use the same key on all"
              + " nodes. If you omit it, the cluster generates one.")
  private String key = "";

  @CommandLine.Option(
      names = "--signing-certificate",
      defaultValue = "",
      paramLabel = "FILE",
      description = "A PEM file with the certificate for --signing-key.")
  private String certificate = "";

  /**
   * The operator's key, or null.
   *
   * @throws IllegalArgumentException saying what is wrong with the files
   */
  @Nullable SigningKey signingKey() {
    if (key.isEmpty() != certificate.isEmpty()) {
      throw new IllegalArgumentException(
          "--signing-key and --signing-certificate must be given together");
    }
    if (key.isEmpty()) {
      return null;
    }
    String keyText = text("--signing-key", key);
    String certificateText = text("--signing-certificate", certificate);
    try {
      return SigningIdentities.load(keyText, certificateText).forCatalogue();
    } catch (IllegalArgumentException unusable) {
      throw new IllegalArgumentException(
          unusable.getMessage()
              + (" (--signing-key " + key + ", --signing-certificate " + certificate + ")"),
          unusable);
    }
  }

  private static String text(String option, String file) {
    try {
      return TextFile.decode(Files.readAllBytes(Path.of(file)));
    } catch (NoSuchFileException missing) {
      throw new IllegalArgumentException(option + ": there is no file " + file, missing);
    } catch (CharacterCodingException binary) {
      throw new IllegalArgumentException(
          option + ": " + file + " must be PEM, saved as UTF-8 text; openssl converts binary forms",
          binary);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          option + ": " + file + " cannot be read (" + unreadable + ")", unreadable);
    }
  }
}

package io.tern.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that holds the secret of an access key, or the token of a webhook. */
public final class SecretFile {
  private SecretFile() {}

  /** The secret. An empty file is a mistake: the cluster would make a secret that no client has. */
  public static String read(Path file) throws IOException {
    if (Files.notExists(file)) {
      throw CommandFailure.refused(
          "the file "
              + file
              + " with a secret does not exist; write the secret into it, or"
              + " create one with: (umask 077; openssl rand -base64 30 > "
              + file
              + ")");
    }
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw CommandFailure.refused("the file " + file + " with a secret cannot be read");
    }
    String secret = TextFile.read(file).strip();
    if (secret.isEmpty()) {
      throw CommandFailure.refused("the file " + file + " has no secret in it");
    }
    return secret;
  }
}

package io.tern.command.webhook;

import io.tern.command.output.Answer;
import io.tern.command.output.Value;
import io.tern.support.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Where a new token comes from. For the commands that create a webhook and rotate its token. */
final class TokenOption {
  private static final int RANDOM_BYTES = 24;

  @CommandLine.Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "A file that contains the token. If you omit it, this command generates one and shows"
              + " it only this once.")
  private @Nullable Path file;

  /** The one in the file, or a random one. */
  String token() throws IOException {
    if (file != null) {
      return SecretFile.read(file);
    }
    byte[] random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  /** Shows the token only if it was generated. */
  Answer answer(String line, Value.Fields fields, String token) {
    return file != null
        ? Answer.of(line, fields)
        : Answer.of(line, fields.with("token", token))
            .andLine("token: " + token)
            .andLine("store the token now; it cannot be shown again");
  }
}

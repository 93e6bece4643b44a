package io.tern.definitions;

import io.tern.support.CommandFailure;
import io.tern.support.TextFile;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;

/** What {@code tern import} reads. */
public final class ImportInput {
  private ImportInput() {}

  public static void read(byte[] input) {
    try {
      ConfigurationFile.parse(
              TextFile.decode(input), Path.of("no-such-folder"), ReadOptions.DEFAULTS)
          .ifPresent(source -> source.plan(() -> new Account("000000000000", "us-east-1")));
    } catch (CharacterCodingException | IllegalArgumentException | CommandFailure refused) {
      // Told with its cause.
    }
  }

  /** An answer of the server that {@code --from} names. */
  public static void readReply(String input) {
    AwsReply.parse(input)
        .ifPresent(reply -> {
          var _ = reply.find("Code");
          var _ = reply.get("Attributes").fields();
          var _ = reply.get("Attributes").entries("entry");
        });
  }
}

package io.tern.command.values;

import io.tern.support.CommandFailure;
import io.tern.support.TextFile;
import io.tern.support.rpc.RpcLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file whose content is one message. For {@code queue send} and {@code topic publish}. */
public final class BodyFile {
  private BodyFile() {}

  /**
   * Its text.
   *
   * @throws CommandFailure when there is none that could be a message
   */
  public static String read(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw CommandFailure.refused("there is no file " + file);
    }
    if (Files.size(file) > RpcLimits.BODY_BYTES) {
      throw CommandFailure.refused(
          file + " is larger than a message may be, " + RpcLimits.BODY_BYTES + " bytes");
    }
    return TextFile.read(file);
  }
}

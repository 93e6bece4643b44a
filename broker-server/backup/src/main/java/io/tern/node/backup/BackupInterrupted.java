package io.tern.node.backup;

import java.io.IOException;

/** A node went away, or the leadership moved, in the middle of a backup: it is tried again. */
final class BackupInterrupted extends IOException {
  private static final long serialVersionUID = 1;

  BackupInterrupted(String message) {
    super(message);
  }

  BackupInterrupted(String message, Throwable cause) {
    super(message, cause);
  }
}

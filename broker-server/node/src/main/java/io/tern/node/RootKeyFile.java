package io.tern.node;

import io.tern.node.secrets.Keyring;
import io.tern.support.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/**
 * Where a node tells its operator the first key of the cluster: plain, or sealed if there is a
 * master key. {@link AccessBootstrap} writes it, {@link RootKeyCommand} reads it.
 */
final class RootKeyFile {
  private static final String NAME = "root-key";

  private final Path plain;
  private final Path sealed;
  private final Keyring keyring;

  RootKeyFile(Path data, Keyring keyring) {
    this.plain = data.resolve(NAME);
    this.sealed = data.resolve(NAME + ".sealed");
    this.keyring = keyring;
  }

  /** Returns how a person gets at it. */
  String write(String lines) throws IOException {
    if (!keyring.seals()) {
      replace(plain, lines);
      return "in " + plain;
    }
    replace(sealed, keyring.seal(NAME, lines));
    Files.deleteIfExists(plain);
    return "shown by 'tern cluster root-key' with this node's --data and master key";
  }

  /** Of a cluster that got its master key later. */
  void sealWhatLiesOpen() throws IOException {
    if (keyring.seals() && Files.exists(plain)) {
      var _ = write(TextFile.read(plain));
    }
  }

  Optional<String> read() throws IOException {
    if (Files.exists(sealed)) {
      return Optional.of(keyring.open(NAME, TextFile.read(sealed).strip()));
    }
    return Files.exists(plain) ? Optional.of(TextFile.read(plain)) : Optional.empty();
  }

  private static void replace(Path file, String text) throws IOException {
    Path fresh = file.resolveSibling(NAME + ".new");
    Files.deleteIfExists(fresh);
    Files.createFile(
        fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(fresh, text, StandardOpenOption.WRITE);
    Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
  }
}

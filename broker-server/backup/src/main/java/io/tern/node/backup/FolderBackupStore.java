package io.tern.node.backup;

import io.tern.disk.Folders;
import io.tern.node.config.PrivateFolders;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A backup in a folder, which only its owner can read. */
final class FolderBackupStore implements BackupStore {
  private final Path folder;

  /** Whose lists of names are not durable yet. */
  private final TreeSet<Path> changed = new TreeSet<>();

  FolderBackupStore(Path folder) {
    this.folder = folder;
  }

  @Override
  public String show(String name) {
    return folder.resolve(name).toString();
  }

  /** A file that is there may be a hard link, so writing over it would change another backup. */
  private Path clear(String name) throws IOException {
    Path file = folder.resolve(name).toAbsolutePath();
    note(file.getParent());
    PrivateFolders.create(folder);
    Path path = Path.of(name);
    for (int depth = 1; depth < path.getNameCount(); depth++) {
      PrivateFolders.create(folder.resolve(path.subpath(0, depth)));
    }
    Files.deleteIfExists(file);
    return file;
  }

  @Override
  public OutputStream create(String name) throws IOException {
    FileChannel channel =
        FileChannel.open(
            clear(name),
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    return new FilterOutputStream(Channels.newOutputStream(channel)) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
      }

      @Override
      public void close() throws IOException {
        if (channel.isOpen()) {
          channel.force(true);
        }
        super.close();
      }
    };
  }

  @Override
  public void complete(String name, byte[] content) throws IOException {
    try (OutputStream out = create(name + ".new")) {
      out.write(content);
    }
    force();
    Files.move(folder.resolve(name + ".new"), folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    changed.add(folder.toAbsolutePath());
    force();
  }

  private void note(@Nullable Path names) {
    if (names != null) {
      changed.add(names);
      if (Files.notExists(names)) {
        note(names.getParent());
      }
    }
  }

  private void force() throws IOException {
    for (Path each : changed.descendingSet()) {
      try (FileChannel names = FileChannel.open(each, StandardOpenOption.READ)) {
        names.force(true);
      }
    }
    changed.clear();
  }

  @Override
  public InputStream open(String name) throws IOException {
    return Files.newInputStream(folder.resolve(name));
  }

  @Override
  public boolean canReuse(BackupStore base) {
    return base instanceof FolderBackupStore;
  }

  @Override
  public boolean reuse(BackupStore base, String name, long bytes) throws IOException {
    if (!(base instanceof FolderBackupStore older)
        || older.folder.resolve(name).toFile().length() != bytes) {
      return false;
    }
    try {
      Files.createLink(clear(name), older.folder.resolve(name));
    } catch (UnsupportedOperationException | FileSystemException noHardLinks) {
      try (OutputStream out = create(name)) {
        base.copyOut(name, bytes, out);
      }
    }
    return true;
  }

  @Override
  public void delete(String name, long bytes) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }

  @Override
  public BackupStore child(String name) {
    return new FolderBackupStore(folder.resolve(name));
  }

  @Override
  public String location() {
    return folder.toAbsolutePath().normalize().toString();
  }

  @Override
  public List<String> files() throws IOException {
    return names(Files::isRegularFile, "");
  }

  @Override
  public List<String> children(String prefix) throws IOException {
    return names(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS), prefix);
  }

  private List<String> names(Predicate<Path> kind, String prefix) throws IOException {
    if (Files.notExists(folder) || Files.isRegularFile(folder)) {
      return List.of();
    }
    // Without this permission, every entry would look as if it were of another kind.
    folder.getFileSystem().provider().checkAccess(folder, AccessMode.EXECUTE);
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(kind)
          .map(entry -> String.valueOf(entry.getFileName()))
          .filter(name -> name.startsWith(prefix))
          .sorted()
          .toList();
    }
  }

  @Override
  public void deleteTree(String name) throws IOException {
    Folders.delete(folder.resolve(name));
  }
}

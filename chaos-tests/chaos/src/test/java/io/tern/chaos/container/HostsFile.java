package io.tern.chaos.container;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The hosts file of a node or a client, in which a name can get a new address. */
final class HostsFile {
  private final Path file;
  private final Map<String, String> addresses = new LinkedHashMap<>();

  HostsFile(Path file) {
    this.file = file;
    put("localhost", "127.0.0.1");
  }

  /** Writes in place, since the file is mounted. Padding keeps the other lines where they are. */
  synchronized void put(String name, String address) {
    addresses.put(name, address);
    List<String> lines =
        addresses.entrySet().stream()
            .map(each -> "%-15s %s".formatted(each.getValue(), each.getKey()))
            .toList();
    try {
      Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.tern.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The TCP sockets that a process listens on, as Linux tells them under /proc. */
final class ListeningSockets {
  private static final String LISTENS = "0A";
  private static final int WORD = 4;

  private ListeningSockets() {}

  /** Each as address:port. */
  static Set<String> of(long pid) {
    Path process = Path.of("/proc", Long.toString(pid));
    try {
      Set<String> own = sockets(process.resolve("fd"));
      Set<String> found = new TreeSet<>();
      for (String table : List.of("tcp", "tcp6")) {
        for (String line : Files.readAllLines(process.resolve("net").resolve(table))) {
          List<String> fields = List.of(line.strip().split("\\s+"));
          if (fields.get(3).equals(LISTENS) && own.contains("socket:[" + fields.get(9) + "]")) {
            found.add(address(fields.get(1)));
          }
        }
      }
      return found;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Set<String> sockets(Path files) throws IOException {
    try (Stream<Path> open = Files.list(files)) {
      return open.map(ListeningSockets::target).collect(Collectors.toSet());
    }
  }

  private static String target(Path file) {
    try {
      return Files.readSymbolicLink(file).toString();
    } catch (IOException closedMeanwhile) {
      return "";
    }
  }

  /** The kernel writes an address in words of four bytes, the last byte first. */
  private static String address(String written) throws UnknownHostException {
    int colon = written.indexOf(':');
    byte[] words = HexFormat.of().parseHex(written.substring(0, colon));
    byte[] address = new byte[words.length];
    for (int i = 0; i < words.length; i++) {
      address[i] = words[i / WORD * WORD + WORD - 1 - i % WORD];
    }
    return InetAddress.getByAddress(address).getHostAddress()
        + ":"
        + Integer.parseInt(written.substring(colon + 1), 16);
  }
}

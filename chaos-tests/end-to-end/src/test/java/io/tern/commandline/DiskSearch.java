package io.tern.commandline;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/** Looks for markers in files: as they are, in base64 and in hex, and in tables unpacked. */
public final class DiskSearch {
  private DiskSearch() {}

  /** The names of the markers that are in any file below these places, in which nothing runs. */
  public static Set<String> found(Map<String, byte[]> markers, List<Path> places) throws Exception {
    Set<String> found = new TreeSet<>();
    for (Path place : places) {
      for (Path file : files(place)) {
        String content = text(Files.readAllBytes(file)) + rows(file);
        markers.forEach((name, marker) -> {
          if (spellings(marker).stream().anyMatch(content::contains)) {
            found.add(name);
          }
        });
      }
    }
    return found;
  }

  /** Time and content of every file. */
  static Map<Path, String> state(Path folder) throws IOException {
    Map<Path, String> state = new TreeMap<>();
    for (Path file : files(folder)) {
      state.put(
          file, Files.getLastModifiedTime(file) + " " + Arrays.hashCode(Files.readAllBytes(file)));
    }
    return state;
  }

  private static List<Path> files(Path place) throws IOException {
    try (Stream<Path> all = Files.walk(place)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static List<String> spellings(byte[] marker) {
    List<String> all = new ArrayList<>(List.of(text(marker), HexFormat.of().formatHex(marker)));
    for (int from = 0; from < 3; from++) {
      byte[] whole = Arrays.copyOfRange(marker, from, from + (marker.length - from) / 3 * 3);
      all.add(Base64.getEncoder().encodeToString(whole));
      all.add(Base64.getUrlEncoder().encodeToString(whole));
    }
    return all;
  }

  private static String rows(Path file) throws RocksDBException {
    if (!file.toString().endsWith(".sst")) {
      return "";
    }
    RocksDB.loadLibrary();
    StringBuilder rows = new StringBuilder();
    try (Options options = new Options();
        ReadOptions reading = new ReadOptions();
        SstFileReader table = new SstFileReader(options)) {
      table.open(file.toString());
      try (SstFileReaderIterator row = table.newIterator(reading)) {
        for (row.seekToFirst(); row.isValid(); row.next()) {
          rows.append(text(row.key())).append(text(row.value()));
        }
      }
    } catch (RocksDBException unfinished) {
      // Only the open database may have been killed in the middle of a table.
      if (!file.toString().contains("/live/")) {
        throw unfinished;
      }
    }
    return rows.toString();
  }

  /** Without the zeros that a log is made longer by. */
  private static String text(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0) {
      end--;
    }
    return new String(bytes, 0, end, ISO_8859_1);
  }
}

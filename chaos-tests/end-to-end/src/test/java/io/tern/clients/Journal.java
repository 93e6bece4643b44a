package io.tern.clients;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the workers of a consumer application have processed, in the order in which they did. */
record Journal(Path file) {

  /** One record that a worker has processed. */
  record Entry(String worker, String shard, String sequenceNumber, long subSequence, String data) {}

  static Journal create(Path folder, String application) throws IOException {
    return new Journal(Files.createFile(folder.resolve(application + ".journal")));
  }

  List<Entry> entries() {
    try {
      String text = Files.readString(file);
      return text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .map(line -> line.split(" ", -1))
          .map(words -> new Entry(words[0], words[1], words[2], Long.parseLong(words[3]), words[4]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Set<String> data() {
    return entries().stream().map(Entry::data).collect(Collectors.toSet());
  }

  /** The worker that has last processed a record of each shard. */
  Map<String, String> owners() {
    Map<String, String> owners = new TreeMap<>();
    entries().forEach(entry -> owners.put(entry.shard(), entry.worker()));
    return owners;
  }
}

package io.tern.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much memory a server uses.
 *
 * @param bytesByClass the live objects after a collection, the largest class first
 */
public record ServerMemory(Map<String, Long> bytesByClass, long residentBytes) {
  private static final Pattern HISTOGRAM_ROW = Pattern.compile(" *\\d+: +\\d+ +(\\d+) +(\\S+).*");

  /** Asks the process through the JDK's jcmd; whatever is garbage is collected first. */
  public static ServerMemory of(NodeProcess node) {
    return of(node.pid());
  }

  public static ServerMemory of(long pid) {
    List<String> histogram = jcmd(pid, "GC.class_histogram");
    if (histogram.stream().noneMatch(line -> line.startsWith("Total"))) {
      throw new AssertionError("no total in " + histogram);
    }
    Map<String, Long> bytesByClass = new LinkedHashMap<>();
    for (String line : histogram) {
      Matcher row = HISTOGRAM_ROW.matcher(line);
      if (row.matches()) {
        bytesByClass.merge(row.group(2), Long.parseLong(row.group(1)), Long::sum);
      }
    }
    return new ServerMemory(bytesByClass, resident(pid));
  }

  /** What the process has allocated with glibc's malloc and not yet freed. */
  public static long nativeBytes(long pid) {
    String report = String.join("\n", jcmd(pid, "System.native_heap_info"));
    long freeBytes = mallocTotal(report, "fast") + mallocTotal(report, "rest");
    return mallocTotal(report, "current") + mallocTotal(report, "mmap") - freeBytes;
  }

  /** In the report of malloc_info(3), the totals follow the figures of each arena. */
  private static long mallocTotal(String report, String type) {
    return Pattern.compile("type=\"" + type + "\".* size=\"(\\d+)\"")
        .matcher(report)
        .results()
        .mapToLong(row -> Long.parseLong(row.group(1)))
        .reduce((_, later) -> later)
        .orElseThrow(() -> new AssertionError("no " + type + " in " + report));
  }

  public long liveHeapBytes() {
    return bytesByClass.values().stream().mapToLong(Long::longValue).sum();
  }

  @Override
  public String toString() {
    return "%d MiB live heap, %d MiB resident"
        .formatted(liveHeapBytes() >> 20, residentBytes >> 20);
  }

  static List<String> jcmd(long pid, String command) {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try {
      Process process =
          new ProcessBuilder(jcmd, Long.toString(pid), command).redirectErrorStream(true).start();
      return process.inputReader(StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long resident(long pid) {
    try {
      return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> 1024 * Long.parseLong(line.split("\\s+", -1)[1]))
          .findFirst()
          .orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

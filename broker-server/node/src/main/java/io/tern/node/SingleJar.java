package io.tern.node;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The start of {@code java -jar tern-VERSION.jar}. A jar cannot name flags, and a node needs some:
 * it must end when its heap is exhausted. So this process becomes a JVM that has them, and keeps
 * its id, its signals and its streams.
 */
public final class SingleJar {
  private static final String SERVE = "serve";
  private static final Set<String> OF_THE_COMMAND = Set.of("--help", "-h", "--version", "-V");

  /** What they hold is among this JVM's flags already; an agent would be loaded twice. */
  private static final Set<String> FLAG_VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private SingleJar() {}

  /** Without a word of the command it serves. Returns only if the JVM cannot be started. */
  public static void start(String[] arguments) throws Throwable {
    List<String> words = new ArrayList<>(List.of(arguments));
    if (words.isEmpty()
        || (words.getFirst().startsWith("-") && !OF_THE_COMMAND.contains(words.getFirst()))) {
      words.addFirst(SERVE);
    }
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(flagsFor(words));
    if (System.getProperty("os.name").equals("Linux")) {
      line.addAll(flags("linux.options"));
    }
    if (words.getFirst().equals(SERVE) && isTestMode(words)) {
      line.addAll(flags("test-mode.options"));
    }

    line.add("-Dtern.welcome=" + (arguments.length == 0));
    line.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    line.add("--enable-native-access=ALL-UNNAMED");
    line.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    line.addAll(words);
    become(line);
  }

  /** Chooses as the script bin/tern does. */
  private static List<String> flagsFor(List<String> words) throws IOException {
    String command = String.join(" ", words.subList(0, Math.min(2, words.size())));
    boolean isRestore = command.equals("cluster restore");
    boolean replaysLogs =
        command.equals("cluster rescue")
            || (isRestore && words.stream().anyMatch(word -> word.matches("--until(=.*)?")));
    if (words.getFirst().equals(SERVE) || replaysLogs) {
      return flags("node.options");
    }
    List<String> flags = new ArrayList<>(flags("command.options"));
    if (isRestore || command.equals("cluster backup")) {
      // Only the optimizing compiler uses the processor's instructions for TLS and checksums.
      flags.add("-XX:TieredStopAtLevel=4");
    }
    return flags;
  }

  /** A node for tests lives briefly, so its JVM prefers a quick start to peak throughput. */
  private static boolean isTestMode(List<String> words) {
    return words.contains("--test-mode") || Boolean.parseBoolean(System.getenv("TERN_TEST_MODE"));
  }

  private static List<String> flags(String file) throws IOException {
    try (InputStream text =
        Objects.requireNonNull(SingleJar.class.getResourceAsStream("/META-INF/flags/" + file))) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  private static List<String> environment() {
    // RocksDB would start a process to ask for the C library.
    List<String> variables = new ArrayList<>(List.of("ROCKSDB_MUSL_LIBC=false"));
    for (Map.Entry<String, String> each : System.getenv().entrySet()) {
      if (!FLAG_VARIABLES.contains(each.getKey())) {
        variables.add(String.join("=", each.getKey(), each.getValue()));
      }
    }
    return variables;
  }

  @SuppressWarnings("restricted") // The JDK has no exec; the manifest allows native calls.
  private static void become(List<String> line) throws Throwable {
    Linker linker = Linker.nativeLinker();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment words = strings(line, arena);
      int _ =
          (int)
              linker
                  .downcallHandle(
                      linker.defaultLookup().findOrThrow("execve"),
                      FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS))
                  .invokeExact(words.get(ADDRESS, 0), words, strings(environment(), arena));
    }
  }

  /** As C has them: each ends with a zero, and so does the list. New memory is all zeros. */
  private static MemorySegment strings(List<String> texts, Arena arena) {
    Charset ofTheSystem = Charset.forName(System.getProperty("sun.jnu.encoding"));
    MemorySegment list = arena.allocate(ADDRESS, texts.size() + 1L);
    for (int i = 0; i < texts.size(); i++) {
      byte[] bytes = texts.get(i).getBytes(ofTheSystem);
      list.setAtIndex(
          ADDRESS, i, arena.allocate(bytes.length + 1L).copyFrom(MemorySegment.ofArray(bytes)));
    }
    return list;
  }
}

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The single jar, for {@link Packer}. It holds what Java 25 sees on the class path: of one name the
 * first file, of a multi-release jar the version for 25, of a service all providers in their order.
 */
final class MergedJar {
  private static final Runtime.Version JAVA = Runtime.Version.parse("25");
  private static final LocalDateTime ALWAYS = LocalDateTime.of(2000, 1, 1, 0, 0);

  /** What describes or signs one jar, and would be wrong for the whole. */
  private static final Pattern OF_ONE_JAR =
      Pattern.compile(
          "module-info\\.class|OSGI-INF/.*|META-INF/(INDEX\\.LIST|DEPENDENCIES"
              + "|[^/]*\\.(SF|RSA|DSA|EC)|(versions|native-image)/.*)");

  private static final String MANIFEST =
      """
      Manifest-Version: 1.0
      Main-Class: io.tern.jar.Start
      Enable-Native-Access: ALL-UNNAMED
      """;

  private final Map<String, byte[]> files = new LinkedHashMap<>();

  private MergedJar() {}

  /** Of the files in the folder {@code own}, and those of the jars. */
  static void write(Path own, List<Path> jars, Pattern systems, Path file) throws IOException {
    compileStart(jars.getFirst(), own);
    MergedJar merged = new MergedJar();
    merged.files.put(JarFile.MANIFEST_NAME, MANIFEST.getBytes(StandardCharsets.UTF_8));
    try (Stream<Path> all = Files.walk(own)) {
      for (Path each : all.filter(Files::isRegularFile).sorted().toList()) {
        merged.files.put(own.relativize(each).toString(), Files.readAllBytes(each));
      }
    }
    for (Path jar : jars) {
      merged.add(jar, systems);
    }
    try (ZipOutputStream zip =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      for (Map.Entry<String, byte[]> each : merged.files.entrySet()) {
        ZipEntry entry = new ZipEntry(each.getKey());
        entry.setTimeLocal(ALWAYS);
        zip.putNextEntry(entry);
        zip.write(each.getValue());
      }
    }
  }

  private static void compileStart(Path tern, Path into) throws IOException {
    String[] line = {
      "--release",
      "8",
      "-nowarn",
      "-Xlint:-options",
      "-cp",
      tern.toString(),
      "-d",
      into.toString(),
      "deploy/package/jar/Start.java"
    };
    if (ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, line) != 0) {
      throw new IOException("the main class of the jar does not compile");
    }
  }

  private void add(Path path, Pattern systems) throws IOException {
    try (JarFile jar = new JarFile(path.toFile(), false, JarFile.OPEN_READ, JAVA)) {
      for (JarEntry entry : jar.versionedStream().toList()) {
        String name = entry.getName();
        if (entry.isDirectory()
            || OF_ONE_JAR.matcher(name).matches()
            || Licences.isLegal(name)
            || Libraries.isForeign(name, systems)) {
          continue;
        }
        byte[] content = jar.getInputStream(entry).readAllBytes();
        if (name.startsWith("META-INF/services/")) {
          files.merge(name, content, MergedJar::lines);
        } else {
          files.putIfAbsent(name, content);
        }
      }
    }
  }

  private static byte[] lines(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + 1 + second.length);
    both[first.length] = '\n';
    System.arraycopy(second, 0, both, first.length + 1, second.length);
    return both;
  }
}

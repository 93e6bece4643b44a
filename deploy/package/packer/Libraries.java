import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Which jars, and which native libraries of them, {@link Packer} puts into a package. */
final class Libraries {
  private static final Path BUILT = Path.of("broker-server/node/target");

  private static final Pattern UNUSED =
      Pattern.compile(
          // Annotations for compilers.
          "(animal-sniffer-annotations|annotations|error_prone_annotations|j2objc-annotations"
              + "|jspecify|jsr305"
              // Jars without a class.
              + "|grpc-context|listenablefuture"
              // Only gRPC's StatusProto needs it.
              + "|proto-google-common-protos"
              // Metrics as protobuf; a node answers in text.
              + "|prometheus-metrics-exposition-formats)-\\d.*");

  private static final Pattern NATIVE = Pattern.compile("\\.(so|jnilib|dylib|dll)$|^corretto/.+");
  private static final String LINUX_X86 = "(linux64|x86_64)\\.so$|Linux-amd64";
  private static final String LINUX_ARM = "aarch_?64\\.so$|Linux-aarch64";
  private static final String MACOS = "\\.(jnilib|dylib)$";

  private Libraries() {}

  /**
   * In the order of the JVM. tern-runtime comes before Ratis, of which it replaces one class.
   */
  static List<Path> classPath() throws IOException {
    try (JarFile tern = new JarFile(BUILT.resolve("tern.jar").toFile())) {
      String others = tern.getManifest().getMainAttributes().getValue("Class-Path");
      return Stream.of(("tern.jar " + others).split(" +"))
          .map(BUILT::resolve)
          .filter(jar -> !UNUSED.matcher(name(jar)).matches())
          .toList();
    }
  }

  /** Finds the names of the native libraries that this kind of package needs. */
  static Pattern systemsOf(String kind) {
    return Pattern.compile(
        switch (kind) {
          case "image" -> System.getProperty("os.arch").equals("aarch64") ? LINUX_ARM : LINUX_X86;
          case "deb" -> String.join("|", LINUX_X86, LINUX_ARM);
          default -> String.join("|", LINUX_X86, LINUX_ARM, MACOS);
        });
  }

  static boolean isForeign(String entry, Pattern systems) {
    return NATIVE.matcher(entry).find() && !systems.matcher(entry).find();
  }

  static String name(Path jar) {
    return jar.getFileName().toString();
  }

  /** RocksDB's libraries go beside the jars, so that no start has to unpack one. */
  static void copy(List<Path> jars, Pattern systems, Path folder) throws IOException {
    Path natives = Files.createDirectory(folder.resolve("native"));
    Files.createDirectory(folder.resolve("lib"));
    for (Path jar : jars) {
      Path copy = Files.write(folder.resolve(BUILT.relativize(jar)), Files.readAllBytes(jar));
      try (ZipFile whole = new ZipFile(jar.toFile());
          FileSystem left = FileSystems.newFileSystem(copy)) {
        for (String entry : whole.stream().map(ZipEntry::getName).toList()) {
          if (isForeign(entry, systems)) {
            Files.delete(left.getPath(entry));
          } else if (entry.startsWith("librocksdbjni")) {
            Files.copy(left.getPath(entry), natives.resolve(entry));
            Files.delete(left.getPath(entry));
          }
        }
      }
    }
  }
}

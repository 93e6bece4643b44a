import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The licences of what is in a package, for {@link Packer}. A library without one stops the build.
 */
final class Licences {
  private static final Path KNOWN = Path.of("deploy/package/licences");
  private static final Path SERVED = Path.of("broker-server/console/dist");
  private static final Pattern LEGAL =
      Pattern.compile("META-INF/.*(LICENSE|NOTICE)[^/]*(?<!\\.class)");

  private static final String HEAD =
      """
      Tern is under the Apache License 2.0, see Apache-2.0.txt. It contains the libraries below.
      A folder of a library's name has the licences and notices that come with it; others are in NOTICES.txt.
      Their sources are published at Maven Central, under the same names and versions.
      The libraries in the scripts of the console and the manual are named with their licences in CONSOLE.txt and MANUAL.txt.

      """;

  private Licences() {}

  static boolean isLegal(String entry) {
    return LEGAL.matcher(entry).matches();
  }

  static void write(List<Path> jars, Path folder) throws IOException {
    StringBuilder index = new StringBuilder(HEAD);
    Files.createDirectories(folder);
    for (Path jar : jars.stream().sorted().toList()) {
      String library = Libraries.name(jar).replaceFirst("\\.jar$", "");
      index.append("%-60s %s\n".formatted(library, of(library)));
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        for (ZipEntry entry : zip.stream().filter(each -> isLegal(each.getName())).toList()) {
          Path own = Files.createDirectories(folder.resolve(library));
          Files.copy(
              zip.getInputStream(entry), own.resolve(Path.of(entry.getName()).getFileName()));
        }
      }
    }
    Files.writeString(folder.resolve("INDEX.txt"), index);
    for (String part : List.of("console", "manual")) {
      Files.write(
          folder.resolve(part.toUpperCase(Locale.ROOT) + ".txt"),
          Files.readAllBytes(SERVED.resolve(part).resolve("licences.txt")));
    }
    Files.write(folder.resolve("Apache-2.0.txt"), Files.readAllBytes(Path.of("LICENSE")));
    Files.write(folder.resolve("NOTICES.txt"), Files.readAllBytes(KNOWN.resolve("NOTICES.txt")));
  }

  private static String of(String library) throws IOException {
    Path list = KNOWN.resolve("libraries.txt");
    for (String line : Files.readAllLines(list)) {
      String[] sides = line.split(": ", 2);
      if (!line.startsWith("#")
          && Stream.of(sides[1].split(" "))
              .anyMatch(name -> (library + "-").startsWith(name + "-"))) {
        return sides[0];
      }
    }
    throw new IOException("add the licence of " + library + " to " + list);
  }
}

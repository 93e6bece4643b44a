import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Prints the CycloneDX file of the Maven plugin, corrected to what the archive contains. Called by
 * assemble.sh: {@code BillOfMaterials.java CHECKOUT UNPACKED-ARCHIVE}.
 */
final class BillOfMaterials {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern CLASSIFIER = Pattern.compile("classifier=([^&]+)");
  private static final Pattern COORDINATES =
      Pattern.compile("META-INF/maven/([^/]+)/([^/]+)/pom.properties");
  private static final Pattern NETTY_OF_GRPC =
      Pattern.compile("META-INF/native-image/io.grpc.netty.shaded.io.netty/([^/]+)/.*");
  private static final String NETTY_VERSIONS =
      "META-INF/io.grpc.netty.shaded.io.netty.versions.properties";

  private record Library(String group, String name, String version) {
    String purl() {
      return "pkg:maven/%s/%s@%s".formatted(group, name, version);
    }
  }

  private final ArrayNode components;
  private final ArrayNode dependencies;

  private BillOfMaterials(JsonNode bom) {
    components = bom.withArrayProperty("components");
    dependencies = bom.withArrayProperty("dependencies");
  }

  public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
    Path server = Path.of(arguments[0], "broker-server");
    JsonNode bom = JSON.readTree(server.resolve("node/target/bom.json").toFile());
    BillOfMaterials bill = new BillOfMaterials(bom);
    bill.keepShippedJars(Path.of(arguments[1], "lib"));
    bill.addShadedLibraries(Path.of(arguments[1], "lib"));
    bill.addNpmPackages(JSON.readTree(server.resolve("console/package-lock.json").toFile()));
    JSON.writerWithDefaultPrettyPrinter().writeValue(System.out, bom);
  }

  /** Packaging omits some jars and repacks others, so Maven's list and hashes do not hold. */
  private void keepShippedJars(Path folder) throws IOException, NoSuchAlgorithmException {
    Set<Path> unlisted;
    try (Stream<Path> jars = Files.list(folder)) {
      unlisted = jars.collect(Collectors.toCollection(HashSet::new));
    }
    Set<JsonNode> omitted = new HashSet<>();
    for (JsonNode component : components) {
      Path jar = folder.resolve(fileName(component));
      if (unlisted.remove(jar)) {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
        replaceHashes((ObjectNode) component, HexFormat.of().formatHex(hash));
      } else {
        omitted.add(component.required("bom-ref"));
      }
    }
    if (!unlisted.isEmpty()) {
      throw new IOException("the bill of materials lacks " + unlisted);
    }
    components.removeIf(component -> omitted.contains(component.required("bom-ref")));
    omitted.forEach(this::removeFromGraph);
  }

  /** A jar is modified if it is not the one that Maven fetched. */
  private static void replaceHashes(ObjectNode component, String hash) {
    ArrayNode hashes = component.withArrayProperty("hashes");
    if (!hashes.findValuesAsText("content").contains(hash)) {
      component.put("modified", true);
      component.putObject("pedigree").put("notes", "Repackaged by Tern's build.");
    }
    hashes.removeAll().addObject().put("alg", "SHA-256").put("content", hash);
  }

  /** Lists each library inside a jar as a dependency of that jar, so that scanners see it. */
  private void addShadedLibraries(Path folder) throws IOException {
    for (JsonNode jar : components.valueStream().toList()) {
      String owner = jar.required("bom-ref").asText();
      for (Library library : librariesIn(folder.resolve(fileName(jar)))) {
        if (!library.name().equals(jar.required("name").asText())) {
          String reference = owner + "#" + library.group() + "/" + library.name();
          ObjectNode component = components.addObject().put("type", "library");
          component.put("bom-ref", reference).put("group", library.group());
          component.put("name", library.name()).put("version", library.version());
          component.put("purl", library.purl()).put("description", "Inside " + fileName(jar));
          dependenciesOf(owner::equals).add(reference);
        }
      }
    }
  }

  /** The libraries that have left their Maven coordinates in the jar, and gRPC's copy of Netty. */
  private static Set<Library> librariesIn(Path file) throws IOException {
    Set<Library> found = new TreeSet<>(Comparator.comparing(Library::purl));
    try (ZipFile jar = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        Matcher maven = COORDINATES.matcher(entry.getName());
        Matcher netty = NETTY_OF_GRPC.matcher(entry.getName());
        if (maven.matches()) {
          found.add(new Library(maven.group(1), maven.group(2), property(jar, entry, "version")));
        } else if (netty.matches()) {
          String version = property(jar, jar.getEntry(NETTY_VERSIONS), "netty-common.version");
          found.add(new Library("io.netty", netty.group(1), version));
        }
      }
    }
    return found;
  }

  private static String property(ZipFile jar, ZipEntry entry, String name) throws IOException {
    Properties properties = new Properties();
    properties.load(jar.getInputStream(entry));
    return Objects.requireNonNull(properties.getProperty(name), entry.getName());
  }

  private ArrayNode dependenciesOf(Predicate<String> reference) {
    return dependencies
        .valueStream()
        .filter(each -> reference.test(each.required("ref").asText()))
        .findFirst()
        .orElseThrow()
        .withArrayProperty("dependsOn");
  }

  /** Whatever depended on the component now depends on its dependencies. */
  private void removeFromGraph(JsonNode reference) {
    List<JsonNode> inherited =
        dependencies
            .valueStream()
            .filter(each -> each.required("ref").equals(reference))
            .flatMap(each -> each.path("dependsOn").valueStream())
            .toList();
    dependencies.removeIf(each -> each.required("ref").equals(reference));
    for (JsonNode each : dependencies) {
      ArrayNode dependsOn = each.withArrayProperty("dependsOn");
      List<JsonNode> replaced =
          dependsOn
              .valueStream()
              .flatMap(one -> one.equals(reference) ? inherited.stream() : Stream.of(one))
              .distinct()
              .toList();
      dependsOn.removeAll().addAll(replaced);
    }
  }

  private static String fileName(JsonNode component) {
    Matcher classifier = CLASSIFIER.matcher(component.required("purl").asText());
    return "%s-%s%s.jar"
        .formatted(
            component.required("name").asText(),
            component.required("version").asText(),
            classifier.find() ? "-" + classifier.group(1) : "");
  }

  /** The same packages whose licences the console and the manual serve. */
  private void addNpmPackages(JsonNode lock) {
    ArrayNode ofConsole = dependenciesOf(reference -> reference.contains("/tern-console@"));
    for (Map.Entry<String, JsonNode> entry : lock.required("packages").properties()) {
      String name = entry.getKey().replaceFirst(".*node_modules/", "");
      JsonNode details = entry.getValue();
      if (name.isEmpty() || details.path("dev").asBoolean()) {
        continue;
      }
      String version = details.required("version").asText();
      String purl = "pkg:npm/" + name.replace("@", "%40") + "@" + version;
      ObjectNode component = components.addObject().put("type", "library").put("bom-ref", purl);
      component.put("name", name).put("version", version).put("purl", purl);
      component.putArray("licenses").addObject().set("expression", details.required("license"));
      ofConsole.add(purl);
    }
  }
}

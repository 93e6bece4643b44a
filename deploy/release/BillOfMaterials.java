import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the CycloneDX file of the Maven plugin, corrected to what the archive contains. Called by
 * assemble.sh: {@code BillOfMaterials.java CHECKOUT UNPACKED-ARCHIVE}.
 */
final class BillOfMaterials {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern CLASSIFIER = Pattern.compile("classifier=([^&]+)");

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
        ArrayNode hashes = component.withArrayProperty("hashes").removeAll();
        hashes.addObject().put("alg", "SHA-256").put("content", HexFormat.of().formatHex(hash));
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
    ArrayNode ofConsole =
        dependencies
            .valueStream()
            .filter(each -> each.required("ref").asText().contains("/tern-console@"))
            .findFirst()
            .orElseThrow()
            .withArrayProperty("dependsOn");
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

package io.tern.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Kubernetes takes what the chart makes, for all sizes, examples and versions. */
class RenderedTest {
  /** What ops.md's own control plane is, the one before pods knew their zones, and a new one. */
  private static final List<String> VERSIONS = List.of("1.20.2", "1.30.0", Chart.KUBERNETES);

  @TempDir private Path scratch = Path.of("");

  static List<Path> examples() {
    return Chart.examples();
  }

  @ParameterizedTest
  @CsvSource({"1", "3", "5", "6", "9"})
  void everySizeIsValid(int replicas) {
    Path values = Chart.write(Map.of("replicas", replicas), scratch.resolve("values.yaml"));
    isValid(values);
    assertThat(Chart.lint(Chart.read(values), scratch).isFailed()).isFalse();
    Rendered pods = Rendered.of(values);
    assertThat(pods.at("StatefulSet", "spec", "replicas")).isEqualTo(replicas);
    assertThat(pods.at("PodDisruptionBudget", "spec", "maxUnavailable")).isEqualTo(1);
  }

  /** Else a node that is alone would be restarted while others copy what it has. */
  @Test
  void podsStayWhenTheirNumberChanges() {
    assertThat(pods(1).at("StatefulSet", "spec", "template"))
        .isEqualTo(pods(3).at("StatefulSet", "spec", "template"));
  }

  private Rendered pods(int replicas) {
    return Rendered.of(
        Chart.write(Map.of("replicas", replicas), scratch.resolve("size-" + replicas + ".yaml")));
  }

  /** An older image refuses the key. */
  @Test
  void theDefinitionsNameStreamsOnlyIfThereAreAny() {
    for (String kind : List.of("queues", "streams")) {
      Map<String, Object> values = Map.of("definitions", Map.of(kind, Map.of("a", Map.of())));
      Path file = Chart.write(values, scratch.resolve(kind + ".yaml"));
      String text =
          Rendered.of(file).objects().stream()
              .filter(object -> "ConfigMap".equals(object.get("kind")))
              .map(object -> String.valueOf(Chart.map(object.get("data")).get("definitions.yaml")))
              .filter(content -> content.startsWith("format: tern\n"))
              .findFirst()
              .orElseThrow();
      assertThat(text).contains(kind + ":\n  a: {}");
      assertThat(text.contains("streams")).isEqualTo(kind.equals("streams"));
    }
  }

  /** Kubernetes refuses to change one. */
  @Test
  void aChangedJobHasAnotherName() {
    Map<String, Object> definitions = Map.of("queues", Map.of("orders", Map.of()));
    Set<Object> names = new HashSet<>();
    for (Map<String, Object> more :
        List.<Map<String, Object>>of(
            Map.of(),
            Map.of("nodeSelector", Map.of("disk", "ssd")),
            Map.of("patches", Map.of("definitionsJob", Map.of("spec", Map.of("suspend", true)))))) {
      Map<String, Object> values = new HashMap<>(more);
      values.put("definitions", definitions);
      // Else there is another Job, for users and keys.
      values.put("access", Map.of("makeSecret", false));
      Path file = Chart.write(values, scratch.resolve("job-" + names.size() + ".yaml"));
      names.add(Rendered.of(file).at("Job", "metadata", "name"));
    }
    assertThat(names).hasSize(3);
  }

  /** A tool that only renders the chart would make another master key and authority each time. */
  @Test
  void withoutALookAtTheClusterNothingIsMadeThatMustStay() {
    assertThat(pods(3).environment())
        .containsEntry("TERN_ACCESS", "closed")
        .containsKey("TERN_ROOT_ACCESS_KEY")
        .doesNotContainKeys("TERN_MASTER_KEY_FILE", "TERN_NODE_TLS");
  }

  /** So it is after "helm upgrade --reuse-values" of a release that did not know them. */
  @Test
  void newerValuesMayBeMissing() throws IOException {
    Path values =
        Files.writeString(
            scratch.resolve("old.yaml"),
            """
            access: null
            tls: null
            encryption: null
            backup: null
            restore: null
            rescue: null
            podSecurityContext: null
            commonLabels: null
            """);
    assertThat(Rendered.of(values)).isEqualTo(pods(3));
  }

  @Test
  void nodesGetWhatCertManagerMakes() {
    Rendered rendered = Rendered.of(Chart.FOLDER.resolve("examples").resolve("cert-manager.yaml"));
    assertThat(rendered.objects())
        .filteredOn(object -> "Certificate".equals(object.get("kind")))
        .extracting(object -> Chart.map(object.get("spec")).get("secretName"))
        .containsExactlyInAnyOrder("tern-ca", "tern-nodes-tls", "tern-clients-tls");
    assertThat(String.valueOf(rendered.at("StatefulSet", "spec", "template", "spec", "volumes")))
        .contains("tern-nodes-tls", "tern-clients-tls", "queues-master-key", "queues-root")
        .doesNotContain("tern-ca");
    assertThat(rendered.environment())
        .containsEntry("TERN_NODE_TLS", "require")
        .containsEntry("TERN_TLS_CLIENTS", "required");
  }

  @ParameterizedTest
  @MethodSource("examples")
  void everyExampleIsValid(Path values) {
    isValid(values);
    assertThat(Chart.lint(Chart.read(values), scratch))
        .satisfies(
            result -> assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse());
  }

  @Test
  void objectsThatKubernetesWouldRefuseAreFound() {
    assertThat(problem(Map.of("spec", Map.of("serviceNam", "tern")))).contains("serviceNam");
    Object container = Map.of("name", "tern", "imag", "tern");
    assertThat(problem(podWith(container))).contains("imag");
    Object variable = Map.of("name", "A", "value", 1);
    assertThat(problem(podWith(Map.of("name", "tern", "env", List.of(variable)))))
        .contains("value");
  }

  private static void isValid(Path values) {
    for (String version : VERSIONS) {
      assertThat(Chart.objects(values, version))
          .hasSizeGreaterThan(3)
          .allSatisfy(object -> assertThat(KubernetesSchemas.problem(object)).isEmpty());
    }
  }

  private static Map<String, Object> podWith(Object container) {
    return Map.of(
        "spec", Map.of("template", Map.of("spec", Map.of("containers", List.of(container)))));
  }

  private static String problem(Map<String, Object> more) {
    Map<String, Object> object =
        new HashMap<>(Map.of("apiVersion", "apps/v1", "kind", "StatefulSet"));
    object.putAll(more);
    return KubernetesSchemas.problem(object).orElse("");
  }
}

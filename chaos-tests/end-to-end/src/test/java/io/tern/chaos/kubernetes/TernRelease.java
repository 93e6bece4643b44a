package io.tern.chaos.kubernetes;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.UpgradeCommand;
import io.tern.chaos.container.Shell;
import io.tern.setup.Checkout;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.opentest4j.TestAbortedException;

/**
 * The chart, installed on the Kubernetes that KUBECONFIG names, with the image that TERN_IMAGE
 * names. Both are needed, so that nobody's cluster is used by accident.
 */
final class TernRelease implements AutoCloseable {
  private static final String NAME = "tern";
  private static final int HTTP_PORT = 9324;
  private static final Duration SETTLED_WITHIN = Duration.ofMinutes(10);
  private static final Path CHART =
      Path.of(
          System.getenv().getOrDefault("UNPACKED_RELEASE", Checkout.ROOT.toString()),
          "deploy/helm/tern");
  private static final Path VALUES =
      Checkout.tests("end-to-end/src/test/resources", "kubernetes.yaml");
  private static final Path ACCESS = VALUES.resolveSibling("kubernetes-access.yaml");
  private static final String LAST_RELEASE = "3c2aeee2";
  private static final String NODES = "--selector=app.kubernetes.io/component=node";

  private final Path kubeConfig;
  private final Kubectl kubectl;
  private final String release;
  private final Map<String, Object> values = new HashMap<>();
  private String image;
  private Path chart = CHART;

  private TernRelease(Path kubeConfig, String image, Kubectl kubectl, String release) {
    this.kubeConfig = kubeConfig;
    this.image = image;
    this.kubectl = kubectl;
    this.release = release;
  }

  /** Three ready nodes in a namespace of their own; skips the test where there is no cluster. */
  static TernRelease install() {
    return planned().installed(3);
  }

  /**
   * The same with the chart of the last release, and its image that TERN_OLD_IMAGE names. That
   * cluster has no authentication, encryption or TLS.
   *
   * @param folder where that chart may lie
   */
  static TernRelease installLastRelease(Path folder) {
    String image = System.getenv("TERN_OLD_IMAGE");
    if (image == null) {
      throw new TestAbortedException("TERN_OLD_IMAGE is not set");
    }
    String unpack = "git -C .. archive $0:deploy/helm tern | tar -x -C \"$1\"";
    Shell.run(
        SETTLED_WITHIN, Map.of(), List.of("sh", "-c", unpack, LAST_RELEASE, folder.toString()));
    TernRelease old = planned();
    old.chart = folder.resolve(NAME);
    old.image = image;
    old.values.putAll(
        Map.of("access.mode", "open", "encryption.makeSecret", false, "tls.nodes", "none"));
    return old.installed(3);
  }

  void upgradeToThisVersion() {
    chart = CHART;
    image = Objects.requireNonNull(System.getenv("TERN_IMAGE"));
    upgrade();
  }

  private static TernRelease planned() {
    String kubeConfig = System.getenv("KUBECONFIG");
    String image = System.getenv("TERN_IMAGE");
    if (kubeConfig == null || image == null) {
      System.out.println("kubernetes: skipped, because KUBECONFIG or TERN_IMAGE is not set");
      throw new TestAbortedException("KUBECONFIG or TERN_IMAGE is not set");
    }
    Kubectl kubectl = new Kubectl("tern-test-" + UUID.randomUUID().toString().substring(0, 8));
    kubectl.run("create", "namespace", kubectl.namespace());
    kubectl.run("create", "secret", "generic", "tests", "--from-literal=secret-key=test");
    return new TernRelease(Path.of(kubeConfig), image, kubectl, NAME);
  }

  /** Another cluster in the same namespace, of one node. */
  TernRelease another(String release) {
    return new TernRelease(kubeConfig, image, kubectl, release).installed(1);
  }

  /** Leaves nothing behind when that does not work. */
  private TernRelease installed(int replicas) {
    try {
      set("replicas", replicas);
      awaitJobs();
      return this;
    } catch (RuntimeException | AssertionError failed) {
      close();
      throw failed;
    }
  }

  Kubectl kubectl() {
    return kubectl;
  }

  /** Installs or upgrades it with one more value changed, and waits until all nodes are ready. */
  void set(String key, Object value) {
    set(Map.of(key, value));
  }

  /** Upgrades it with all these values changed. */
  void set(Map<String, Object> changes) {
    values.putAll(changes);
    upgrade();
  }

  /** Upgrades it without values that were set. */
  void unset(String... keys) {
    values.keySet().removeAll(List.of(keys));
    upgrade();
  }

  /** What is set now, for {@link #back}. */
  Map<String, Object> values() {
    return Map.copyOf(values);
  }

  /** Upgrades it to the values of an earlier time, as helm rollback does. */
  void back(Map<String, Object> earlier) {
    values.clear();
    set(earlier);
  }

  private void upgrade() {
    int tag = image.lastIndexOf(':');
    UpgradeCommand upgrade =
        new Helm(chart)
            .upgrade()
            .install()
            .withName(release)
            .withNamespace(kubectl.namespace())
            .withKubeConfig(kubeConfig)
            .withValuesFile(VALUES)
            .set("image.repository", image.substring(0, tag))
            .set("image.tag", image.substring(tag + 1));
    if (chart.equals(CHART)) {
      upgrade.withValuesFile(ACCESS);
    }
    values.forEach(upgrade::set);
    var _ = upgrade.call();
    awaitReady();
  }

  void awaitReady() {
    kubectl.run("rollout", "status", "statefulset/" + name(), "--timeout=14m");
  }

  /** Waits until what the values declare is there. */
  void awaitJobs() {
    if (!kubectl.objects("jobs", ofRelease()).isEmpty()) {
      kubectl.run("wait", "jobs", ofRelease(), "--for=condition=complete", "--timeout=14m");
    }
  }

  /** The Secrets that the chart made, each with its content. */
  Map<String, String> secrets() {
    return kubectl.objects("secrets", ofRelease()).stream()
        .collect(
            Collectors.toMap(
                each -> each.at("/metadata/name").asText(), each -> each.at("/data").toString()));
  }

  private String ofRelease() {
    return "--selector=app.kubernetes.io/instance=" + release;
  }

  /** Waits until no partition gets or loses a replica. */
  void awaitSettled() {
    await("nothing moves")
        .atMost(SETTLED_WITHIN)
        .pollInterval(Duration.ofSeconds(5))
        .until(() -> tern("cluster", "status").contains(" 0 partitions get or lose a replica"));
  }

  /** Takes nodes out for good, and with them their disks: what left may not come back. */
  void remove(int replicas, String... nodes) {
    for (String node : nodes) {
      tern("cluster", "remove", node);
    }
    set(Map.of("replicas", replicas, "scaleDownTo", replicas));
    for (String node : nodes) {
      kubectl.run("delete", "persistentvolumeclaim", "data-" + node);
    }
  }

  /** Of its objects: as the chart calls them. */
  private String name() {
    return release.equals(NAME) ? NAME : release + "-" + NAME;
  }

  /** Where clients reach the nodes from outside: any machine passes on to any ready node. */
  URI endpoint() {
    return endpoint(name());
  }

  /** The same by way of some Service. */
  URI endpoint(String service) {
    JsonNode found = kubectl.json("get", "service", service, "--output=json");
    for (JsonNode port : found.at("/spec/ports")) {
      if (port.get("port").asInt() == HTTP_PORT) {
        return URI.create("http://%s:%d".formatted(address(), port.get("nodePort").asInt()));
      }
    }
    throw new AssertionError("no port for clients: " + found);
  }

  private String address() {
    for (JsonNode address : kubectl.objects("nodes").getFirst().at("/status/addresses")) {
      if (address.get("type").asText().equals("InternalIP")) {
        return address.get("address").asText();
      }
    }
    throw new AssertionError("the machine has no address");
  }

  List<JsonNode> pods() {
    return kubectl.objects("pods", NODES + ",app.kubernetes.io/instance=" + release);
  }

  /** Name of each pod to its id, which another one of that name has not. */
  Map<String, String> podIds() {
    return pods().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.at("/metadata/name").asText(), pod -> pod.at("/metadata/uid").asText()));
  }

  /** Runs the command tern in the first pod. */
  String tern(String... arguments) {
    List<String> line =
        new ArrayList<>(
            List.of("exec", name() + "-0", "--container=tern", "--", "java", "-Xmx64m", "-jar"));
    line.add("/opt/tern/tern.jar");
    line.addAll(List.of(arguments));
    return kubectl.run(line.toArray(String[]::new));
  }

  /** Disks stay; to set a value installs it again. */
  void uninstall() {
    var _ =
        Helm.uninstall(release)
            .ignoreNotFound()
            .withNamespace(kubectl.namespace())
            .withKubeConfig(kubeConfig)
            .call();
  }

  @Override
  public void close() {
    uninstall();
    if (release.equals(NAME)) {
      Shell.attempt("kubectl", "delete", "namespace", kubectl.namespace(), "--wait=false");
    }
  }
}

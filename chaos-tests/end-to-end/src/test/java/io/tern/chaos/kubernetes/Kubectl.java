package io.tern.chaos.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.chaos.container.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;

/** The command kubectl in one namespace of the Kubernetes that KUBECONFIG names. */
record Kubectl(String namespace) {
  private static final Duration PATIENCE = Duration.ofMinutes(15);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Runs it to its end and returns what it printed; fails when it fails. */
  String run(String... arguments) {
    return Shell.run(PATIENCE, Map.of(), line(arguments));
  }

  JsonNode json(String... arguments) {
    String printed = run(arguments);
    try {
      return JSON.readTree(printed);
    } catch (JsonProcessingException e) {
      throw new AssertionError(printed, e);
    }
  }

  /** The objects of a kind, with what else the command is to be told. */
  List<JsonNode> objects(String... kindAndSelector) {
    List<String> arguments = new ArrayList<>(List.of("get", "--output=json"));
    arguments.addAll(List.of(kindAndSelector));
    JsonNode items = json(arguments.toArray(String[]::new)).get("items");
    return StreamSupport.stream(items.spliterator(), false).toList();
  }

  /** Asks for it as kubectl drain does, which has no way to name a single pod. */
  Shell.Result evict(String pod) {
    Map<String, Object> eviction =
        Map.of(
            "apiVersion", versionOfEvictions(),
            "kind", "Eviction",
            "metadata", Map.of("name", pod, "namespace", namespace));
    try {
      Path file = Files.createTempFile("eviction", ".json");
      try {
        JSON.writeValue(file.toFile(), eviction);
        String path = "/api/v1/namespaces/%s/pods/%s/eviction".formatted(namespace, pod);
        return Shell.attempt("kubectl", "create", "--raw=" + path, "--filename=" + file);
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kubernetes before 1.22 knows another one than those after it. */
  private String versionOfEvictions() {
    for (JsonNode resource : json("get", "--raw=/api/v1").get("resources")) {
      if (resource.get("name").asText().equals("pods/eviction")) {
        return resource.get("group").asText() + "/" + resource.get("version").asText();
      }
    }
    throw new AssertionError("this Kubernetes evicts no pods");
  }

  private List<String> line(String... arguments) {
    List<String> line = new ArrayList<>(List.of("kubectl", "--namespace=" + namespace));
    line.addAll(List.of(arguments));
    return line;
  }
}

package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.setup.Checkout;
import io.tern.setup.CondaPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * OpenTofu with the AWS provider, both from conda-forge, in a copy of one stack of {@link #STACKS}.
 * It talks to the cluster on loopback only. The output of each command stays in its folder.
 */
public final class OpenTofu {
  private static final Path STACKS = Checkout.tests("clients", "terraform");
  private static final String PROGRAM = "opentofu=1.11.5";
  private static final String PROVIDER = "terraform-provider-aws=6.46.0";
  private static final Duration PATIENCE = Duration.ofMinutes(20);

  private final Path program = program();
  private final Path mirror = plugins();
  private final Path folder;
  private final Map<String, String> environment = new HashMap<>();
  private int commands;

  OpenTofu(String stack, Visitor caller) throws IOException {
    folder = Files.createTempDirectory(Checkout.tests("target"), "tofu-" + stack);
    Files.copy(STACKS.resolve("provider.tf"), folder.resolve("provider.tf"));
    try (Stream<Path> files = Files.list(STACKS.resolve(stack))) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(file.getFileName()));
      }
    }
    // With only a mirror, OpenTofu asks no registry.
    Files.writeString(
        folder.resolve(".tofurc"),
        "provider_installation {\n  filesystem_mirror { path = \"" + mirror + "\" }\n}\n");
    List<String> endpoints =
        caller.node().nodes().stream().map(node -> node.address().endpoint().toString()).toList();
    environment.put("HOME", folder.toString());
    environment.put("TF_CLI_CONFIG_FILE", folder.resolve(".tofurc").toString());
    environment.put("TF_VAR_endpoints", "[\"" + String.join("\",\"", endpoints) + "\"]");
    environment.put("TF_INPUT", "0");
    environment.put("CHECKPOINT_DISABLE", "1");
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AWS_ENDPOINT_URL", endpoints.getFirst());
    environment.put("AWS_ACCESS_KEY_ID", caller.key());
    environment.put("AWS_SECRET_ACCESS_KEY", caller.secret());
  }

  public static Path program() {
    return CondaPackage.install(PROGRAM).resolve("bin/tofu");
  }

  /** The folder with the AWS provider. */
  public static Path plugins() {
    return CondaPackage.install(PROVIDER).resolve("plugins");
  }

  /** Installs both packages, or skips the test, before it starts a cluster. */
  static void install() {
    List.of(PROGRAM, PROVIDER).forEach(CondaPackage::install);
  }

  /** Applies the stack, and checks that a second plan is empty. */
  void apply(String... options) {
    if (commands == 0) {
      run("init");
    }
    run("apply -auto-approve -parallelism=50 " + String.join(" ", options));
    // The exit code is 2 if the plan has changes.
    run("plan -detailed-exitcode -parallelism=50 " + String.join(" ", options));
  }

  void destroy(String... options) {
    run("destroy -auto-approve -parallelism=50 " + String.join(" ", options));
  }

  String output(String name) throws IOException {
    return new ObjectMapper()
        .readTree(folder.resolve("terraform.tfstate").toFile())
        .at("/outputs/" + name + "/value")
        .asText();
  }

  private void run(String words) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of((words.strip() + " -no-color").split(" ", -1)));
    Path log = folder.resolve(++commands + "-" + command.get(1) + ".log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    try {
      Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
      try {
        assertThat(process.waitFor(PATIENCE) ? process.exitValue() : -1)
            .as("tofu %s%n%s", words, Files.readString(log))
            .isZero();
      } finally {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
      }
    } catch (IOException | InterruptedException failure) {
      throw new AssertionError(failure);
    }
  }
}

package io.tern.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.container.Shell;
import io.tern.setup.Checkout;
import io.tern.setup.CondaPackage;
import io.tern.setup.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The clients that are not Java, each a script of chaos-tests/clients that ends with 1 at its first
 * failed case. chaos-tests/clients/install.sh installs what they need. Against three nodes:
 * ReadmeTest and GuidesTest have them on one, the AWS CLI with each landing.
 */
@Tag("system")
@Tag("once")
@OnEachDeployment(nodes = 3)
class ClientsTest {
  private static final Path SCRIPTS = Checkout.tests("clients");
  private static final String BOTO3 = "boto3=1.43.107";
  private static final String CLI = "awscli=2.36.47";

  /** Old on purpose: for machines whose own boto3 no longer speaks AWS Query to SQS. */
  private static final String QUERY_BOTO3 = "boto3=1.26.165";

  private static final String PRINT_PROTOCOL =
      "import botocore.session as s; print(s.get_session().get_service_model('sqs').protocol)";
  private static final long MAX_SECONDS = 180;

  private final Deployment service;

  ClientsTest(Deployment service) {
    this.service = service;
  }

  @Test
  void javaScriptSdk() throws Exception {
    needs(SCRIPTS.resolve("javascript").resolve("node_modules"));
    run("javascript", "node", "javascript/conformance.js");
  }

  @Test
  void boto3OfDebianSpeaksQuery() throws Exception {
    boolean isOld = Shell.run(Programs.python(), "-c", PRINT_PROTOCOL).equals("query");
    String python = isOld ? Programs.python() : fromConda(QUERY_BOTO3, "python");
    run("boto3-query", python, "python/conformance.py", "query");
  }

  @Tag("clients")
  @Test
  void commandLineOfDebianSpeaksQuery() throws Exception {
    run("cli-query", "sh", "cli/conformance.sh", Programs.aws());
  }

  @Test
  void javaScriptSdkAndValidatorOfNotifications() throws Exception {
    needs(SCRIPTS.resolve("javascript").resolve("node_modules"));
    run("javascript-sns", "node", "javascript/conformance_sns.js");
  }

  @Tag("clients")
  @Test
  void boto3OfDebianOnTopics() throws Exception {
    run("boto3-sns-debian", Programs.python(), "python/conformance_sns.py");
  }

  @Test
  void boto3OfDebianInARole() throws Exception {
    run(
        "boto3-sts-debian",
        Programs.python(),
        "python/conformance_sts.py",
        ClosedRun.isOn() ? "closed" : "open");
  }

  @Test
  void boto3OfDebianOnLeaseTables() throws Exception {
    run("boto3-tables-debian", Programs.python(), "python/lease_tables.py");
  }

  @Test
  void boto3OnTopics() throws Exception {
    run("boto3-sns", fromConda(BOTO3, "python"), "python/conformance_sns.py");
  }

  @Tag("clients")
  @Test
  void commandLineOfDebianOnTopics() throws Exception {
    run("cli-sns", "sh", "cli/conformance_sns.sh", Programs.aws());
  }

  @Test
  void boto3ThatSpeaksJson() throws Exception {
    run("boto3-json", fromConda(BOTO3, "python"), "python/conformance.py", "json");
  }

  @Tag("clients")
  @Test
  void commandLineThatSpeaksJson() throws Exception {
    run("cli-json", "sh", "cli/conformance.sh", fromConda(CLI, "aws"));
  }

  /** A fixed release, whatever the machine has. */
  private static String fromConda(String spec, String program) {
    return CondaPackage.install(spec).resolve("bin").resolve(program).toString();
  }

  private void run(String name, String... script) throws Exception {
    List<String> command = new ArrayList<>(List.of(script));
    service.endpoints().stream().map(URI::toString).forEach(command::add);
    Path log = log(name + "-" + service.toString().replace(' ', '-'));
    int exitCode = exitCode(command, log);
    assertThat(exitCode).as(command + "\n" + Files.readString(log)).isZero();
  }

  private static int exitCode(List<String> command, Path log) throws Exception {
    Process process =
        new ProcessBuilder(command)
            .directory(SCRIPTS.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (!process.waitFor(MAX_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new AssertionError(command + " does not end\n" + Files.readString(log));
    }
    return process.exitValue();
  }

  private static Path log(String name) throws IOException {
    return Files.createDirectories(Checkout.tests("target", "clients")).resolve(name + ".log");
  }

  private static void needs(Path installed) {
    if (!Files.exists(installed)) {
      throw new AssertionError(installed + " is missing; run chaos-tests/clients/install.sh");
    }
  }
}

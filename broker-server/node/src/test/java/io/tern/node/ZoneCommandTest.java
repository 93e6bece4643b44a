package io.tern.node;

import static io.tern.recording.RecordingServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.command.output.Console;
import io.tern.recording.RecordingServer;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code tern cluster zone} against something that answers as Kubernetes does. */
class ZoneCommandTest {
  @TempDir private Path folder = Path.of("");
  private final StringWriter printed = new StringWriter();
  private final RecordingServer kubernetes = RecordingServer.start();

  @BeforeEach
  void start() throws IOException {
    Files.writeString(folder.resolve("token"), "secret\n");
    answer("in-zone", "{\"metadata\": {\"labels\": {\"topology.kubernetes.io/zone\": \"eu-1a\"}}}");
    answer("plain", "{\"metadata\": {\"labels\": {\"kubernetes.io/os\": \"linux\"}}}");
  }

  @AfterEach
  void stop() {
    kubernetes.close();
  }

  @Test
  void theLabelOfTheMachineIsTheZone() throws IOException {
    Path file = folder.resolve("node.properties");
    run("in-zone", "--file", file.toString(), "--text", "cluster=n1/{zone}=a:1:2,n2/{zone}=b:1:2");
    assertThat(printed).hasToString("eu-1a\n");
    assertThat(file).hasContent("cluster=n1/eu-1a=a:1:2,n2/eu-1a=b:1:2");
  }

  /** Kubernetes writes it bare; people who try the command save one as they save everything. */
  @Test
  void aTokenIsReadAsItWasSaved() throws IOException {
    for (String token : List.of("\uFEFFsecret", "\uFEFFsecret\r\n", "\uFEFF  secret\n\n")) {
      Files.writeString(folder.resolve("token"), token);
      run("in-zone");
    }
    assertThat(printed).hasToString("eu-1a\n".repeat(3));
  }

  @Test
  void aMachineWithoutTheLabelIsAZoneOfItsOwn() throws IOException {
    run("plain");
    assertThat(printed).hasToString("plain\n");
  }

  @Test
  void aRefusalIsToldInOneLine() {
    assertThatThrownBy(() -> run("unknown"))
        .isInstanceOf(CommandFailure.class)
        .hasMessage("Kubernetes answers 404 when asked for the machine \"unknown\"");
  }

  private void run(String... arguments) throws IOException {
    Console console =
        new Console(
            new PrintWriter(printed, true),
            new PrintWriter(printed, true),
            InputStream.nullInputStream(),
            () -> false);
    ZoneCommand command = new ZoneCommand(console);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--api=" + kubernetes.url());
    all.add("--service-account=" + folder);
    var _ = new CommandLine(command).parseArgs(all.toArray(String[]::new));
    assertThat(command.call()).isZero();
  }

  private void answer(String machine, String json) {
    kubernetes.handle(
        "/api/v1/nodes/" + machine,
        exchange -> {
          boolean known =
              "Bearer secret".equals(exchange.getRequestHeaders().getFirst("Authorization"));
          respond(exchange, known ? 200 : 401, json);
        });
  }
}

package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.command.Branch;
import io.tern.command.TernCommands;
import io.tern.command.output.Console;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A start that cannot be is told in one line: the option, its value, where that came from. */
class StartMistakesTest {
  private static final List<String> PORTS =
      List.of("--port", "--admin-port", "--peer-port", "--raft-port", "--grpc-port");

  @TempDir private Path folder = Path.of("");

  /** How a start ended, and what it said. */
  private record Told(int exit, String line) {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--port|x",
        "--port|80000",
        "--admin-port|-1",
        "--peer-port|1.5",
        "--raft-port|99999",
        "--grpc-port|many",
        "--account|12",
        "--account|12345678901x",
        "--region|eu west",
        "--base-url|localhost",
        "--cors-origin|localhost:3000",
        "--partitions|-1",
        "--partitions|100000",
        "--snapshot-log-bytes|0",
        "--election-timeout-millis|499",
        "--election-timeout-millis|30001",
        "--log-format|xml",
        "--stop-within-seconds|1",
        "--stop-notice-seconds|-1",
        "--trace-endpoint|collector:4318",
        "--trace-sampling-ratio|2",
        "--delivery-allow|10.0.0",
        "--delivery-ca|absent.pem",
        "--definitions|absent.yaml",
        "--lambda-url|functions",
        "--sms-url|gateway",
        "--push-url|gateway",
        "--firehose-store|minio",
      })
  void aWrongValueIsNamedWithItsOption(String option, String value) {
    Told told = start(Map.of(), option, value);
    assertThat(told.exit()).as(told.line()).isIn(1, 2);
    assertThat(told.line()).contains(option).contains(value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "--signing-key absent.pem --signing-certificate b|--signing-key: there is no file absent.pem",
        "--signing-key absent.pem|--signing-certificate",
        "--smtp-host mail|--smtp-from",
        "--smtp-host mail --smtp-from nobody@|--smtp-from is 'nobody@'",
        "--smtp-host mail --smtp-from a@b.example --smtp-port 0|--smtp-port is 0",
        "--smtp-host mail --smtp-from a@b.example --smtp-security SSL|--smtp-security",
        "--cluster n1|'n1' is not a member",
        "--cluster n2/a=127.0.0.1:1:2|no member is called 'n1'",
        "--cluster-dns nodes --cluster-size 0|--cluster-size",
        "--cluster-dns nodes --host 0.0.0.0|--advertise",
        "--cluster n1/a=127.0.0.1:1:2 --node-tls accept|needs --cluster-secret-file or --node-certificate",
        "--cluster-secret-file absent|--cluster-secret-file absent does not exist",
        "--cluster-secret-file a --node-tls none|use only one of",
        "--cluster-secret-file a --node-certificate b|use only one of",
        "--sms-url http://a/{who}|{who}",
        "--sms-url http://a --sms-headers Accept|--sms-headers",
        "--firehose-store http://a|needs --firehose-store-buckets and --delivery-access-key with --delivery-secret-key",
        "--firehose-store http://a --delivery-access-key k|--firehose-store-buckets and --delivery-secret-key",
        "--firehose-store http://a --firehose-store-buckets b|needs --delivery-access-key",
        "--firehose-store http://a --firehose-store-buckets t* --delivery-access-key k --delivery-secret-key s"
            + " --tier-bucket http://a/tier/tern|includes tier, the bucket of --tier-bucket",
        "--port 9999 --admin-port 9999|--port and --admin-port are both 9999",
        "--host 192.0.2.1|192.0.2.1",
        "--host no.such.host.invalid|no.such.host.invalid",
        "--prot 9999|--prot",
      })
  void whatDoesNotFitIsNamed(String line, String wanted) {
    Told told = start(Map.of(), line.split(" ", -1));
    assertThat(told.exit()).as(told.line()).isIn(1, 2);
    assertThat(told.line()).contains(wanted);
  }

  @Test
  void aWrongDefinitionsFileEndsTheStartBeforeTheDataDirectoryIsCreated() throws IOException {
    Path file = Files.writeString(folder.resolve("file.yaml"), "format: tern\nqueues:\n  a b: {}");
    Told told = start(Map.of("TERN_DEFINITIONS", file.toString()));
    assertThat(told.exit()).isEqualTo(2);
    assertThat(told.line())
        .contains("--definitions: " + file, "line 3: \"a b\" is not a valid queue name");
    assertThat(folder.resolve("data")).doesNotExist();
  }

  @Test
  void aPortThatIsTakenIsNamedAtOnce() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String taken = Integer.toString(other.getLocalPort());
      for (String option : new String[] {"--admin-port", "--raft-port", "--grpc-port"}) {
        assertThat(start(Map.of(), option, taken))
            .isEqualTo(
                new Told(
                    1,
                    "tern: port "
                        + taken
                        + " ("
                        + option
                        + ") is taken: another process listens there"));
      }
    }
  }

  @Test
  void theSourceIsTold() throws IOException {
    assertThat(start(Map.of("TERN_PORT", "10.0.0.1:9324")).line())
        .contains("'10.0.0.1:9324'")
        .endsWith("(--port is from TERN_PORT in the environment)");
    Path file = Files.writeString(folder.resolve("tern.properties"), "admin-port=x\n");
    assertThat(start(Map.of("TERN_CONFIG", file.toString())).line())
        .endsWith("(--admin-port is from " + file + ")");
    assertThat(start(Map.of("TERN_PORT", "1"), "--port", "x").line()).doesNotContain("TERN_PORT");
    assertThat(start(Map.of("TERN_CONFIG", "missing")).line())
        .contains("TERN_CONFIG names the file 'missing': there is no such file");
  }

  /** The account is wrong in each, so that the start ends where it was read. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "account=12",
        "account = 12   ",
        "account=\"12\"",
        "account='12'",
        "account:12",
        "# of our shop\n\naccount=12",
        "account=12\nport=",
      })
  void aFileIsReadAsPeopleSaveIt(String text) throws IOException {
    for (String mark : List.of("", "\uFEFF")) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        String spelling = mark + text.replace("\n", end) + end;
        Path file = Files.writeString(folder.resolve("tern.properties"), spelling);
        assertThat(start(Map.of("TERN_CONFIG", file.toString())).line())
            .as(spelling)
            .startsWith("tern: --account is '12'; it must have 12 digits");
      }
    }
  }

  @Test
  void aFileInAnotherEncodingIsRefusedByName() throws IOException {
    Path file = Files.writeString(folder.resolve("c"), "port=1\n", StandardCharsets.UTF_16);
    assertThat(start(Map.of("TERN_CONFIG", file.toString())).line())
        .contains(file.toString(), "must be UTF-8");
  }

  @Test
  void aCommentBehindAValueIsNoPartOfIt() throws IOException {
    Path file = Files.writeString(folder.resolve("c"), "region=us-east-1 # ours\n");
    assertThat(start(Map.of("TERN_CONFIG", file.toString())).line())
        .contains("a comment needs a line of its own");
  }

  @Test
  void aBackslashThatBeginsNoCharacterIsNamed() throws IOException {
    Path file = Files.writeString(folder.resolve("c"), "data=C:\\users\\tern\n");
    assertThat(start(Map.of("TERN_CONFIG", file.toString())).line())
        .endsWith("has \\u without four hexadecimal digits; a backslash is written as \\\\");
  }

  @Test
  void whatIsNoDataFolderIsNamed() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");
    assertThat(start(Map.of(), "--data", file.toString()).line())
        .isEqualTo("tern: " + file + " is a file; --data must name a folder for the node's data");
    Path data = Files.createDirectory(folder.resolve("damaged"));
    Files.writeString(data.resolve("node.properties"), "");
    assertThat(start(Map.of(), "--data", data.toString()).line())
        .contains("node.properties of the data directory " + data + " is damaged");
  }

  @Test
  void mistypedNamesInTheEnvironmentAreFound() {
    OptionSources sources =
        new OptionSources(
            Map.of(
                "TERN_PROT", "1",
                "TERN_PORT", "1",
                "TERN_ENDPOINT", "a",
                "TERN_SERVICE_HOST", "10.0.0.1",
                "TERN_PORT_9324_TCP_ADDR", "10.0.0.1"));
    assertThat(sources.unknown(new CommandLine(new ServeCommand(List.of())).getCommandSpec()))
        .containsExactly("TERN_PROT");
  }

  /** All at the same time, so that none is there twice. */
  private static List<Integer> free() {
    List<ServerSocket> probes = new ArrayList<>();
    try {
      for (int i = 0; i < PORTS.size(); i++) {
        probes.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      List<Integer> ports = probes.stream().map(ServerSocket::getLocalPort).toList();
      for (ServerSocket probe : probes) {
        probe.close();
      }
      return ports;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void theAddressOfAKubernetesServiceIsNotAPort() {
    OptionSources sources =
        new OptionSources(Map.of("TERN_PORT", "tcp://10.0.0.1:9324", "TERN_ADMIN_PORT", "9400"));
    CommandLine serve =
        new CommandLine(new ServeCommand(List.of())).setDefaultValueProvider(sources);

    serve.setCaseInsensitiveEnumValuesAllowed(true).parseArgs();

    assertThat(sources.origin("--port")).isEmpty();
    assertThat(sources.origin("--admin-port")).startsWith("TERN_ADMIN_PORT");
    assertThat(sources.ofServices(serve.getCommandSpec())).containsExactly("TERN_PORT");
  }

  private Told start(Map<String, String> environment, String... options) {
    StringWriter errors = new StringWriter();
    Console console =
        new Console(
            new PrintWriter(new StringWriter()),
            new PrintWriter(errors, true),
            new ByteArrayInputStream(new byte[0]),
            () -> false);
    CommandLine serve =
        new CommandLine(new ServeCommand(List.of()))
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setDefaultValueProvider(new OptionSources(environment));
    List<String> line = new ArrayList<>(List.of("serve"));
    if (!List.of(options).contains("--data")) {
      line.addAll(List.of("--data", folder.resolve("data").toString()));
    }
    List<Integer> free = free();
    for (int i = 0; i < PORTS.size(); i++) {
      if (!List.of(options).contains(PORTS.get(i)) && environment.isEmpty()) {
        line.addAll(List.of(PORTS.get(i), free.get(i).toString()));
      }
    }
    line.addAll(List.of(options));
    int exit =
        new TernCommands(console, List.of(new Branch.Leaf("serve", () -> serve)), List.of())
            .execute(line.toArray(String[]::new));
    return new Told(exit, errors.toString().lines().findFirst().orElse(""));
  }
}

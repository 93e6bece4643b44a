package io.tern.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.definitions.setup.StreamSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secrets, other accounts and mistakes in Tern's own format. */
class TernFileTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void aPasswordIsEncodedIntoItsUrl() throws IOException {
    Files.writeString(folder.resolve("secret"), "a b@$1\r\n");
    Plan plan =
        Plans.of(
            """
            format: tern
            deliveryStreams:
              logs:
                passwordFile: secret
                accessKeyFile: secret
                HttpEndpointDestinationConfiguration: {EndpointConfiguration: {Url: "https://u:****@host/"}}
            """,
            folder,
            ReadOptions.DEFAULTS);
    var endpoint =
        ((DeliveryStreamSetup) plan.setups().getFirst())
            .request()
            .getHttpEndpointDestinationConfiguration()
            .getEndpointConfiguration();
    assertThat(endpoint.getUrl()).isEqualTo("https://u:a%20b%40%241@host/");
    assertThat(endpoint.getAccessKey()).isEqualTo("a b@$1");
    assertThat(plan.toString()).doesNotContain("a b");
  }

  @Test
  void thePolicyOfAStreamMovesToTheClustersAccountAndItsTagsDoNot() {
    String arn = "arn:aws:kinesis:us-east-1:999999999999:stream/policy";
    StreamSettings stream =
        Plans.of(
                """
                format: tern
                exportedFrom: {account: "999999999999", region: us-east-1}
                streams:
                  policy: {policy: {Resource: "%1$s"}, tags: {policy: "%1$s"}}
                """
                    .formatted(arn))
            .streams()
            .getFirst();
    assertThat(stream.policy()).contains(Plans.ACCOUNT.arn("kinesis", "stream/policy"));
    assertThat(stream.tags()).containsEntry("policy", arn);
  }

  @Test
  void aStartingTimeMayBeWrittenAsOtherToolsWriteIt() {
    assertThat(
            Plans.of(
                    "format: tern\nmappings: [{stream: s, function: f, from: '2026-01-31 08:00:00+0100'}]")
                .setups())
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          links: {a: {queue: q, from: r, to: r}}           | either from or to
          remotes: {a: {}}                                 | has no urls
          remotes: {a: {urls: [u], credentialsFile: none}} | does not exist
          tables: {a: {}}                                  | has no KeySchema
          tables: {a: {Items: [b]}}                        | unknown key
          mappings: [{queue: q, consumer: c, function: f}] | has no stream
          deliveryStreams: {a: {passwordFile: p}}          | needs a URL
          deliveryStreams: {a: {accessKeyFile: k}}         | has no HttpEndpointDestinationConfiguration
          """)
  void aMistakeIsToldWithItsLine(String line, String told) {
    assertThatThrownBy(() -> Plans.of("format: tern\n" + line))
        .hasMessageStartingWith("line 2: ")
        .hasMessageContaining(told);
  }
}

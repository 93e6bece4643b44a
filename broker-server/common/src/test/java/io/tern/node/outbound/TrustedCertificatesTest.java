package io.tern.node.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of --delivery-ca, as programs and people save it. */
class TrustedCertificatesTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void filesAreReadAsPeopleSaveThem() throws Exception {
    String first = Files.readString(TestCertificate.make(folder, "one.example").pem());
    String second = Files.readString(TestCertificate.make(folder, "two.example").pem());
    String key = "-----BEGIN PRIVATE KEY-----\nMAA=\n-----END PRIVATE KEY-----\n";
    for (String text :
        List.of(
            first + second,
            "# ours, since 2025 - K\u00f6ln\n" + first + "\n\nsubject=CN = two\n" + second,
            key + first + key + second,
            (first + second).indent(2),
            (first + second).replace("\n", "  \n"),
            (first + second).strip(),
            (first + second).replace("\n", "\\n"))) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        for (String mark : List.of("", "\uFEFF")) {
          String spelling = mark + text.replace("\n", end);
          assertThat(names(spelling.getBytes(StandardCharsets.UTF_8)))
              .as(spelling)
              .containsExactly("CN=one.example", "CN=two.example");
        }
      }
    }
  }

  @Test
  void theBinaryFormIsRead() throws Exception {
    Path pem = TestCertificate.make(folder, "one.example").pem();
    Certificate known = TrustedCertificates.certificates(Files.readAllBytes(pem)).iterator().next();
    assertThat(names(known.getEncoded())).containsExactly("CN=one.example");
    Path binary = Files.write(folder.resolve("ca.der"), known.getEncoded());
    assertThat(Arrays.stream(TrustedCertificates.with(binary).getTrustManagers()))
        .filteredOn(X509TrustManager.class::isInstance)
        .flatExtracting(manager -> List.of(((X509TrustManager) manager).getAcceptedIssuers()))
        .contains((X509Certificate) known);
  }

  @Test
  void aFileWithoutACertificateIsNamed() throws IOException {
    for (String text : List.of("", "certificates", "-----BEGIN CERTIFICATE-----\nMAA=\n")) {
      Path file = Files.writeString(folder.resolve("ca.pem"), text);
      assertThatThrownBy(() -> TrustedCertificates.with(file))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(file.toString());
    }
  }

  @Test
  void anotherEncodingIsRefusedByName() throws Exception {
    String text = Files.readString(TestCertificate.make(folder, "one.example").pem());
    Path file = Files.writeString(folder.resolve("ca.pem"), text, StandardCharsets.UTF_16);
    assertThatThrownBy(() -> TrustedCertificates.with(file))
        .hasMessageContaining(file + "; it must be PEM in UTF-8");
  }

  @Test
  void anEmptyListDoesNotFallBackToTheAuthoritiesOfTheMachine() throws Exception {
    var trust = (X509TrustManager) TrustedCertificates.only(List.of()).getTrustManagers()[0];

    assertThat(trust.getAcceptedIssuers()).isEmpty();
  }

  private static Stream<String> names(byte[] file) throws Exception {
    return TrustedCertificates.certificates(file).stream()
        .map(each -> ((X509Certificate) each).getSubjectX500Principal().getName());
  }
}

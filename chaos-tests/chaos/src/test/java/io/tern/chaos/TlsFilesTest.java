package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.client.ClusterTrust;
import io.tern.node.tls.Certificates;
import io.tern.node.tls.PemFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files for TLS as people have them, right and wrong, and as they are replaced. */
@Tag("system")
class TlsFilesTest {
  @ParameterizedTest
  @CsvSource({"rsa:2048, RSA", "ec -pkeyopt ec_paramgen_curve:P-384, EC"})
  void keysOfOpensslAreReadInEveryForm(String kind, String label, @TempDir Path folder)
      throws Exception {
    TlsFiles files = TlsFiles.make(folder, 1);
    files.issue("node", "tern-node", kind);
    Instant end = read(folder, "node.crt", "node.key", "ca.crt").end();
    files.openssl("pkey -traditional -in node.key -out old.key");
    assertThat(files.text("old.key")).contains("BEGIN " + label + " PRIVATE KEY");
    String all = files.text("ca.crt") + files.text("old.key") + files.text("node.crt");
    Files.writeString(files.file("all"), "\uFEFF" + all.replace("\n", " \r\n"));
    assertThat(read(folder, "all", "all", "ca.crt").end()).isEqualTo(end);
    assertThat(ClusterTrust.read(files.file("all"))).hasSize(2);
    Files.writeString(files.file("all"), all, StandardCharsets.UTF_16);
    assertThatThrownBy(() -> read(folder, "all", "all", "ca.crt")).hasMessageContaining("UTF-8");
    assertThatThrownBy(() -> ClusterTrust.read(files.file("all"))).hasMessageContaining("UTF-8");
  }

  @Test
  void whatIsWrongIsSaidInOneLine(@TempDir Path folder) throws Exception {
    TlsFiles files = TlsFiles.make(folder, 1);
    TlsFiles.make(folder.resolve("old"), 1, Instant.now().minus(Duration.ofDays(3)));
    files.issue("web", "web", "rsa:2048");
    files.openssl("pkey -in node.key -aes128 -passout pass:word -out locked.key");
    files.openssl("genpkey -algorithm ed25519 -out ed.key");
    files.write("cut.key", files.text("node.key").replaceFirst("\n.{7}", "\n"));
    files.write("cut.crt", files.text("node.crt").replaceFirst("\n.{7}", "\n"));
    """
    none node.key ca.crt none does not exist
    old node.key ca.crt old is a directory
    node.key node.crt ca.crt node.key is not PEM
    node.crt node.crt ca.crt node.crt is not in PEM format
    cut.crt node.key ca.crt cut.crt has a damaged certificate
    node.crt cut.key ca.crt cut.key is damaged
    node.crt locked.key ca.crt locked.key has a passphrase
    node.crt ed.key ca.crt use RSA or EC
    node.crt tls.key ca.crt tls.key is not the key of
    node.crt web.key ca.crt web.key is not the key of
    node.crt node.key old/ca.crt node.crt is not signed by a certificate authority in --node-ca
    web.crt web.key ca.crt web.crt lacks the DNS name tern-node
    tls.crt tls.key ca.crt does not permit use for TLS client
    old/node.crt old/node.key old/ca.crt not now
    """
        .lines()
        .map(line -> line.split(" ", 4))
        .forEach(words ->
            assertThatThrownBy(() -> read(folder, words[0], words[1], words[2]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(words[3])
                .hasMessageNotContaining("\n"));
  }

  @Test
  void aSwappedLinkIsFollowedOnceItsFilesFit(@TempDir Path folder) throws Exception {
    TlsFiles first = TlsFiles.make(folder.resolve("first"), 1);
    TlsFiles second = TlsFiles.make(folder.resolve("second"), 9);
    Path link = Files.createSymbolicLink(folder.resolve("..data"), first.folder());
    Certificates used = read(link, "node.crt", "node.key", "ca.crt");
    SSLContext before = used.context();
    String key = second.text("node.key");
    second.write("node.key", first.text("node.key"));
    Files.delete(link);
    used.look();
    Files.createSymbolicLink(link, second.folder());
    used.look();
    assertThat(used.context()).isSameAs(before);
    second.write("node.key", key);
    used.look();
    assertThat(used.end()).isEqualTo(second.pair("node").end());
  }

  @Test
  void anAuthorityOfOpensslSignsToo(@TempDir Path folder) throws Exception {
    new TlsFiles(folder)
        .openssl(
            "req -x509 -noenc -newkey rsa:2048 -subj /O=Us/CN=Ours -keyout ca.key -out ca.crt");
    TlsFiles files = TlsFiles.make(folder, 365);
    files.openssl("verify -CAfile ca.crt node.crt tls.crt");
    assertThat(read(folder, "node.crt", "node.key", "ca.crt").end())
        .isEqualTo(files.pair("ca").end());
    assertThat(Files.getPosixFilePermissions(files.file("node.key")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  private static Certificates read(Path folder, String certificate, String key, String authority) {
    return new Certificates(
        new PemFile("--node-certificate", folder.resolve(certificate)),
        new PemFile("--node-key", folder.resolve(key)),
        new PemFile("--node-ca", folder.resolve(authority)));
  }
}

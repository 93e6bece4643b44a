package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.client.ClusterTrust;
import io.tern.command.output.Console;
import io.tern.node.CertificatesCommand;
import io.tern.node.tls.Certificates;
import io.tern.node.tls.PemFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import picocli.CommandLine;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A folder of {@code tern cluster certificates}, and the nodes and clients that use it. */
public record TlsFiles(Path folder) {

  /** Makes or renews them, for the name localhost: nodes have addresses that it does not name. */
  public static TlsFiles make(Path folder, int days) {
    return make(folder, days, Instant.now());
  }

  /** Makes them for these DNS names or IP addresses. */
  static TlsFiles make(Path folder, int days, List<String> names) {
    return make(folder, days, Instant.now(), String.join(",", names));
  }

  static TlsFiles make(Path folder, int days, Instant now) {
    return make(folder, days, now, "localhost");
  }

  private static TlsFiles make(Path folder, int days, Instant now, String names) {
    PrintWriter unread = new PrintWriter(Writer.nullWriter());
    Console console = new Console(unread, unread, InputStream.nullInputStream(), () -> false);
    CommandLine command = new CommandLine(new CertificatesCommand(console, now));
    assertThat(command.execute("--out=" + folder, "--name=" + names, "--days=" + days)).isZero();
    return new TlsFiles(folder);
  }

  public Path file(String name) {
    return folder.resolve(name);
  }

  public String text(String name) {
    try {
      return Files.readString(file(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void write(String name, String text) {
    try {
      Files.move(
          Files.writeString(file("draft"), text), file(name), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The options of a node in these modes. */
  public String[] flags(String nodes, String clients) {
    return new String[] {
      "--node-tls=" + nodes,
      "--node-certificate=" + file("node.crt"),
      "--node-key=" + file("node.key"),
      "--node-ca=" + file("ca.crt"),
      "--tls-clients=" + clients,
      "--tls-certificate=" + file("tls.crt"),
      "--tls-key=" + file("tls.key")
    };
  }

  /** Runs openssl in the folder. */
  public void openssl(String arguments) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(("openssl " + arguments).split(" ", -1))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
  }

  /** Has openssl make a key and a certificate with that name, for servers and clients. */
  public void issue(String name, String dnsName, String kindOfKey)
      throws IOException, InterruptedException {
    openssl(
        "req -x509 -noenc -CA ca.crt -CAkey ca.key -subj /CN=tern-node -newkey "
            + kindOfKey
            + " -keyout %s.key -out %s.crt -addext subjectAltName=DNS:%s"
                .formatted(name, name, dnsName)
            + " -addext basicConstraints=CA:FALSE");
  }

  public TrustManager[] trust() {
    return new TrustManager[] {ClusterTrust.trusting(ClusterTrust.read(file("ca.crt")))};
  }

  /** The certificate and key of that name, to be shown to whoever asks. */
  public Certificates pair(String name) {
    return new Certificates(
        new PemFile("certificate", file(name + ".crt")),
        new PemFile("key", file(name + ".key")),
        null);
  }

  /** Of one who trusts this authority. */
  public SSLContext context(KeyManager... own) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own, trust(), null);
    return context;
  }

  public UrlConnectionHttpClient.Builder http() {
    return UrlConnectionHttpClient.builder().tlsTrustManagersProvider(this::trust);
  }

  public SqsClient sqs(URI endpoint) {
    return AwsClients.at(SqsClient.builder(), endpoint).httpClientBuilder(http()).build();
  }

  public static URI https(int port) {
    return URI.create("https://localhost:" + port);
  }
}

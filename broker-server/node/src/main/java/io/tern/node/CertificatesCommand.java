package io.tern.node;

import io.tern.client.ClusterTrust;
import io.tern.command.output.Console;
import io.tern.node.tls.CertifiedKey;
import io.tern.node.tls.Issuer;
import io.tern.node.tls.NodeTrust;
import io.tern.node.tls.PemFile;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import picocli.CommandLine;

/** {@code tern cluster certificates}: all files for TLS, for those who have no authority yet. */
@CommandLine.Command(
    name = "certificates",
    description = {
      "Creates or renews TLS certificates.",
      "Writes a certificate authority (ca.crt, ca.key), a certificate that all nodes share"
          + " (node.crt, node.key), and a certificate for the client ports (tls.crt, tls.key). If"
          + " the directory already has a certificate authority, it is kept and signs the new"
          + " certificates. The command does not connect to a cluster."
    },
    footer = "  tern cluster certificates --out certificates --name tern.example.com")
public final class CertificatesCommand implements Callable<Integer> {
  private static final int AUTHORITY_DAYS = 3_650;
  private static final Pattern DNS_NAME =
      Pattern.compile("(\\*\\.)?[a-z0-9-]{1,63}(\\.[a-z0-9-]{1,63}){0,126}");

  private final Console console;
  private final Instant now;

  @CommandLine.Option(
      names = "--out",
      paramLabel = "DIR",
      required = true,
      description = "The directory to write the files to.")
  private Path folder = Path.of("");

  @CommandLine.Option(
      names = "--name",
      paramLabel = "NAME",
      split = ",",
      description =
          "A DNS name or IP address that clients connect to. You can give several. Defaults"
              + " to the names in the directory's existing tls.crt, or else localhost, 127.0.0.1"
              + " and ::1.")
  private List<String> names = new ArrayList<>();

  @CommandLine.Option(
      names = "--days",
      paramLabel = "N",
      description =
          "How long the certificates are valid (default: 365). The certificate authority is"
              + " valid for ten years.")
  private int days = 365;

  public CertificatesCommand(Console console, Instant now) {
    this.console = console;
    this.now = now;
  }

  @Override
  public Integer call() throws GeneralSecurityException {
    if (days < 1 || days > AUTHORITY_DAYS) {
      throw CommandFailure.usage("--days is " + days + "; it must be from 1 to " + AUTHORITY_DAYS);
    }
    try {
      List<String> called = names();
      Files.createDirectories(folder);
      Issuer issuer = new Issuer(now);
      CertifiedKey authority = authority(issuer);
      Duration life = Duration.ofDays(days);
      save(
          "node",
          "nodes",
          issuer.issue(
              authority,
              List.of(NodeTrust.NAME),
              life,
              KeyPurposeId.id_kp_serverAuth,
              KeyPurposeId.id_kp_clientAuth));
      save(
          "tls",
          String.join(", ", called),
          issuer.issue(authority, called, life, KeyPurposeId.id_kp_serverAuth));
      return 0;
    } catch (IllegalArgumentException mistake) {
      throw CommandFailure.refused(String.valueOf(mistake.getMessage()));
    } catch (IOException failure) {
      throw CommandFailure.refused(
          "--out "
              + folder
              + " is not a writable directory ("
              + failure.getClass().getSimpleName()
              + ")");
    }
  }

  private List<String> names() throws CertificateException {
    if (names.isEmpty()) {
      PemFile former = file("tls.crt");
      List<String> known =
          Files.exists(former.path())
              ? ClusterTrust.namesIn(former.certificates().getFirst())
              : List.of();
      return known.isEmpty() ? List.of("localhost", "127.0.0.1", "::1") : known;
    }
    List<String> given = names.stream().map(name -> name.strip().toLowerCase(Locale.ROOT)).toList();
    for (String name : given) {
      if (name.equals(NodeTrust.NAME)) {
        throw CommandFailure.usage("--name " + name + " is reserved for the node certificate");
      }
      if (!IPAddress.isValid(name) && !DNS_NAME.matcher(name).matches()) {
        throw CommandFailure.usage(
            "--name is '" + name + "'; it must be a DNS name or an IP address, without a port");
      }
    }
    return given;
  }

  private CertifiedKey authority(Issuer issuer) throws GeneralSecurityException, IOException {
    PemFile certificate = file("ca.crt");
    PemFile key = file("ca.key");
    if (Files.exists(certificate.path()) || Files.exists(key.path())) {
      CertifiedKey found = CertifiedKey.read(certificate, key);
      if (found.certificate().getBasicConstraints() < 0) {
        throw certificate.wrong("is not the certificate of a certificate authority");
      }
      return found;
    }
    CertifiedKey made = issuer.authority(Duration.ofDays(AUTHORITY_DAYS));
    save("ca", "a new certificate authority", made);
    return made;
  }

  private PemFile file(String name) {
    return new PemFile("the file", folder.resolve(name));
  }

  private void save(String name, String whom, CertifiedKey made)
      throws IOException, CertificateException {
    write(name + ".key", "PRIVATE KEY", made.key().getEncoded(), "rw-------");
    write(name + ".crt", "CERTIFICATE", made.certificate().getEncoded(), "rw-r--r--");
    console
        .out()
        .printf(
            "wrote %s.crt and .key for %s, valid until %s%n",
            folder.resolve(name), whom, made.certificate().getNotAfter().toInstant());
    console.out().flush();
  }

  /** A node may be reading the file, so it is there whole or not at all. */
  private void write(String name, String kind, byte[] content, String permissions)
      throws IOException {
    Path draft = Files.createTempFile(folder, name, ".new");
    try {
      try (PemWriter writer = new PemWriter(Files.newBufferedWriter(draft))) {
        writer.writeObject(new PemObject(kind, content));
      }
      Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(permissions));
      Files.move(draft, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}

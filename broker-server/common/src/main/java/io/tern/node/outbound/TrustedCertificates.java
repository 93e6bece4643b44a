package io.tern.node.outbound;

import io.tern.support.TextFile;
import io.tern.topics.envelope.Pem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Whose certificates count: those of the machine, and those of the operator's file. */
public final class TrustedCertificates {
  private TrustedCertificates() {}

  /**
   * Reads them.
   *
   * @param file certificates to trust besides
   * @throws IOException naming the file when it cannot be used
   */
  public static TrustManagerFactory with(Path file) throws IOException {
    try {
      List<Certificate> all = new ArrayList<>();
      for (TrustManager manager : factory(null).getTrustManagers()) {
        if (manager instanceof X509TrustManager machine) {
          all.addAll(List.of(machine.getAcceptedIssuers()));
        }
      }
      all.addAll(certificates(Files.readAllBytes(file)));
      return only(all);
    } catch (GeneralSecurityException | IOException unusable) {
      throw new IOException("--delivery-ca: " + problem(file), unusable);
    }
  }

  /** Trusts these authorities and not the machine's, so an empty list trusts nobody. */
  public static TrustManagerFactory only(List<? extends Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (Certificate authority : authorities) {
      store.setCertificateEntry("authority-" + store.size(), authority);
    }
    return factory(store);
  }

  /** The same as {@link #with}, for the JDK's clients. */
  public static SSLContext context(Path file) throws IOException {
    return context(with(file).getTrustManagers());
  }

  /** TLS for the JDK's clients. Null trusts the machine's authorities. */
  public static SSLContext context(TrustManager @Nullable [] trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust, null);
      return context;
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("Every JDK has TLS.", impossible);
    }
  }

  /** What a message says about a file that cannot be used. */
  public static String problem(Path file) {
    return "no certificates can be read from " + file + "; it must be PEM in UTF-8, or DER";
  }

  /** PEM in UTF-8, or one of the binary forms. */
  public static Collection<? extends Certificate> certificates(byte[] file)
      throws CertificateException {
    List<X509Certificate> found = List.of();
    try {
      found = Pem.certificates(TextFile.decode(file));
    } catch (CharacterCodingException binary) {
      // Then it is no text.
    }
    Collection<? extends Certificate> all =
        found.isEmpty()
            ? CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(file))
            : found;
    if (all.isEmpty()) {
      throw new CertificateException("there is no line -----BEGIN CERTIFICATE-----");
    }
    return all;
  }

  private static TrustManagerFactory factory(@Nullable KeyStore keys)
      throws GeneralSecurityException {
    TrustManagerFactory made =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    made.init(keys);
    return made;
  }
}

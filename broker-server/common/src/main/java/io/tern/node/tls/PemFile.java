package io.tern.node.tls;

import io.tern.state.limits.ConnectionLimits;
import io.tern.support.TextFile;
import io.tern.topics.envelope.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A file with certificates, a key or a secret. What is wrong with it is an {@link
 * IllegalArgumentException} of one line that names option and path.
 */
public record PemFile(String option, Path path) {

  String text() {
    try (InputStream in = Files.newInputStream(path)) {
      byte[] bytes = in.readNBytes(ConnectionLimits.PEM_FILE_BYTES);
      if (in.read() >= 0) {
        throw wrong("is too large");
      }
      return TextFile.decode(bytes);
    } catch (NoSuchFileException _) {
      throw wrong("does not exist");
    } catch (CharacterCodingException _) {
      throw wrong("must be PEM, saved as UTF-8 text");
    } catch (IOException _) {
      throw wrong(Files.isDirectory(path) ? "is a directory" : "cannot be read");
    }
  }

  public List<X509Certificate> certificates() {
    try {
      List<X509Certificate> found = Pem.certificates(text());
      if (found.isEmpty()) {
        throw wrong("is not PEM: there is no line -----BEGIN CERTIFICATE-----");
      }
      return found;
    } catch (CertificateException _) {
      throw wrong("has a damaged certificate");
    }
  }

  PrivateKey key() {
    PrivateKey key = Pem.key(text(), toString());
    if (!List.of("RSA", "EC").contains(key.getAlgorithm())) {
      throw wrong("is a key for " + key.getAlgorithm() + "; use RSA or EC");
    }
    return key;
  }

  public IllegalArgumentException wrong(String how) {
    return new IllegalArgumentException(this + " " + how);
  }

  @Override
  public String toString() {
    return option + " " + path;
  }
}

package io.tern.topics.envelope;

import static java.util.stream.Collectors.joining;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.encoders.DecoderException;

/**
 * Keys and certificates as people save them: with other texts and blocks around, indented, or with
 * ends of lines that were lost or are written as in JSON.
 */
public final class Pem {
  private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----");

  private Pem() {}

  /** What stands between a line that begins and the one that ends it. */
  record Block(String kind, String lines) {
    byte[] content() throws CertificateException {
      try {
        return Base64.getMimeDecoder().decode(lines);
      } catch (IllegalArgumentException cut) {
        throw new CertificateException(cut);
      }
    }

    /** The block alone, as a strict parser wants it. */
    String text() {
      return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
          .formatted(kind, lines.lines().map(String::strip).collect(joining("\n")), kind);
    }
  }

  /**
   * All certificates of a text, in its order; empty if there is none.
   *
   * @throws CertificateException if one is damaged
   */
  public static List<X509Certificate> certificates(String text) throws CertificateException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<X509Certificate> found = new ArrayList<>();
    for (Block block : blocks(text, "CERTIFICATE")) {
      if (factory.generateCertificate(new ByteArrayInputStream(block.content()))
          instanceof X509Certificate certificate) {
        found.add(certificate);
      }
    }
    return found;
  }

  /**
   * The first private key of a text: PKCS#8, PKCS#1 or SEC1.
   *
   * @param what the key is called in errors
   * @throws IllegalArgumentException saying in words for an operator what is wrong
   */
  public static PrivateKey key(String pem, String what) {
    List<Block> keys = blocks(pem, "PRIVATE KEY");
    if (keys.isEmpty()) {
      throw new IllegalArgumentException(
          what + " is not in PEM format: it lacks the line -----BEGIN PRIVATE KEY-----");
    }
    JcaPEMKeyConverter converter =
        new JcaPEMKeyConverter().setAlgorithmMapping(X9ObjectIdentifiers.id_ecPublicKey, "EC");
    try (PEMParser parser = new PEMParser(new StringReader(keys.getFirst().text()))) {
      return switch (parser.readObject()) {
        case PrivateKeyInfo info -> converter.getPrivateKey(info);
        case PEMKeyPair pair -> converter.getPrivateKey(pair.getPrivateKeyInfo());
        case null, default ->
            throw new IllegalArgumentException(
                what + " has a passphrase; remove it with openssl pkey -in FILE");
      };
    } catch (IOException | DecoderException e) {
      throw new IllegalArgumentException(what + " is damaged", e);
    }
  }

  /** The blocks whose kind ends so. */
  static List<Block> blocks(String text, String kindEnd) {
    String whole = text.replace("\\r", "").replace("\\n", "\n");
    List<Block> blocks = new ArrayList<>();
    Matcher begin = BEGIN.matcher(whole);
    for (int from = 0; begin.find(from); ) {
      String kind = begin.group(1);
      from = whole.indexOf("-----END " + kind + "-----", begin.end());
      if (from < 0) {
        break;
      }
      if (kind.endsWith(kindEnd)) {
        blocks.add(new Block(kind, whole.substring(begin.end(), from)));
      }
    }
    return blocks;
  }
}

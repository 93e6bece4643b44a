package io.tern.access;

import static io.tern.recording.RecordingServer.respond;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECPoint;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** An identity provider on loopback, with a key of each kind. */
final class Issuer implements AutoCloseable {
  static final String USUAL = "{'alg':'RS256','kid':'rsa'}";

  private final KeyPair rsa = pair("RSA", 2_048);
  private final KeyPair curve = pair("EC", 256);
  private final RecordingServer server = RecordingServer.start();

  Issuer() throws IOException, GeneralSecurityException {
    serve(
        "/.well-known/openid-configuration",
        "{'issuer':'%1$s','jwks_uri':'%1$s/keys'}".formatted(url()));
    serve("/keys", keys());
  }

  /** Its JSON Web Key Set. */
  String keys() {
    ECPoint point = ((ECPublicKey) curve.getPublic()).getW();
    return "{'keys':[{'kid':'rsa','kty':'RSA','e':'AQAB','n':'%s'},{'kid':'ec','kty':'EC','crv':'P-256','x':'%s','y':'%s'}]}"
        .formatted(
            text(((RSAPublicKey) rsa.getPublic()).getModulus().toByteArray()),
            text(point.getAffineX().toByteArray()),
            text(point.getAffineY().toByteArray()))
        .replace('\'', '"');
  }

  String url() {
    return server.url();
  }

  /** Those of a good token; apostrophes stand for quotes. */
  String claims() {
    return "{'iss':'" + url() + "','sub':'pod','aud':['other','tern'],'nbf':1,'exp':99999999999}";
  }

  /** Signed as its header says; HS256 with the public key. */
  String token(String header, String claims) {
    String signed = text(json(header)) + "." + text(json(claims));
    try {
      return signed + "." + text(signature(header, signed.getBytes(UTF_8)));
    } catch (GeneralSecurityException impossible) {
      throw new AssertionError(impossible);
    }
  }

  private byte[] signature(String header, byte[] signed) throws GeneralSecurityException {
    if (header.contains("HS256")) {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(rsa.getPublic().getEncoded(), "HmacSHA256"));
      return mac.doFinal(signed);
    }
    boolean isCurve = header.contains("ES256");
    Signature signature =
        Signature.getInstance(isCurve ? "SHA256withECDSAinP1363Format" : "SHA256withRSA");
    signature.initSign((isCurve ? curve : rsa).getPrivate());
    signature.update(signed);
    return header.contains("S256") ? signature.sign() : new byte[0];
  }

  private void serve(String path, String page) {
    server.handle(
        path,
        exchange -> {
          respond(exchange, 200, json(page));
        });
  }

  private static KeyPair pair(String kind, int bits) throws GeneralSecurityException {
    KeyPairGenerator keys = KeyPairGenerator.getInstance(kind);
    keys.initialize(bits);
    return keys.generateKeyPair();
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private static String text(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Override
  public void close() {
    server.close();
  }
}

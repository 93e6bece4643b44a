package io.tern.topics.envelope;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.util.Base64;

/** Signs with the cluster's key, on any thread; made when the key is known. */
public final class RsaSigner implements Signer {
  private static final int BITS_PER_BYTE = 8;
  private static final int BASE64_BYTES = 3;
  private static final int BASE64_CHARACTERS = 4;

  private final String certificateId;
  private final int modulusBits;
  private final Provider provider;
  private final PrivateKey key;

  /** With the JVM's preferred provider. */
  public RsaSigner(SigningIdentity identity) {
    this(identity, preferredProvider());
  }

  public RsaSigner(SigningIdentity identity, Provider provider) {
    this.certificateId = identity.id();
    this.modulusBits = identity.key().getModulus().bitLength();
    this.provider = provider;
    try {
      // Otherwise the provider would convert the key for each signature.
      this.key = (PrivateKey) KeyFactory.getInstance("RSA", provider).translateKey(identity.key());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(provider + " cannot use the signing key", e);
    }
  }

  @Override
  public String sign(int version, String stringToSign) {
    try {
      Signature signature = Signature.getInstance(algorithm(version), provider);
      signature.initSign(key);
      signature.update(stringToSign.getBytes(UTF_8));
      return Base64.getEncoder().encodeToString(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Signing with the signing key failed", e);
    }
  }

  @Override
  public String certificateId() {
    return certificateId;
  }

  @Override
  public int signatureCharacters() {
    int bytes = Math.ceilDiv(modulusBits, BITS_PER_BYTE);
    return Math.ceilDiv(bytes, BASE64_BYTES) * BASE64_CHARACTERS;
  }

  private static Provider preferredProvider() {
    try {
      return KeyFactory.getInstance("RSA").getProvider();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java has RSA", e);
    }
  }

  private static String algorithm(int version) {
    return version == 2 ? "SHA256withRSA" : "SHA1withRSA";
  }
}

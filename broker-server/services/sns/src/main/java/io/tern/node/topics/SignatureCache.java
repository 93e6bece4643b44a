package io.tern.node.topics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.memory.BoundedMaps;
import io.tern.state.limits.Limits;
import io.tern.topics.envelope.Signer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;

/**
 * The newest signatures of one key: all subscribers of a message get the same one, and it costs
 * most of a millisecond. {@link Notifications} renders with it, on many threads.
 */
final class SignatureCache implements Signer {
  private static final int DIGEST_BYTES = 16;

  private final Signer signer;
  private final Map<String, String> signatures = BoundedMaps.of(Limits.REMEMBERED_SIGNATURES);

  SignatureCache(Signer signer) {
    this.signer = signer;
  }

  @Override
  public String sign(int version, String stringToSign) {
    String key = version + digest(stringToSign);
    // Guava's computeIfAbsent may hold the map's lock, and then only one thread would sign.
    String signature = signatures.get(key);
    if (signature == null) {
      signature = signer.sign(version, stringToSign);
      signatures.put(key, signature);
    }
    return signature;
  }

  @Override
  public String certificateId() {
    return signer.certificateId();
  }

  @Override
  public int signatureCharacters() {
    return signer.signatureCharacters();
  }

  private static String digest(String text) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
      return HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", impossible);
    }
  }
}

package io.tern.node.topics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.tern.state.limits.Limits;
import io.tern.topics.envelope.Signer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.concurrent.ExecutionException;

/**
 * The newest signatures of one key: all subscribers of a message get the same one, and it costs
 * most of a millisecond. {@link Notifications} renders with it, on many threads.
 */
final class SignatureCache implements Signer {
  private static final int DIGEST_BYTES = 16;

  private final Signer signer;
  private final Cache<String, String> signatures =
      CacheBuilder.newBuilder().maximumSize(Limits.REMEMBERED_SIGNATURES).build();

  SignatureCache(Signer signer) {
    this.signer = signer;
  }

  @Override
  public String sign(int version, String stringToSign) {
    // Subscribers that are woken together wait for the one that signs. Other messages do not.
    try {
      return signatures.get(
          version + digest(stringToSign), () -> signer.sign(version, stringToSign));
    } catch (ExecutionException impossible) {
      throw new IllegalStateException("A signer throws no checked exception", impossible);
    }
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

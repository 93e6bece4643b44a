package io.tern.node.topics;

import io.tern.topics.envelope.RsaSigner;
import io.tern.topics.envelope.Signer;
import io.tern.topics.envelope.SigningIdentity;
import java.security.Provider;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs with the JDK at first, and with {@link CorrettoProvider} once loading it is worth its cost.
 * Both make the same signatures. One caller loads it, while the others go on with the JDK.
 */
final class FastestSigner implements Signer {
  private static final Logger LOG = LoggerFactory.getLogger(FastestSigner.class);

  /** So many signatures cost the JDK about as much as loading the provider. */
  private static final int SIGNATURES_BY_JDK = 300;

  private final SigningIdentity identity;
  private final AtomicLong signatures = new AtomicLong();
  private volatile Signer signer;

  FastestSigner(SigningIdentity identity) {
    this.identity = identity;
    this.signer = new RsaSigner(identity);
  }

  @Override
  public String sign(int version, String stringToSign) {
    if (signatures.getAndIncrement() == SIGNATURES_BY_JDK) {
      CorrettoProvider.get().ifPresent(this::switchTo);
    }
    return signer.sign(version, stringToSign);
  }

  /**
   * The native library refuses some keys that the JDK takes, such as those with a huge exponent.
   */
  private void switchTo(Provider provider) {
    try {
      Signer faster = new RsaSigner(identity, provider);
      var _ = faster.sign(1, "");
      signer = faster;
      LOG.info("notifications are signed natively provider={}", provider);
    } catch (RuntimeException refused) {
      LOG.warn("notifications are signed by the JDK, which is slower cause={}", refused.toString());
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
}

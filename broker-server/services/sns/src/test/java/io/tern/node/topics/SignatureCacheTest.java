package io.tern.node.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.topics.envelope.RsaSigner;
import io.tern.topics.envelope.Signer;
import io.tern.topics.envelope.SigningIdentities;
import io.tern.topics.envelope.SigningIdentity;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SignatureCacheTest {
  private static final int SUBSCRIBERS = 8;

  private final SigningIdentity identity =
      SigningIdentities.generate(new SecureRandom(), Instant.EPOCH);

  @Test
  void aKeyThatTheNativeProviderRefusesStaysWithTheJdk() throws GeneralSecurityException {
    KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
    keys.initialize(new RSAKeyGenParameterSpec(2_048, BigInteger.valueOf(1_099_511_627_791L)));
    RSAPrivateKey key = (RSAPrivateKey) keys.generateKeyPair().getPrivate();
    SigningIdentity odd = new SigningIdentity("odd", key, identity.certificate());
    Signer fastest = new FastestSigner(odd);

    assertThat(Stream.generate(() -> fastest.sign(2, "text")).limit(310))
        .containsOnly(new RsaSigner(odd).sign(2, "text"));
  }

  /** The messages are enough for the signer to turn to the native provider on the way. */
  @Test
  void subscribersThatAskTogetherShareOneSignatureWhichIsTheJdks() throws InterruptedException {
    Signer jdk = new RsaSigner(identity);
    Signer cache = new SignatureCache(new FastestSigner(identity));
    CyclicBarrier together = new CyclicBarrier(SUBSCRIBERS);
    try (ExecutorService threads = Executors.newFixedThreadPool(SUBSCRIBERS)) {
      for (int i = 0; i < 350; i++) {
        int version = 1 + i % 2;
        String text = "Möwe " + i / 2;
        Callable<String> subscriber =
            () -> {
              together.await();
              return cache.sign(version, text);
            };
        List<String> signatures =
            threads
                .invokeAll(Stream.generate(() -> subscriber).limit(SUBSCRIBERS).toList())
                .stream()
                .map(Future::resultNow)
                .toList();

        assertThat(signatures.getFirst()).isEqualTo(jdk.sign(version, text));
        assertThat(signatures).allSatisfy(each -> assertThat(each).isSameAs(signatures.getFirst()));
      }
    }
  }
}

package io.tern.node.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.config.MasterKeyConfig;
import io.tern.node.config.WallClock;
import io.tern.state.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Master keys from files as people save them, and from a server that speaks as KMS and Vault. */
class MasterKeysTest {
  private static final String KEY = "A".repeat(43) + "=";
  private static final String OTHER = "B".repeat(42) + "A=";
  private static final String KMS = "aws-kms:arn:aws:kms:eu-west-1:111122223333:key/1234";
  private static final String VAULT = "vault:team/transit/tern";

  private final LoopbackKeyService server = new LoopbackKeyService();
  private final Map<String, String> environment = new TreeMap<>();
  @TempDir private Path folder = Path.of("");

  MasterKeysTest() throws IOException {
    for (String name : List.of("VAULT_ADDR", "AWS_ENDPOINT_URL_KMS", "AWS_ENDPOINT_URL_STS")) {
      environment.put(name, server.url());
    }
    environment.putAll(
        Map.of("VAULT_TOKEN", "right", "AWS_ACCESS_KEY_ID", "right", "AWS_SECRET_ACCESS_KEY", "s"));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void theFirstLineWrapsAndAllOpen() throws IOException {
    Bytes stored = founded(named(KEY, 0)).bytes();
    MasterKeys both = ofFile(("\uFEFF# new\r\n " + OTHER + " \r\n\r\n" + KEY).getBytes(UTF_8));
    assertThat(DecryptedKeyring.of(stored, both).version()).isOne();
    assertThat(founded(both).masterKey()).isEqualTo(founded(named(OTHER, 0)).masterKey());
  }

  @Test
  void mistakesAreNamedWithoutTheKey() throws IOException {
    MasterKeys running = ofFile(KEY.getBytes(UTF_8));
    assertThatThrownBy(() -> ofFile(new byte[0])).hasMessageContaining("has no master key");
    assertThatThrownBy(() -> ofFile(new byte[] {-1, 0})).hasMessageContaining("must be UTF-8");
    assertThatThrownBy(() -> ofFile((OTHER + "\nAAAA").getBytes(UTF_8)))
        .hasMessageStartingWith("line 2")
        .hasMessageNotContaining("AAAA");
    assertThatThrownBy(running::refresh).isInstanceOf(IOException.class);
    assertThat(founded(running).masterKey()).isEqualTo(founded(named(KEY, 0)).masterKey());
    assertThatThrownBy(() -> named("AAAA", 0))
        .hasMessageStartingWith("--master-key must be")
        .hasMessageNotContaining("AAAA");
    assertThatThrownBy(() -> named("aws-kms:alias/x", 0)).hasMessageContaining("REGION");
    assertThatThrownBy(() -> named("vault:tern", 0)).hasMessageContaining("MOUNT/KEY");
    environment.put("VAULT_ADDR", "http://localhost:99999");
    assertThatThrownBy(() -> named(VAULT, 0)).hasMessageContaining("--master-key-endpoint");
  }

  @ParameterizedTest
  @ValueSource(strings = {KMS, VAULT})
  void aServiceIsWaitedForAndItsRefusalIsTold(String name) throws IOException {
    MasterKeys masters = named(name, 60);
    DecryptedKeyring ring = founded(masters);
    server.scripted.addAll(Collections.nCopies(2, new LoopbackKeyService.Reply(503, "")));
    assertThatThrownBy(() -> DecryptedKeyring.of(ring.bytes(), named(name, 0)))
        .hasMessageContainingAll("is unreachable", "503");
    assertThat(DecryptedKeyring.of(ring.bytes(), masters).content()).isEqualTo(ring.content());
    environment.putAll(Map.of("VAULT_TOKEN", "wrong", "AWS_ACCESS_KEY_ID", "wrong"));
    assertThatThrownBy(() -> DecryptedKeyring.of(ring.bytes(), masters))
        .hasMessageContainingAll(name, "403 denied");
    assertThat(ring.later(DecryptedKeyring.parse(ring.activated(0).bytes()), masters).version())
        .isEqualTo(2);
  }

  @Test
  void aPodSignsInToKmsWithItsToken() throws IOException {
    environment.remove("AWS_ACCESS_KEY_ID");
    assertThatThrownBy(() -> founded(named(KMS, 0))).hasMessageContaining("KMS needs");
    environment.put("AWS_ROLE_ARN", "arn:aws:iam::111122223333:role/tern");
    environment.put(
        "AWS_WEB_IDENTITY_TOKEN_FILE",
        Files.writeString(folder.resolve("token"), "pod\n").toString());
    assertThat(founded(named(KMS, 0)).masterKey()).isEqualTo(KMS);
  }

  private static DecryptedKeyring founded(MasterKeys masters) throws IOException {
    return DecryptedKeyring.founding(masters.first().orElseThrow());
  }

  private MasterKeys named(String key, int waitSeconds) throws IOException {
    return new MasterKeys(
        new MasterKeyConfig(
            key, null, "", new MasterKeyConfig.Service("", null, null, null, waitSeconds)),
        environment,
        WallClock.system());
  }

  private MasterKeys ofFile(byte[] content) throws IOException {
    return new MasterKeys(
        new MasterKeyConfig(
            "", Files.write(folder.resolve("key"), content), "", MasterKeyConfig.NONE.service()),
        environment,
        WallClock.system());
  }
}

package io.tern.node.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.MasterKeyConfig;
import io.tern.node.config.WallClock;
import io.tern.node.queues.Deduplications;
import io.tern.node.secrets.Keyring;
import io.tern.state.Bytes;
import io.tern.state.MessageId;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.SigningKey;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Sealed bytes, written from the description of the formats with another library, open in this
 * version. Never change them: data folders and backups hold the like.
 */
class GoldenSealedTest {
  private static final String MASTER_KEY = "zURebjfIPYy8REk2yfa8JRwnSGBJYChoZGtxxxBPl6o=";
  private static final String KEYRING =
      "CAcSF3NoYTI1NjphNTJiZGY2N2NkNjBhZGEzGjyNCF2XWLLEwL+ab3o0DHZHM4XBJSN9sUMCtMHWlKB7"
          + "4CR0RsLwXxYiSu5Vy+wK07mzJL3mB14MjV32CFYihgEMNXSvgGGuLqy/nmDNkem/ouODLp0aYqVyOAyC"
          + "0rOoF7fIgLHdLW0th53G/Dqurtnp7XDaRy9U2DxmEABg/G8GaapjPbj1aFacDTzOZ/VZSHPCW8vBhcYE"
          + "OQuGbUOqzJJz6tn1IoBjb4vv81e+oULzVNxqPD9MQGrcZloy0vsTgUGHvA9/mg==";

  private final Keyring keyring = new Keyring();

  GoldenSealedTest() throws IOException {
    MasterKeyConfig config =
        new MasterKeyConfig(MASTER_KEY, null, "", MasterKeyConfig.NONE.service());
    keyring.take(
        DecryptedKeyring.of(bytes(KEYRING), new MasterKeys(config, Map.of(), WallClock.system()))
            .content());
  }

  @Test
  void messages() {
    Bytes sent = bytes("igErAQAAAAEAB58gqA8QdMzNOytQo1WANXuVl3WQPFp1S89zSKgunM4WaADEpQ==");
    Bytes published = bytes("igEwAQAAAAEAB58giCQdbjdM+AoBuVJF84khCT0jkjwv6e8hIuFqUAfSf98eYjgGaMWi");
    assertThat(keyring.messages().ofQueue(sent).getBodyUtf8().toStringUtf8()).isEqualTo("sent");
    assertThat(keyring.messages().ofTopic(published).getMessage()).isEqualTo("published");
    assertThat(new Deduplications(keyring).of(false, "", "id", new MessageId(1, 2)).keyHigh())
        .isEqualTo(0x4222bd89a5e0a01dL);
  }

  @Test
  void keys() {
    String secret = "tern-sealed.AQAAAAEAB58g1OPeWYgHB6TfvivFzYtIhAXczN7HuIdS0d_iM6XYOq8JzQ";
    Bytes signing = bytes("AQAAAAEAB58gBLTFtICLVO28MKBI7JwQfn7ExEv9qpBSV3ZMzWfNsLGooR0=");
    assertThat(keyring.sealingKey().array()).asString(UTF_8).isEqualTo("s".repeat(32));
    assertThat(keyring.open("KEY", secret)).isEqualTo("secret");
    assertThat(keyring.definitions().open(new SigningKey("id", signing, "")).privateKey().array())
        .asString(UTF_8)
        .isEqualTo("private");
  }

  @Test
  void definitions() {
    String password = "tern-sealed.AQAAAAEAB58gD3uvlnF8B3aW1PzQHdEJrMYO-rT-5hsaG5PdwSz5FaM";
    String credential = "tern-sealed.AQAAAAEAB58ghmBlc-Q_8H0nZepZ8rc99EUXR2hfXFqcrbmLLAsupCNo";
    ResourceDefinition application =
        new ResourceDefinition(
            new ResourceKey(ResourceKind.PLATFORM_APPLICATION, "r", "1", "GCM/a"),
            1,
            new TreeMap<>(Map.of("PlatformCredential", credential)));
    assertThat(keyring.definitions().openEndpoint("https://u:" + password + "@a.example/"))
        .isEqualTo("https://u:word@a.example/");
    assertThat(keyring.definitions().open(application).attributes()).containsValue("token");
  }

  private static Bytes bytes(String base64) {
    return Bytes.of(Base64.getDecoder().decode(base64));
  }
}

package io.tern.node.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.MasterKeyConfig;
import io.tern.protocols.JsonValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A master key in the Transit engine of Vault or OpenBao. */
final class TransitKey implements MasterKey {
  static final String KIND = "vault:";

  private final String mount;
  private final String key;
  private final @Nullable Path tokenFile;
  private final Map<String, String> environment;
  private final KeyService vault;

  TransitKey(String path, MasterKeyConfig.Service config, Map<String, String> environment)
      throws IOException {
    if (!path.matches("\\w[\\w./-]*/[\\w.-]+")) {
      throw new IOException(
          "a master key in Vault is written vault:MOUNT/KEY, as vault:transit/tern");
    }
    this.mount = path.substring(0, path.lastIndexOf('/'));
    this.key = path.substring(mount.length() + 1);
    this.tokenFile = config.token();
    this.environment = environment;
    this.vault =
        new KeyService(
            config.endpoint().isEmpty()
                ? environment.getOrDefault("VAULT_ADDR", "")
                : config.endpoint(),
            config.authorities(),
            environment.getOrDefault("VAULT_CACERT", ""));
  }

  @Override
  public String name() {
    return KIND + mount + "/" + key;
  }

  @Override
  public byte[] wrap(byte[] plain) throws IOException {
    String answer = call("encrypt", "plaintext", Base64.getEncoder().encodeToString(plain));
    return vault.text(answer, "data", "ciphertext").getBytes(UTF_8);
  }

  @Override
  public byte[] unwrap(byte[] wrapped) throws IOException {
    return vault.bytes(
        call("decrypt", "ciphertext", new String(wrapped, UTF_8)), "data", "plaintext");
  }

  /** Without a token too: a proxy of Vault adds its own. */
  private String call(String action, String field, String text) throws IOException {
    Map<String, String> headers = new TreeMap<>();
    headers.put("Content-Type", "application/json");
    headers.put("X-Vault-Request", "true");
    headers.put("X-Vault-Namespace", environment.getOrDefault("VAULT_NAMESPACE", ""));
    String token =
        tokenFile == null
            ? environment.getOrDefault("VAULT_TOKEN", "")
            : MasterKeys.text(tokenFile);
    headers.put("X-Vault-Token", token.strip());
    headers.values().removeIf(String::isEmpty);
    return vault.post(
        "/v1/" + mount + "/" + action + "/" + key,
        headers,
        new JsonValue.Members(Map.of(field, new JsonValue.Text(text))).toJson());
  }
}

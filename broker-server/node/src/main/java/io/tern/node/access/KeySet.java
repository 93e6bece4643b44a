package io.tern.node.access;

import io.tern.protocols.JsonValue;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * The keys of an identity provider, from its JSON Web Key Set. What a key may be used for says the
 * key, never the token: a token that names another algorithm is refused.
 */
public final class KeySet {
  private static final Map<String, String> CURVES = Map.of("P-256", "secp256r1");

  private record Key(String algorithm, PublicKey key) {}

  private final Map<String, Key> byId = new HashMap<>();

  /**
   * Reads a set; keys of kinds that we do not know are left out.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static KeySet read(String json) {
    KeySet set = new KeySet();
    if (!(JsonValue.parseObject(json)
            .orElseThrow(() -> new IllegalArgumentException("no JSON Web Key Set"))
            .members()
            .get("keys")
        instanceof JsonValue.Items keys)) {
      throw new IllegalArgumentException("no JSON Web Key Set: it has no keys");
    }
    for (JsonValue each : keys.items()) {
      if (each instanceof JsonValue.Members members) {
        set.add(members.members());
      }
    }
    return set;
  }

  boolean has(String keyId) {
    return byId.containsKey(keyId);
  }

  /** Whether a token was signed by one of the keys. */
  boolean signed(WebToken token) {
    Key key = byId.get(token.keyId());
    if (key == null || !key.algorithm().equals(token.algorithm())) {
      return false;
    }
    try {
      Signature signature =
          Signature.getInstance(
              key.algorithm().equals("RS256") ? "SHA256withRSA" : "SHA256withECDSAinP1363Format");
      signature.initVerify(key.key());
      signature.update(token.signed());
      return signature.verify(token.signature());
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  private void add(Map<String, JsonValue> members) {
    String id = text(members, "kid");
    try {
      if (text(members, "kty").equals("RSA")) {
        byId.put(
            id,
            new Key(
                "RS256",
                KeyFactory.getInstance("RSA")
                    .generatePublic(
                        new RSAPublicKeySpec(number(members, "n"), number(members, "e")))));
      } else if (CURVES.containsKey(text(members, "crv"))) {
        AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
        curve.init(new ECGenParameterSpec(CURVES.get(text(members, "crv"))));
        byId.put(
            id,
            new Key(
                "ES256",
                KeyFactory.getInstance("EC")
                    .generatePublic(
                        new ECPublicKeySpec(
                            new ECPoint(number(members, "x"), number(members, "y")),
                            curve.getParameterSpec(ECParameterSpec.class)))));
      }
    } catch (GeneralSecurityException unusable) {
      throw new IllegalArgumentException("the key " + id + " cannot be used", unusable);
    }
  }

  private static BigInteger number(Map<String, JsonValue> members, String name) {
    return new BigInteger(1, Base64.getUrlDecoder().decode(text(members, name)));
  }

  private static String text(Map<String, JsonValue> members, String name) {
    return members.get(name) instanceof JsonValue.Text text ? text.text() : "";
  }
}

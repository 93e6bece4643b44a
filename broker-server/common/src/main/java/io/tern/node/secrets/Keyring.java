package io.tern.node.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.tern.node.config.WallClock;
import io.tern.proto.keys.KeyringContent;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.limits.ErrorCode;
import java.util.Base64;

/**
 * The cluster's keys as this node has them in memory. Whoever stores or reads a message or a secret
 * asks it, on any thread. Without a master key it stays empty, and everything passes as it is.
 */
public final class Keyring {
  /** Begins what was stored without a master key. */
  private static final String PLAIN = "0:";

  /** Begins a sealed text; all of that may stand in a URL. */
  private static final String SEALED = "tern-sealed.";

  private final ValueCipher values = new ValueCipher(this::dataKey, WallClock.system());
  private final EncryptedMessages messages = new EncryptedMessages(values, this::generation);
  private volatile KeyringContent content = KeyringContent.getDefaultInstance();

  /** Uses these keys from now on; they include all that it had. */
  public void take(KeyringContent opened) {
    content = opened;
  }

  /** That of the data key which seals; 0 while nothing is sealed. */
  public int generation() {
    return content.getActive();
  }

  public boolean seals() {
    return generation() > 0;
  }

  public EncryptedMessages messages() {
    return messages;
  }

  public EncryptedDefinitions definitions() {
    return new EncryptedDefinitions(this, values);
  }

  /** Empty until it has keys. */
  public Bytes sealingKey() {
    return Bytes.of(content.getSealingKey().toByteArray());
  }

  /** What keeps a digest of a body from confirming a guess of it; may be empty. */
  public ByteString deduplicationKey() {
    KeyringContent now = content;
    return now.getActive() == 0
        ? ByteString.EMPTY
        : now.getGenerations(now.getActive() - 1).getDeduplicationKey();
  }

  /** Whether it has the data key of that generation. */
  public boolean has(int generation) {
    return generation > 0 && generation <= content.getGenerationsCount();
  }

  /** What sessions of roles are sealed with in a generation that it has. */
  public Bytes sessionKey(int generation) {
    return Bytes.of(Aes.derive(dataKey(generation), "sessions"));
  }

  /** The second by which all true sessions of a generation end; 0 is the time without keys. */
  public long sessionsEndSeconds(int generation) {
    KeyringContent now = content;
    long end = Long.MAX_VALUE;
    for (int later = generation; later < now.getActive(); later++) {
      end = Math.min(end, now.getGenerations(later).getEarlierSessionsEnd());
    }
    return end;
  }

  /**
   * The text as it is stored.
   *
   * @param place what the secret belongs to: put elsewhere it does not open
   */
  public String seal(String place, String text) {
    return seals()
        ? text(values.seal(generation(), place.getBytes(UTF_8), text.getBytes(UTF_8), 0))
        : PLAIN + text;
  }

  /**
   * The text again.
   *
   * @throws IllegalArgumentException if it was sealed for another place or by another cluster
   */
  public String open(String place, String stored) {
    if (stored.startsWith(PLAIN)) {
      return stored.substring(PLAIN.length());
    }
    if (!isSealed(stored)) {
      throw new IllegalArgumentException("a secret of '" + place + "' cannot be decrypted");
    }
    byte[] value = Base64.getUrlDecoder().decode(stored.substring(SEALED.length()));
    return new String(values.open(place.getBytes(UTF_8), value, 0), UTF_8);
  }

  /**
   * Encrypts a service's data under the active data key; only while {@link #seals}.
   *
   * @param owner what the data belongs to; decryption must name the same
   */
  public byte[] encrypt(byte[] owner, byte[] plain) {
    return values.seal(generation(), owner, plain, 0);
  }

  /**
   * The reverse of {@link #encrypt}, with any data key that the cluster has had.
   *
   * @throws IllegalArgumentException if the data was altered, or has another owner
   */
  public byte[] decrypt(byte[] owner, byte[] encrypted) {
    return values.open(owner, encrypted, 0);
  }

  public static boolean isSealed(String stored) {
    return stored.startsWith(SEALED);
  }

  static String text(byte[] value) {
    return SEALED + Base64.getUrlEncoder().withoutPadding().encodeToString(value);
  }

  private byte[] dataKey(int generation) {
    if (!has(generation)) {
      throw new TernException(
          ErrorCode.SERVICE_UNAVAILABLE,
          "This node does not have data key " + generation + " yet. Please try again.");
    }
    return content.getGenerations(generation - 1).getDataKey().toByteArray();
  }
}

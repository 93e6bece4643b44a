package io.tern.node.encryption;

import io.tern.node.config.MasterKeyConfig;
import io.tern.node.config.WallClock;
import io.tern.proto.keys.StoredKeyring;
import io.tern.state.limits.AccessLimits;
import io.tern.support.MasterKeyText;
import io.tern.support.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master keys that a node or a command was given: the first wraps, all open. One thread
 * refreshes them, any may use them. Every failure is one line for the operator, without a secret.
 */
public final class MasterKeys {
  private static final Logger LOG = LoggerFactory.getLogger(MasterKeys.class);
  private static final long PAUSE_MILLIS = 1_000;

  /** What may need a key service. */
  @FunctionalInterface
  interface Call<T> {
    T run() throws IOException;
  }

  private final MasterKeyConfig config;
  private final WallClock clock;
  private final List<MasterKey> named;
  private final List<MasterKey> previous;
  private volatile List<MasterKey> ofFile = List.of();

  /** Reads options and file; asks no service yet. */
  public MasterKeys(MasterKeyConfig config, Map<String, String> environment, WallClock clock)
      throws IOException {
    if (!config.isGiven() && !config.previous().isEmpty()) {
      throw new IOException("--master-key-previous needs --master-key or --master-key-file");
    }
    this.config = config;
    this.clock = clock;
    this.named = parse(config.key(), KeyAccess.ofCurrent(config, environment));
    this.previous = parse(config.previous(), KeyAccess.ofPrevious(config, environment));
    refresh();
  }

  /** Reads the file again; if that fails the keys stay as they were. */
  void refresh() throws IOException {
    Path file = config.file();
    if (file == null) {
      return;
    }
    ofFile = MasterKeyText.allIn(text(file), file).stream().<MasterKey>map(LocalKey::new).toList();
  }

  /** The one that wraps. */
  Optional<MasterKey> first() {
    return config.isGiven() ? all().findFirst() : Optional.empty();
  }

  /**
   * The key of a keyring, and how it was found.
   *
   * @param isRefusedByFirst whether the first master key was asked and said that it cannot open it
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Unwrapped(byte[] key, boolean isRefusedByFirst) {}

  /** Asks each key of the right kind, whatever its name: a key may have moved in its service. */
  Unwrapped unwrap(StoredKeyring stored) throws IOException {
    String wanted = stored.getMasterKey();
    String kind = wanted.substring(0, wanted.indexOf(':') + 1);
    String sealed = "the data is encrypted with the master key " + wanted;
    IOException failure =
        new IOException(
            config.isGiven()
                ? "wrong master key: "
                    + sealed
                    + ", but this node was given "
                    + all().map(MasterKey::name).distinct().collect(Collectors.joining(" and "))
                : "no master key: " + sealed + "; give it with --master-key-file or --master-key");
    Optional<MasterKey> first = first();
    boolean isRefusedByFirst = false;
    Set<String> refusals = new LinkedHashSet<>();
    KeyService.Away absence = null;
    for (MasterKey key : all().filter(each -> each.name().startsWith(kind)).toList()) {
      try {
        return new Unwrapped(key.unwrap(stored.getWrappedKey().toByteArray()), isRefusedByFirst);
      } catch (KeyService.Away away) {
        absence = away;
      } catch (IOException refused) {
        isRefusedByFirst |= first.filter(key::equals).isPresent();
        if (key.name().equals(wanted)) {
          refusals.add(String.valueOf(refused.getMessage()));
        }
      }
    }
    if (absence != null) {
      throw absence;
    }
    throw refusals.isEmpty()
        ? failure
        : new IOException(sealed + ", which cannot be used: " + String.join("; ", refusals));
  }

  /** Tries again while the service is away, for as long as a start may wait. */
  <T> T patiently(Call<T> call) throws IOException {
    long begunNanos = clock.monotonicNanos();
    String told = "";
    while (true) {
      try {
        return call.run();
      } catch (KeyService.Away away) {
        String reason = String.valueOf(away.getMessage());
        if (clock.monotonicNanos() - begunNanos
            >= TimeUnit.SECONDS.toNanos(config.service().waitSeconds())) {
          throw new IOException(
              "the key service for the master key is unreachable: " + reason, away);
        }
        if (!reason.equals(told)) {
          LOG.warn("waiting for the master key reason={}", reason);
          told = reason;
        }
        pause();
      }
    }
  }

  private static void pause() throws IOException {
    try {
      Thread.sleep(PAUSE_MILLIS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("stopped while waiting for the master key", stopped);
    }
  }

  Stream<MasterKey> all() {
    return Stream.of(named, ofFile, previous).flatMap(List::stream);
  }

  private List<MasterKey> parse(String text, KeyAccess access) throws IOException {
    if (text.isEmpty()) {
      return List.of();
    }
    if (text.startsWith(KmsKey.KIND)) {
      KmsKey key = new KmsKey(text.substring(KmsKey.KIND.length()), access, clock);
      return Stream.concat(Stream.of(key), key.earlier().stream()).toList();
    }
    if (text.startsWith(TransitKey.KIND)) {
      return List.of(new TransitKey(text.substring(TransitKey.KIND.length()), access));
    }
    return List.of(
        LocalKey.parse(text)
            .orElseThrow(() ->
                new IOException(
                    access.option()
                        + " must be aws-kms:ARN, vault:MOUNT/KEY or "
                        + MasterKeyText.FORM)));
  }

  static String text(Path file) throws IOException {
    String reason;
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(AccessLimits.MASTER_KEY_TEXT_BYTES);
      if (in.read() < 0) {
        return TextFile.decode(bytes);
      }
      reason = "is too long";
    } catch (NoSuchFileException missing) {
      reason = "does not exist";
    } catch (CharacterCodingException binary) {
      reason = "must be UTF-8 text, with keys encoded in base64";
    } catch (IOException unreadable) {
      reason = Files.isDirectory(file) ? "is a directory" : "cannot be read by this user";
    }
    throw new IOException("the file " + file + " for the master key " + reason);
  }
}

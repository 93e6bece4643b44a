package io.tern.node.encryption;

import io.tern.command.values.TextFile;
import io.tern.node.config.MasterKeyConfig;
import io.tern.node.config.WallClock;
import io.tern.proto.keys.StoredKeyring;
import io.tern.state.limits.AccessLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master keys that a node or a command was given: the first wraps, all open. For one thread at
 * a time. Every failure is one line for the operator, without a secret.
 */
public final class MasterKeys {
  private static final Logger LOG = LoggerFactory.getLogger(MasterKeys.class);
  private static final long PAUSE_MILLIS = 1_000;
  private static final String FORM = "32 bytes in base64, as 'openssl rand -base64 32' makes them";

  /** What may need a key service. */
  @FunctionalInterface
  interface Call<T> {
    T run() throws IOException;
  }

  private final MasterKeyConfig config;
  private final Map<String, String> environment;
  private final WallClock clock;
  private final List<MasterKey> named;
  private final List<MasterKey> previous;
  private List<MasterKey> ofFile = List.of();

  /** Reads options and file; asks no service yet. */
  public MasterKeys(MasterKeyConfig config, Map<String, String> environment, WallClock clock)
      throws IOException {
    if (!config.isGiven() && !config.previous().isEmpty()) {
      throw new IOException("--master-key-previous needs --master-key or --master-key-file");
    }
    this.config = config;
    this.environment = environment;
    this.clock = clock;
    this.named = parse("--master-key", config.key());
    this.previous = parse("--master-key-previous", config.previous());
    refresh();
  }

  /** Reads the file again; if that fails the keys stay as they were. */
  void refresh() throws IOException {
    Path file = config.file();
    if (file == null) {
      return;
    }
    List<MasterKey> found = new ArrayList<>();
    List<String> lines = text(file).lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      int number = i + 1;
      if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
        found.add(
            LocalKey.parse(lines.get(i))
                .orElseThrow(() ->
                    new IOException(
                        "line " + number + " of " + file + " is no master key: that is " + FORM)));
      }
    }
    if (found.isEmpty()) {
      throw new IOException("the file " + file + " has no master key: that is " + FORM);
    }
    ofFile = found;
  }

  /** The one that wraps. */
  Optional<MasterKey> first() {
    return config.isGiven() ? all().findFirst() : Optional.empty();
  }

  /**
   * The key of a keyring. One of another name is asked too: a key may have moved in its service.
   */
  byte[] unwrap(StoredKeyring stored) throws IOException {
    String wanted = stored.getMasterKey();
    String kind = wanted.substring(0, wanted.indexOf(':') + 1);
    String sealed = "the data is sealed under the master key " + wanted;
    IOException failure =
        new IOException(
            config.isGiven()
                ? "wrong master key: "
                    + sealed
                    + ", but given is "
                    + all().map(MasterKey::name).collect(Collectors.joining(" and "))
                : "no master key: " + sealed + "; give it with --master-key-file or --master-key");
    for (MasterKey key : all().filter(each -> each.name().startsWith(kind)).toList()) {
      try {
        return key.unwrap(stored.getWrappedKey().toByteArray());
      } catch (KeyService.Away away) {
        failure = away;
      } catch (IOException refused) {
        if (key.name().equals(wanted)) {
          failure =
              new IOException(sealed + ", which cannot be used: " + refused.getMessage(), refused);
        }
      }
    }
    throw failure;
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
          throw new IOException("the master key is out of reach: " + reason, away);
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

  private Stream<MasterKey> all() {
    return Stream.of(named, ofFile, previous).flatMap(List::stream);
  }

  private List<MasterKey> parse(String option, String text) throws IOException {
    if (text.isEmpty()) {
      return List.of();
    }
    if (text.startsWith(KmsKey.KIND)) {
      return List.of(
          new KmsKey(text.substring(KmsKey.KIND.length()), config.service(), environment, clock));
    }
    if (text.startsWith(TransitKey.KIND)) {
      return List.of(
          new TransitKey(text.substring(TransitKey.KIND.length()), config.service(), environment));
    }
    return List.of(
        LocalKey.parse(text)
            .orElseThrow(() ->
                new IOException(option + " must be aws-kms:ARN, vault:MOUNT/KEY or " + FORM)));
  }

  /** A small file, however it was saved. */
  static String text(Path file) throws IOException {
    String reason;
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(AccessLimits.MASTER_KEY_TEXT_BYTES);
      if (in.read() < 0) {
        return TextFile.decode(bytes);
      }
      reason = "is too long";
    } catch (NoSuchFileException missing) {
      reason = "is not there";
    } catch (CharacterCodingException binary) {
      reason = "is no text; keys are written in base64";
    } catch (IOException unreadable) {
      reason = Files.isDirectory(file) ? "is a folder" : "cannot be read by this user";
    }
    throw new IOException("the file " + file + " for the master key " + reason);
  }
}

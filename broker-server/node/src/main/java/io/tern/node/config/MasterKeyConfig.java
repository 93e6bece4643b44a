package io.tern.node.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where the key is that seals what the cluster stores.
 *
 * @param key a key or the name of one in a service; empty for none
 * @param file with keys, which come after that one
 * @param previous like the key, and only opens
 */
public record MasterKeyConfig(String key, @Nullable Path file, String previous, Service service) {

  /** Nothing is sealed. */
  public static final MasterKeyConfig NONE =
      new MasterKeyConfig("", null, "", new Service("", null, null, null, 0));

  /**
   * How a key service is reached; what is not said here its usual variables say.
   *
   * @param waitSeconds how long a start waits for it
   */
  public record Service(
      String endpoint,
      @Nullable Path credentials,
      @Nullable Path token,
      @Nullable Path authorities,
      int waitSeconds) {}

  public boolean isGiven() {
    return !key.isEmpty() || file != null;
  }

  /** Says nothing about the keys. */
  @Override
  public String toString() {
    return isGiven() ? "a master key" : "no master key";
  }
}

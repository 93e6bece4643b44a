package io.tern.support;

import io.grpc.ClientInterceptor;
import io.tern.client.CallSigner;
import io.tern.client.TernClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The access key that a command signs with, named as AWS's tools name it.
 *
 * @param accessKey empty when there is none
 */
public record Credentials(String accessKey, String secretKey, String sessionToken) {
  private static final String KEY = "AWS_ACCESS_KEY_ID";
  static final String SECRET = "AWS_SECRET_ACCESS_KEY";

  /**
   * Those of the file, or of the environment without one.
   *
   * @throws CommandFailure when the file has none
   */
  public static Credentials of(@Nullable Path file, Map<String, String> environment)
      throws IOException {
    Map<String, String> said =
        file == null
            ? environment
            : CredentialsFile.read(file, environment.getOrDefault("AWS_PROFILE", ""));
    Credentials found =
        new Credentials(
            said.getOrDefault(KEY, ""),
            said.getOrDefault(SECRET, ""),
            said.getOrDefault("AWS_SESSION_TOKEN", ""));
    if (file != null && found.secretKey.isEmpty()) {
      throw CommandFailure.refused(file + " has no line " + KEY + "=... and " + SECRET + "=...");
    }
    return found;
  }

  /**
   * Those for a cluster. In the environment of a node, as in its pod, the owner's key comes before
   * AWS's variables, which are for buckets and key services there.
   */
  public static Credentials forCluster(@Nullable Path file, Map<String, String> environment)
      throws IOException {
    String owner = environment.getOrDefault("TERN_ROOT_ACCESS_KEY", "");
    if (file != null || owner.isEmpty()) {
      return of(file, environment);
    }
    String secretFile = environment.getOrDefault("TERN_ROOT_SECRET_KEY_FILE", "");
    String secret =
        secretFile.isEmpty()
            ? environment.getOrDefault("TERN_ROOT_SECRET_KEY", "")
            : TextFile.read(Path.of(secretFile)).strip();
    return new Credentials(owner, secret, "");
  }

  public boolean isThere() {
    return !accessKey.isEmpty() && !secretKey.isEmpty();
  }

  /**
   * @param region empty for the node's. Only a signature can name another, so without a key the
   *     calls are signed with a placeholder, which an open cluster accepts.
   * @param account empty for the key's own
   */
  public List<ClientInterceptor> signers(String region, String account) {
    if (!isThere() && region.isEmpty() && account.isEmpty()) {
      return List.of();
    }
    CallSigner signer =
        isThere()
            ? new CallSigner(accessKey, secretKey, sessionToken, region)
            : new CallSigner("anonymous", "none", "", region);
    return List.of(account.isEmpty() ? signer : signer.inAccount(account));
  }

  /** Has a client sign with them, if there are any. */
  public void sign(TernClient.Builder client) {
    if (isThere()) {
      var _ = client.accessKey(accessKey, secretKey, sessionToken);
    }
  }

  /** Without the secrets. */
  @Override
  public String toString() {
    return accessKey;
  }
}

package io.tern.node.kubernetes;

import io.tern.node.access.WebIdentities;
import io.tern.protocols.JsonValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Fetches the keys of identity providers: those of Kubernetes from its API, with the token of this
 * pod, those of others from where they say.
 */
public final class IssuerKeys implements WebIdentities.KeySource {
  private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
  private static final String KUBERNETES = "kubernetes.default.svc";
  private static final String DISCOVERY = "/.well-known/openid-configuration";

  @Override
  public CompletableFuture<String> fetch(String issuer) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            URI url = URI.create(issuer);
            // The pod's token goes only to whom the authority of its cluster vouches for.
            if ("https".equals(url.getScheme())
                && String.valueOf(url.getHost()).startsWith(KUBERNETES)) {
              return new ApiServer(url, ACCOUNT).keys();
            }
            String says = Pages.read(URI.create(issuer.replaceFirst("/$", "") + DISCOVERY));
            if (JsonValue.parseObject(says)
                    .map(members -> members.members().get("jwks_uri"))
                    .orElse(null)
                instanceof JsonValue.Text place) {
              return Pages.read(URI.create(place.text()));
            }
            throw new IOException(issuer + " does not say where its keys are");
          } catch (IOException failure) {
            throw new UncheckedIOException(failure);
          }
        },
        // It may take long, and must keep no pool from its work.
        fetch -> Thread.ofVirtual().name("issuer-keys").start(fetch));
  }
}

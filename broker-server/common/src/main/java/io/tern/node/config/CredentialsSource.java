package io.tern.node.config;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Where the key for a bucket, a function or KMS comes from. It is asked before each request. */
@FunctionalInterface
public interface CredentialsSource {
  /** May block, to read a file or to ask STS. */
  DeliveryConfig.Credentials current() throws IOException;

  /** The same for callers that must not block. */
  default CompletableFuture<DeliveryConfig.Credentials> currentAsync() {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return current();
          } catch (IOException failure) {
            throw new CompletionException(failure.getMessage(), failure);
          }
        },
        Thread::startVirtualThread);
  }
}

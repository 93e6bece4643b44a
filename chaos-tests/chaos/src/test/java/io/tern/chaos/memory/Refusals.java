package io.tern.chaos.memory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;

/** What a cluster refused, and whether an SDK would have tried it again. */
final class Refusals {
  private final Map<String, AtomicLong> retryable = new ConcurrentHashMap<>();
  private final Map<String, String> others = new ConcurrentHashMap<>();

  /** Counts the error; one that ends the caller's work is kept with its text. */
  void count(String kind, SdkException error) {
    if (isTriedAgain(error)) {
      retryable.computeIfAbsent(kind, _ -> new AtomicLong()).incrementAndGet();
    } else {
      others.putIfAbsent(kind, String.valueOf(error.getMessage()));
    }
  }

  /** Of the kinds that were refused, in a form that SDKs try again. */
  Map<String, AtomicLong> retryable() {
    return retryable;
  }

  /** Errors that no SDK tries again, by kind. */
  Map<String, String> others() {
    return others;
  }

  /** The rule of the SDK itself. */
  private static boolean isTriedAgain(SdkException error) {
    return error instanceof SdkClientException
        || (error instanceof AwsServiceException service
            && (service.isThrottlingException() || service.statusCode() >= 500));
  }
}

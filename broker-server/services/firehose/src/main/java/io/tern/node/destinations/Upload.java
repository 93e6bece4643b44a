package io.tern.node.destinations;

import io.tern.node.api.Permission;
import io.tern.node.outbound.BucketContent;
import io.tern.node.outbound.BucketFailure;
import io.tern.node.processing.Spool;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One object whose content is ready, and how far it has come on its way to the store. */
final class Upload {
  private static final Pattern BAD_NAME =
      Pattern.compile(
          "\\(\\w*(InvalidObjectName|InvalidResourceName|KeyTooLong|InvalidURI)\\w*\\)$");

  private final S3Location location;
  private final String key;
  private final BucketContent content;
  private final boolean isNamedByRecords;
  private volatile boolean isSettled;
  private volatile @Nullable String refusal;

  /** An object that is named by its records may be refused for good; any other one is retried. */
  Upload(S3Location location, String key, Spool.Sequence content, boolean isNamedByRecords)
      throws IOException {
    this.location = location;
    this.key = key;
    this.content = BucketContent.of(content::read);
    this.isNamedByRecords = isNamedByRecords;
  }

  Permission permission() {
    return location.writing(key);
  }

  /** Why the store will never take an object of this name. */
  Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Puts those that are not settled, a few at a time. It stops at a failure, and returns it. */
  static Optional<IOException> attempt(List<Upload> uploads, Clients clients)
      throws InterruptedException {
    AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
    List<Callable<Boolean>> tasks =
        uploads.stream()
            .filter(upload -> !upload.isSettled)
            .<Callable<Boolean>>map(
                upload -> () -> failure.get() == null && upload.put(clients, failure))
            .toList();
    try (ExecutorService threads =
        Executors.newFixedThreadPool(DestinationLimits.UPLOADS, Thread.ofVirtual().factory())) {
      for (Future<Boolean> task : threads.invokeAll(tasks)) {
        task.get();
      }
    } catch (ExecutionException bug) {
      throw new IllegalStateException(bug);
    }
    return Optional.ofNullable(failure.get());
  }

  private boolean put(Clients clients, AtomicReference<@Nullable IOException> failure) {
    try {
      clients.store().put(location.bucket + "/" + key, content, location.headers());
      isSettled = true;
    } catch (IOException failed) {
      String reason = String.valueOf(failed.getMessage());
      if (isNamedByRecords && failed instanceof BucketFailure && BAD_NAME.matcher(reason).find()) {
        refusal = reason;
        isSettled = true;
      } else {
        failure.set(failed);
      }
    }
    return isSettled;
  }
}

package io.tern.node.streams;

import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.shards.ShardMachine;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The billing commitment of an account in a region. Tern bills nothing, but the commitment unlocks
 * the same settings as on AWS.
 *
 * @param startedMillis zero if it was never enabled
 * @param endedMillis zero unless it has been disabled since
 */
public record AccountSettings(long startedMillis, long endedMillis) {
  private static final String STARTED = "started";
  private static final String ENDED = "ended";

  /** As far as the mirror knows. */
  public static AccountSettings of(Streams streams, String region, String account) {
    return of(streams.node().mirror().resource(key(region, account)).orElse(null));
  }

  private static AccountSettings of(@Nullable ResourceDefinition stored) {
    Map<String, String> attributes = stored == null ? Map.of() : stored.attributes();
    return new AccountSettings(
        Long.parseLong(attributes.getOrDefault(STARTED, "0")),
        Long.parseLong(attributes.getOrDefault(ENDED, "0")));
  }

  public boolean isCommitted() {
    return startedMillis != 0 && endedMillis == 0;
  }

  /** Enables or disables the commitment of the caller's account, and returns the new settings. */
  public static CompletableFuture<AccountSettings> update(
      Streams streams, Caller caller, boolean isCommitted) {
    ResourceKey key = key(caller.region(), caller.account());
    return streams
        .directory()
        .upToDate(caller.home())
        .thenCompose(_ -> {
          ResourceDefinition stored = streams.node().mirror().resource(key).orElse(null);
          AccountSettings current = of(stored);
          if (current.isCommitted() == isCommitted) {
            return CompletableFuture.completedFuture(current);
          }
          long nowMillis = streams.node().clock().wallMillis();
          AccountSettings next =
              isCommitted
                  ? new AccountSettings(nowMillis, 0)
                  : new AccountSettings(current.startedMillis, nowMillis);
          PutResource put =
              new PutResource(key, stored == null ? 0 : stored.revision(), next.attributes());
          return streams
              .commands()
              .send(PartitionId.CATALOGUE, put, caller.home())
              .thenApply(reply -> {
                if (reply instanceof Reply.Outdated) {
                  throw KinesisError.LIMIT_EXCEEDED.with(
                      "Rate exceeded for account " + caller.account() + ".");
                }
                if (!(reply instanceof Reply.Done)) {
                  throw Replies.unexpected(reply);
                }
                return next;
              });
        });
  }

  private SortedMap<String, String> attributes() {
    return new TreeMap<>(
        Map.of(STARTED, Long.toString(startedMillis), ENDED, Long.toString(endedMillis)));
  }

  private static ResourceKey key(String region, String account) {
    return ServiceDefinitions.key(ShardMachine.STORAGE.number(), region, account, "account");
  }
}

package io.tern.node.topics;

import com.google.protobuf.StringValue;
import com.google.protobuf.UInt64Value;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.secrets.Keyring;
import io.tern.state.SubscriptionId;
import io.tern.state.topic.ReplayStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Topics as the runtime sees them: a leader task in each data partition. They join after the
 * queues.
 *
 * @param matching the pool for matching
 * @param dropped told of each notification that no queue took
 * @param keyring opens what is read, and seals what is stored again
 */
public record TopicComponent(
    PublishMatcher matcher,
    Executor matching,
    ReplayTargets replays,
    Runnable dropped,
    Keyring keyring)
    implements LeaderComponent {

  /** How a subscription's replay stands, without an entry; empty unless it changed in this term. */
  public static final LeaderCall<SubscriptionId, Optional<ReplayStatus>> REPLAY_STATUS =
      LeaderCall.of(
          "topics.replay-status",
          Codec.of(UInt64Value.parser())
              .map(
                  number -> new SubscriptionId(number.getValue()),
                  id -> UInt64Value.of(id.number())),
          Codec.of(StringValue.parser())
              .map(
                  name ->
                      Arrays.stream(ReplayStatus.values())
                          .filter(status -> status.name().equals(name.getValue()))
                          .findAny(),
                  status -> StringValue.of(status.map(ReplayStatus::name).orElse(""))),
          (term, subscription, _) ->
              CompletableFuture.completedFuture(
                  term.leaderTask(TopicLeaderTask.class).replayStatus(subscription)));

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(REPLAY_STATUS);
  }

  @Override
  public void join(LeaderTerm term) {
    if (!term.partition().isCatalogue()) {
      term.add(new TopicLeaderTask(term, this));
    }
  }
}

package io.tern.node.sns;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.state.ReplicatedMachine;
import io.tern.state.TopicDefinitionCommand.AddSigningKey;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.SigningKey;
import io.tern.topics.envelope.SigningIdentities;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that the cluster has a key to sign notifications with: the operator's, or one made by
 * the catalogue's first leader. It acts when a term of the catalogue begins; one that fails is made
 * up for by the next.
 */
final class SigningKeys implements LeaderComponent {
  private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);

  /** The first requests come then, and a key takes a processor for some hundred milliseconds. */
  private static final long REST_MILLIS = 500;

  /**
   * How long a request waits for the first key. The search for primes can take over ten seconds on
   * a busy machine. This is just below the usual timeout of clients.
   */
  static final long WAIT_MILLIS = 25_000;

  private final @Nullable SigningKey own;
  private final CatalogueMirror mirror;
  private final Executor work;
  private final WallClock clock;
  private final CompletableFuture<Void> serving = new CompletableFuture<>();

  /**
   * @param own the operator's key, or null
   * @param work where a key is made, which takes a third of a second
   */
  SigningKeys(@Nullable SigningKey own, CatalogueMirror mirror, Executor work, WallClock clock) {
    this.mirror = mirror;
    this.own = own;
    this.work = work;
    this.clock = clock;
  }

  /** The node has started, which had the processors for itself: keys may be made soon. */
  void serving() {
    var _ = serving.completeOnTimeout(null, REST_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** A request waits for the key. It may come from the definitions, before the node has started. */
  void needed() {
    if (!serving.isDone()) {
      serving.complete(null);
    }
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().isCatalogue()) {
      term.add(
          new LeaderTask() {
            @Override
            public void begin(ReplicatedMachine machine) {
              addIfMissing((CatalogueMachine) machine, term);
            }
          });
    }
  }

  private void addIfMissing(CatalogueMachine catalogue, LeaderTerm term) {
    List<SigningKey> known = List.copyOf(catalogue.topics().signingKeys());
    SigningKey given = own;
    if (given != null && (known.isEmpty() || !known.getLast().id().equals(given.id()))) {
      propose(term, CompletableFuture.completedFuture(new AddSigningKey(given, false)));
    } else if (known.isEmpty()) {
      propose(term, generated().thenApply(key -> new AddSigningKey(key, true)));
    }
  }

  private CompletableFuture<SigningKey> generated() {
    return serving.thenApplyAsync(
        _ -> {
          Instant now = Instant.ofEpochMilli(clock.wallMillis());
          return SigningIdentities.generate(new SecureRandom(), now).forCatalogue();
        },
        work);
  }

  private AddSigningKey sealed(AddSigningKey add) {
    return new AddSigningKey(mirror.keyring().definitions().seal(add.key()), add.onlyIfNone());
  }

  /** Not before the cluster's keys are known: a new one with a master key stores nothing plain. */
  private void propose(LeaderTerm term, CompletableFuture<AddSigningKey> command) {
    var _ =
        command
            .thenCombine(mirror.sealingKey(), (key, _) -> sealed(key))
            .thenCompose(term::submit)
            .whenComplete((_, failure) -> {
              if (failure != null) {
                LOG.info(
                    "could not add a key for signing SNS notifications reason={}",
                    RaftFailure.causeOf(failure).getMessage());
              }
            });
  }
}

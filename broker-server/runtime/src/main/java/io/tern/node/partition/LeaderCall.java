package io.tern.node.partition;

import java.util.concurrent.CompletableFuture;

/**
 * Something that the leader of a partition can be asked beside its log. A {@link LeaderComponent}
 * lists it, and anybody asks it with {@link PartitionRouter#ask}; on the leader's own node nothing
 * is encoded.
 *
 * @param name stays for ever, as the number of a field does
 * @param <Q> the question
 * @param <A> the answer
 */
public record LeaderCall<Q, A>(String name, CallForm<Q, A> form, Handler<Q, A> handler) {

  /** Answers at the leader, on an event loop: it must not block. */
  @FunctionalInterface
  public interface Handler<Q, A> {

    /**
     * The answer, which is cancelled when the caller has gone.
     *
     * @param enough done when a question that waits is to be answered with what there is
     */
    CompletableFuture<A> answer(LeaderTerm term, Q question, CompletableFuture<Void> enough);
  }

  /** A question that the leader may hold for a while. */
  public interface Waiting<Q> {
    long waitMillis();

    /** The same with another time to wait. */
    Q waiting(long millis);
  }

  /** A call that travels under its name, as each new one does. */
  public static <Q, A> LeaderCall<Q, A> of(
      String name, Codec<Q> question, Codec<A> answer, Handler<Q, A> handler) {
    return new LeaderCall<>(name, CallForm.named(name, question, answer), handler);
  }
}

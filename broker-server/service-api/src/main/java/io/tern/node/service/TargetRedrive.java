package io.tern.node.service;

import io.tern.node.api.Caller;
import io.tern.proto.console.TakeOutRequest;
import io.tern.proto.content.MessageContent;
import io.tern.proto.sqs.Message;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends the dead letters of rules and schedules to their targets, for TakeOut. */
public interface TargetRedrive {

  /** A visible message of the dead-letter queue, with its whole body and all attributes. */
  record Letter(long number, Message message, MessageContent content) {}

  /** What became of one letter. The refusal is empty if its target has it now. */
  record Outcome(long number, String refusal) {}

  /** Whether a message with this SenderId can be such a dead letter. */
  boolean isSender(String senderId);

  /**
   * Sends with the caller's permissions. A letter for which no time was left has no outcome.
   *
   * @param pages blocks, and returns the next letters; none at the end
   */
  CompletableFuture<List<Outcome>> send(
      Caller caller, TakeOutRequest request, Supplier<List<Letter>> pages);
}

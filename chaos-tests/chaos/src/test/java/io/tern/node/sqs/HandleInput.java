package io.tern.node.sqs;

import io.tern.node.api.QueueAddress;
import io.tern.node.api.TaskHandle;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.QueueId;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Texts that callers bring back, or that name queues: handles, tokens, policies, addresses. */
public final class HandleInput {
  private static final ReceiptHandles RECEIPTS = new ReceiptHandles(Bytes.of(new byte[32]));
  private static final QueueId QUEUE = new QueueId(1);

  private static final List<Consumer<String>> READERS =
      List.of(
          text -> RECEIPTS.open(text, QUEUE),
          PageTokens::open,
          TaskHandle::parse,
          RedrivePolicies::redrive,
          RedrivePolicies::allow,
          QueuePolicies::check,
          text -> QueueAddress.parse(text, "000000000000"),
          text -> QueueNames.check(text, Map.of()));

  private HandleInput() {}

  public static void read(String text) {
    for (Consumer<String> reader : READERS) {
      try {
        reader.accept(text);
      } catch (TernException refused) {
        // In the words of AWS.
      }
    }
  }
}

package io.tern.command.queue;

import io.tern.proto.console.SkippedMessage;
import io.tern.proto.console.TakeOutRequest;
import io.tern.proto.console.TakeOutResult;
import io.tern.support.rpc.Session;

/** Calls TakeOut again for the messages that it had no time or room for, while that moves any. */
final class TakeOuts {
  private TakeOuts() {}

  static TakeOutResult all(Session session, TakeOutRequest request) {
    TakeOutResult.Builder all = TakeOutResult.newBuilder();
    TakeOutRequest next = request;
    do {
      TakeOutResult result = session.console().takeOut(next);
      all.addAllTaken(result.getTakenList());
      TakeOutRequest.Builder rest = request.toBuilder().clearNumbers().clearMessageIds();
      for (SkippedMessage message : result.getSkippedList()) {
        if (!message.getTryAgain() || result.getTakenCount() == 0) {
          all.addSkipped(message);
        } else {
          rest.addNumbers(message.getNumber());
          if (request.getMessageIdsCount() > 0) {
            rest.addMessageIds(
                request.getMessageIds(request.getNumbersList().indexOf(message.getNumber())));
          }
        }
      }
      next = rest.build();
    } while (next.getNumbersCount() > 0);
    return all.build();
  }
}

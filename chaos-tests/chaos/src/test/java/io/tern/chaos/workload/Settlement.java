package io.tern.chaos.workload;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import java.util.concurrent.TimeUnit;

/**
 * The end of a message that a stream brought, on its way. After the time for which the message was
 * hidden an answer proves nothing: another stream may have been given the message meanwhile, and
 * may have returned it before anybody saw it. The handle is an older one then, which changes
 * nothing and is no error.
 *
 * @param receivedNanos when the message came; it was hidden somewhat before
 */
record Settlement(Recorder.Begun begun, Call call, LoadQueue queue, long receivedNanos) {
  Operation done() {
    long hidden = TimeUnit.SECONDS.toNanos(queue.fact().visibilitySeconds());
    return System.nanoTime() - receivedNanos < hidden / 2
        ? begun.ok(call, new Answer.Nothing())
        : inDoubt("answered late");
  }

  Operation inDoubt(String why) {
    return begun.notOk(Outcome.UNKNOWN, why, call);
  }
}

package io.tern.node.mappings;

import io.tern.node.queues.HeldMessage;
import io.tern.node.queues.Recorder;
import io.tern.proto.trace.TraceState;
import io.tern.state.catalogue.QueueDefinition;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reports to traces why a mapping did not process messages of its queue. */
record BatchTrace(Recorder recorder, Mapping mapping, QueueDefinition queue) {
  void filteredOut(Stream<HeldMessage> messages) {
    if (recorder.records(queue.queue())) {
      String reason = "the filter of event source mapping " + mapping.uuid() + " does not match";
      recorder.report(
          queue,
          messages
              .map(each -> each.event(TraceState.FILTERED_OUT).setSummary(reason).build())
              .toList());
    }
  }

  /**
   * @param messages gives the message of each record, by its index
   */
  void called(List<EventRecord> records, IntFunction<HeldMessage> messages, CallOutcome outcome) {
    if (outcome.failed().isEmpty()) {
      return;
    }
    String name = "event source mapping " + mapping.uuid();
    String detail = name + ", function " + mapping.function() + ": " + outcome.problem();
    recorder.report(
        queue,
        IntStream.range(0, records.size())
            .filter(i -> outcome.failed().contains(records.get(i).id()))
            .mapToObj(i ->
                messages
                    .apply(i)
                    .event(TraceState.FAILED)
                    .setId(records.get(i).id())
                    .setSummary("the function of " + name + " failed")
                    .setDetail(detail)
                    .build())
            .toList());
  }
}

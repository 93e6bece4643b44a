package io.tern.node.processing;

import io.tern.node.outbound.FunctionResult;
import io.tern.node.readers.DeliveryFailure;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Where a {@link Pipeline} puts each record that a function does not drop. */
public interface RecordOutput {
  void accept(DataRecord record) throws IOException;

  void fail(DataRecord record, RecordFailure failure) throws IOException;

  /** A call of the function begins. Returns what takes its result, for metrics. */
  default Consumer<FunctionResult> calling() {
    return _ -> {};
  }

  /** The function has returned these records as Ok. */
  default void transformed(List<DataRecord> records) {}

  /** Reports a failed call, and waits until the next one is due. */
  void backOff(String problem, int failures, long longestMillis)
      throws IOException, DeliveryFailure, InterruptedException;
}

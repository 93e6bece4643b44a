package io.tern.node.api;

import com.google.protobuf.Message;
import io.tern.node.access.RateExceeded;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.accounts.CallCounts;
import io.tern.protocols.TernException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The calls that this node has answered, by account, until they are added to the cluster's totals.
 */
public final class AnsweredCalls {
  private record Counters(
      LongAdder requests, LongAdder throttled, LongAdder overRate, LongAdder bytes) {}

  private final Map<String, Counters> byAccount = new ConcurrentHashMap<>();

  void add(String account, Message request, @Nullable Throwable failure) {
    Counters counters =
        byAccount.computeIfAbsent(
            account,
            _ -> new Counters(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder()));
    if (failure != null
        && RaftFailure.causeOf(failure) instanceof TernException error
        && error.code().isThrottling()) {
      counters.overRate().add(error instanceof RateExceeded rate && rate.isOfAccount() ? 1 : 0);
      counters.throttled().increment();
    } else {
      counters.bytes().add(request.getSerializedSize());
      counters.requests().increment();
    }
  }

  /** Returns what has been counted since the last call, and starts again at zero. */
  public List<CallCounts> drain() {
    return byAccount.entrySet().stream()
        .map(each ->
            CallCounts.newBuilder()
                .setAccount(each.getKey())
                .setRequests(each.getValue().requests().sumThenReset())
                .setThrottled(each.getValue().throttled().sumThenReset())
                .setOverRate(each.getValue().overRate().sumThenReset())
                .setRequestBytes(each.getValue().bytes().sumThenReset())
                .build())
        .filter(each ->
            each.getRequests() + each.getThrottled() + each.getOverRate() + each.getRequestBytes()
                > 0)
        .toList();
  }
}

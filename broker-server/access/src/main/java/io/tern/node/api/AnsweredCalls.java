package io.tern.node.api;

import com.google.protobuf.Message;
import io.tern.node.access.RateExceeded;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.accounts.CallCounts;
import io.tern.protocols.TernException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The calls that this node has answered, by account, until they are added to the cluster's totals.
 */
public final class AnsweredCalls {
  /** A value is changed only inside {@code compute}, and read only after it has been removed. */
  private final Map<String, CallCounts.Builder> byAccount = new ConcurrentHashMap<>();

  void add(String account, Message request, @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : RaftFailure.causeOf(failure);
    boolean isThrottled = cause instanceof TernException error && error.code().isThrottling();
    int overRate = cause instanceof RateExceeded rate && rate.isOfAccount() ? 1 : 0;
    int bytes = request.getSerializedSize();
    byAccount.compute(
        account,
        (_, known) -> {
          CallCounts.Builder counts =
              known == null ? CallCounts.newBuilder().setAccount(account) : known;
          return isThrottled
              ? counts
                  .setThrottled(counts.getThrottled() + 1)
                  .setOverRate(counts.getOverRate() + overRate)
              : counts
                  .setRequests(counts.getRequests() + 1)
                  .setRequestBytes(counts.getRequestBytes() + bytes);
        });
  }

  /** Returns what has been counted since the last call, and forgets those accounts. */
  public List<CallCounts> drain() {
    return List.copyOf(byAccount.keySet()).stream()
        .map(byAccount::remove)
        .filter(Objects::nonNull)
        .map(CallCounts.Builder::build)
        .toList();
  }
}

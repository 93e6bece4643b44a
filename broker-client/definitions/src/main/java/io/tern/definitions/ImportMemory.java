package io.tern.definitions;

import com.google.common.collect.Lists;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.tern.proto.messaging.Applied;
import io.tern.proto.messaging.ReadAppliedRequest;
import io.tern.proto.messaging.ReadAppliedResult;
import io.tern.proto.messaging.ReadAppliedResult.State;
import io.tern.proto.messaging.WriteAppliedRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Reads and writes what the cluster remembers of earlier imports. Any thread may use it. */
final class ImportMemory {
  private final Session session;
  private final boolean isOfRecipients;
  private final Map<Long, Applied> records = new ConcurrentHashMap<>();
  private volatile State state = State.REMEMBERS;
  private volatile Instant now = Instant.MAX;

  ImportMemory(Session session, boolean isOfRecipients) {
    this.session = session;
    this.isOfRecipients = isOfRecipients;
  }

  State state() {
    return state;
  }

  /** The cluster's time at the last read; the end of time if the node did not tell it. */
  Instant now() {
    return now;
  }

  /** The record as it was last read or written. */
  Optional<Applied> find(long key) {
    return Optional.ofNullable(records.get(key));
  }

  /** The same, or an empty record with that key. */
  Applied get(long key) {
    return find(key).orElseGet(() -> Applied.newBuilder().setKey(key).build());
  }

  void read(Collection<Long> keys) {
    for (List<Long> some :
        Lists.partition(keys.stream().sorted().toList(), ImportLimits.RECORDS_AT_ONCE)) {
      ReadAppliedResult result = ask(some);
      state = result.getState();
      if (result.getNowMillis() > 0) {
        now = Instant.ofEpochMilli(result.getNowMillis());
      }
      if (state != State.REMEMBERS) {
        return;
      }
      some.forEach(records::remove);
      result.getRecordsList().forEach(each -> records.put(each.getKey(), each));
    }
  }

  private ReadAppliedResult ask(List<Long> keys) {
    try {
      return session
          .messaging()
          .readApplied(
              ReadAppliedRequest.newBuilder()
                  .addAllKeys(keys)
                  .setOfRecipients(isOfRecipients)
                  .build());
    } catch (StatusRuntimeException refusal) {
      if (refusal.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        throw refusal;
      }
      return ReadAppliedResult.newBuilder().setState(State.UPGRADING).build();
    }
  }

  /**
   * Returns the keys of the records that somebody else has changed since they were read. Those stay
   * as they are.
   */
  List<Long> write(Collection<Applied> next) {
    List<Applied> changed =
        next.stream()
            .filter(each -> state == State.REMEMBERS && !each.equals(get(each.getKey())))
            .sorted(Comparator.comparingLong(Applied::getKey))
            .toList();
    List<Long> outdated = new ArrayList<>();
    for (List<Applied> some :
        Lists.partition(
            changed,
            isOfRecipients ? ImportLimits.CONCURRENT_STEPS : ImportLimits.RECORDS_AT_ONCE)) {
      WriteAppliedRequest.Builder request =
          WriteAppliedRequest.newBuilder().setOfRecipients(isOfRecipients);
      for (Applied each : some) {
        var replacement = request.addReplacementsBuilder().setAfter(each);
        find(each.getKey()).ifPresent(replacement::setBefore);
      }
      List<Long> refused = session.messaging().writeApplied(request.build()).getOutdatedList();
      some.stream().filter(each -> !refused.contains(each.getKey())).forEach(this::written);
      outdated.addAll(refused);
    }
    return outdated;
  }

  private void written(Applied record) {
    if (record.toBuilder().clearKey().build().equals(Applied.getDefaultInstance())) {
      records.remove(record.getKey());
    } else {
      records.put(record.getKey(), record);
    }
  }

  /** Changes the records, and does so again for those that somebody else has changed first. */
  void update(Collection<Long> keys, UnaryOperator<Applied> change) {
    Collection<Long> left = keys;
    for (int attempt = 1; attempt <= ImportLimits.ATTEMPTS; attempt++) {
      left = write(left.stream().map(this::get).map(change).toList());
      if (left.isEmpty()) {
        return;
      }
      read(left);
    }
    throw contended();
  }

  static CommandFailure contended() {
    return CommandFailure.refused(
        "other imports keep changing the same resources; repeat this one when they have finished");
  }
}

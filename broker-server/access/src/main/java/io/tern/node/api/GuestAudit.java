package io.tern.node.api;

import io.tern.node.access.AccessRequest;
import io.tern.node.config.WallClock;
import io.tern.node.memory.BoundedMaps;
import io.tern.proto.console.AuditedChange;
import io.tern.state.Arn;
import io.tern.state.limits.AccessLimits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records that an operator works in another account, and whose messages it touches there. Changes
 * are in the audit trail anyway, but these calls are too many to record each.
 */
public final class GuestAudit {
  private static final Pattern OF_CONTENTS =
      Pattern.compile(
          "sqs:\\w+Message(Visibility)?|sns:(Publish|ReadArchive)"
              + "|\\w+:(\\w+Record(s|Batch)?|SubscribeToShard|PutEvents)"
              + "|dynamodb:(\\w+Item|Scan|Query)");

  private final WallClock clock;
  private final Map<List<String>, Long> recordedNanos = BoundedMaps.of(AccessLimits.RECENT_GRANTS);
  private volatile Consumer<AuditedChange.Builder> trail = _ -> {};

  GuestAudit(WallClock clock) {
    this.clock = clock;
  }

  public void recordIn(Consumer<AuditedChange.Builder> auditTrail) {
    trail = auditTrail;
  }

  void entered(Caller caller) {
    record(caller, Arn.ofAccount(caller.account()), Stream.of());
  }

  void allowed(Caller caller, AccessRequest request) {
    if (caller.identity().isGuest() && OF_CONTENTS.matcher(request.action()).matches()) {
      record(caller, request.resource(), Stream.of("action=" + request.action()));
    }
  }

  private void record(Caller caller, String resource, Stream<String> details) {
    AuditedChange.Builder event = AuditRecord.change(caller, "ActInAccount", resource, details);
    List<String> key = List.of(event.getUser(), event.getResource(), event.getDetails());
    long now = clock.monotonicNanos();
    Long last = recordedNanos.get(key);
    if (last == null
        || now - last >= TimeUnit.MILLISECONDS.toNanos(AccessLimits.GUEST_AUDIT_MILLIS)) {
      recordedNanos.put(key, now);
      AuditLog.actedAsGuest(caller, event);
      trail.accept(event);
    }
  }
}

package io.tern.definitions;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.tern.definitions.setup.Setup;
import io.tern.proto.messaging.GetAccountRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Skips the connectors of a template that the cluster refuses. A template was written for AWS, so
 * the cluster may lack what one of them needs. For {@link Importing}.
 */
final class Skipping {
  private final Session session;
  private final Plan plan;

  /** By the titles of the resources. */
  private final Map<String, String> reasons = new ConcurrentSkipListMap<>();

  Skipping(Session session, Plan plan) {
    this.session = session;
    this.plan = plan;
  }

  /** The result of the calls; empty if the resource is skipped. */
  <T> Optional<T> attempt(String title, @Nullable String policy, Supplier<T> calls) {
    try {
      return Optional.of(calls.get());
    } catch (StatusRuntimeException | CommandFailure failure) {
      if (!plan.format().equals(TemplateFile.FORMAT)
          || !isLasting(failure)
          || wouldLoseDeny(policy)) {
        throw failure;
      }
      skip(
          title,
          failure instanceof StatusRuntimeException refusal
              ? Failures.of(refusal).line()
              : String.valueOf(failure.getMessage()));
      return Optional.empty();
    }
  }

  /** Fails, before anything is created, if a Deny counts and its bus is nowhere. */
  void requireBusesOfDenies() {
    for (Setup each : plan.setups()) {
      if (each instanceof BusStatements bus && bus.mustExist() && wouldLoseDeny(bus.policy())) {
        var _ = bus.presentPolicy(session);
      }
    }
  }

  void skip(String title, String reason) {
    reasons.put(title, reason);
  }

  boolean isSkipped(String title) {
    return reasons.containsKey(title);
  }

  List<String> notes() {
    return reasons.entrySet().stream()
        .map(each -> plan.at(each.getKey()) + each.getKey() + " is skipped: " + each.getValue())
        .toList();
  }

  private boolean wouldLoseDeny(@Nullable String policy) {
    return policy != null
        && policy.toLowerCase(Locale.ROOT).contains("\"deny\"")
        && !session
            .messaging()
            .getAccount(GetAccountRequest.getDefaultInstance())
            .getAllowsEverything();
  }

  /**
   * Not an outage, a race with another node that applies the same file, or a change that was left
   * half done.
   */
  private static boolean isLasting(RuntimeException failure) {
    if (!(failure instanceof StatusRuntimeException refusal)) {
      return failure.getCause() == null;
    }
    return Failures.isDenied(refusal)
        || Failures.isMissing(refusal)
        || refusal.getStatus().getCode() == Status.Code.UNIMPLEMENTED
        || Failures.code(refusal)
            .orElse("")
            .matches("(Invalid(Argument|Parameter|Role|EventPattern)|Validation).*");
  }
}

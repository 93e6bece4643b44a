package io.tern.node.users;

import io.tern.node.api.Caller;
import io.tern.node.config.WallClock;
import io.tern.node.users.AppliedStore.Area;
import io.tern.node.users.AppliedStore.Scope;
import io.tern.proto.messaging.ReadAppliedRequest;
import io.tern.proto.messaging.ReadAppliedResult;
import io.tern.proto.messaging.ReadAppliedResult.State;
import io.tern.proto.messaging.WriteAppliedRequest;
import io.tern.proto.messaging.WriteAppliedResult;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.Principal;
import io.tern.state.limits.AppliedLimits;
import io.tern.state.limits.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Lets imports read and write what they have applied. Whoever can write a record decides what the
 * next import of that resource does, so only administrators share their records with the nodes.
 */
public final class AppliedApi {
  private final AppliedStore store;
  private final WallClock clock;
  private final Semaphore calls = new Semaphore(AppliedLimits.CALLS);

  AppliedApi(AppliedStore store, WallClock clock) {
    this.store = store;
    this.clock = clock;
  }

  public CompletableFuture<ReadAppliedResult> read(
      Caller caller, boolean isAdministrator, ReadAppliedRequest request) {
    requireFew(request.getKeysCount());
    Scope scope = scope(caller, isAdministrator, request.getOfRecipients());
    return run(
        caller,
        () ->
            CompletableFuture.completedFuture(
                ReadAppliedResult.newBuilder()
                    .setState(store.remembers() ? State.REMEMBERS : State.UPGRADING)
                    .setNowMillis(clock.wallMillis())
                    .addAllRecords(store.read(scope, request.getKeysList()).values())
                    .build()));
  }

  public CompletableFuture<WriteAppliedResult> write(
      Caller caller, boolean isAdministrator, WriteAppliedRequest request) {
    requireFew(request.getReplacementsCount());
    if (request.getReplacementsList().stream()
        .anyMatch(each -> each.getAfter().getSerializedSize() > AppliedLimits.RECORD_BYTES)) {
      throw Declarations.wrong(
          "a record can have at most " + AppliedLimits.RECORD_BYTES + " bytes");
    }
    Scope scope = scope(caller, isAdministrator, request.getOfRecipients());
    return run(caller, () -> store.write(scope, request.getReplacementsList()))
        .thenApply(outdated -> WriteAppliedResult.newBuilder().addAllOutdated(outdated).build());
  }

  private static void requireFew(int records) {
    if (records > AppliedLimits.CALL_RECORDS) {
      throw Declarations.wrong(
          "one call can name at most " + AppliedLimits.CALL_RECORDS + " records");
    }
  }

  private static Scope scope(Caller caller, boolean isAdministrator, boolean isOfRecipients) {
    String place = caller.account() + " " + caller.region();
    return isAdministrator
        ? new Scope(isOfRecipients ? Area.RECIPIENTS : Area.DEFINITIONS, place)
        : new Scope(Area.OTHERS, place + " " + name(caller.identity().principal()));
  }

  /** All sessions of a role count as one caller. */
  private static String name(Principal principal) {
    return principal instanceof Principal.Session session
        ? "role " + session.role()
        : principal.arn();
  }

  /** Decrypting many pages takes too long for an event loop. */
  private <T> CompletableFuture<T> run(Caller caller, Supplier<CompletableFuture<T>> work) {
    if (!calls.tryAcquire()) {
      throw new TernException(
          ErrorCode.SERVICE_UNAVAILABLE, "Too many imports are in progress. Please try again.");
    }
    return caller.bringHome(
        store
            .barrier()
            .get()
            .thenComposeAsync(_ -> work.get(), Thread::startVirtualThread)
            .whenComplete((_, _) -> calls.release()));
  }
}

package io.tern.node.api;

import com.google.protobuf.Message;
import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessMode;
import io.tern.node.access.AccessRequest;
import io.tern.node.access.Authorizer;
import io.tern.node.access.RoleSession;
import io.tern.proto.console.DeniedRequest;
import io.tern.protocols.Needs;
import io.tern.protocols.Needs.Right;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Lets requests pass whose callers may do what they ask for. What an operation needs is said in its
 * description; the resolvers of the services find what the request is about. HTTP and gRPC ask it
 * for every call.
 */
public final class RequestAuthorizer implements OperationHandlers.Guard {
  /** For requests that may go on at once. */
  public static final CompletableFuture<Void> PASSED = CompletableFuture.completedFuture(null);

  private final Authorizer authorizer;
  private final AccessDirectory access;
  private final QueueDirectory queues;
  private final ResourceResolvers resolvers;
  private final GuestAudit guests;
  private final AnsweredCalls answered = new AnsweredCalls();

  public RequestAuthorizer(
      Authorizer authorizer,
      QueueDirectory queues,
      AccessDirectory access,
      ResourceResolvers resolvers) {
    this.authorizer = authorizer;
    this.access = access;
    this.queues = queues;
    this.resolvers = resolvers;
    this.guests = new GuestAudit(authorizer.clock());
  }

  public GuestAudit guests() {
    return guests;
  }

  public AnsweredCalls answered() {
    return answered;
  }

  /**
   * The caller at work in that account, which may be its own.
   *
   * @throws TernException if it lacks the permission
   */
  public Caller inAccount(Caller caller, String account) {
    Caller acting = caller.actingIn(account);
    enter(acting);
    return acting;
  }

  private void enter(Caller caller) {
    if (caller.identity().isGuest()) {
      authorizer.checkGuest(caller.identity());
      guests.entered(caller);
    }
  }

  /**
   * Ends when the node knows who may do what: one that has just started may have missed that the
   * cluster was closed.
   */
  public CompletableFuture<Void> informed(Caller caller) {
    return access.isCaughtUp() ? PASSED : queues.upToDate(caller).thenRun(access::caughtUp);
  }

  /**
   * Ends when the request may go on; fails with {@link TernException} when it may not.
   *
   * @param needs of the operation
   */
  @Override
  public CompletableFuture<Void> admit(Needs needs, Caller caller, Message request) {
    if (!access.isCaughtUp()) {
      return informed(caller).thenCompose(_ -> admit(needs, caller, request));
    }
    AccessMode mode = access.mode();
    if (mode == AccessMode.OPEN) {
      return PASSED;
    }
    CompletableFuture<Void> leave;
    try {
      leave = ask(needs, caller, request);
    } catch (TernException refusal) {
      leave = CompletableFuture.failedFuture(refusal);
    }
    // A cluster that only logs leaves every answer to the operation.
    return mode == AccessMode.LOG && !hasPassed(leave) ? leave.exceptionally(_ -> null) : leave;
  }

  /** Whether the request may go on without waiting. */
  static boolean hasPassed(CompletableFuture<Void> leave) {
    return leave.state() == Future.State.SUCCESS;
  }

  private CompletableFuture<Void> ask(Needs needs, Caller caller, Message request) {
    if (caller.signed()) {
      limit(needs, caller, request);
    }
    enter(caller);
    if (needs.isFree() && needs.rights().isEmpty()) {
      return PASSED;
    }
    Right first = needs.rights().getFirst();
    if (!caller.signed() && needs.isFree()) {
      return check(
          resolvers.of(first).resolveUnsigned(first, caller, request), first, caller, request);
    }
    if (!caller.signed() && !first.action().startsWith("sqs:")) {
      authorizer.check(caller.identity(), everything(caller, first.action()));
    }
    CompletableFuture<Void> all = PASSED;
    boolean isAsked = false;
    for (Right right : needs.rights()) {
      if (right.isNeeded(request)) {
        isAsked = true;
        all =
            hasPassed(all)
                ? check(resolve(right, caller, request), right, caller, request)
                : all.thenCompose(
                    _ -> check(resolve(right, caller, request), right, caller, request));
      }
    }
    if (!isAsked) {
      // The operation will refuse it, but nobody gets there for nothing.
      authorizer.check(caller.identity(), everything(caller, first.action()));
    }
    return all;
  }

  private CompletableFuture<Resources> resolve(Right right, Caller caller, Message request) {
    return right.field().isEmpty()
        ? Resources.found(everything(caller, right.action()))
        : resolvers.of(right).resolve(right, caller, request);
  }

  /** The caller's account as a whole, or the cluster, which belongs to one account alone. */
  private AccessRequest everything(Caller caller, String action) {
    return action.startsWith("tern:")
        ? AccessRequest.of(action, Arn.CLUSTER, queues.ownAccount())
        : AccessRequest.ofAccount(action, caller.region(), caller.account());
  }

  private CompletableFuture<Void> check(
      CompletableFuture<Resources> found, Right right, Caller caller, Message request) {
    if (found.state() != Future.State.SUCCESS) {
      return found.thenCompose(_ -> check(found, right, caller, request));
    }
    if (!found.resultNow().isRecognized()) {
      throw new TernException(
          ErrorCode.ACCESS_DENIED,
          "The request names no resource that a policy could allow " + right.action() + " on.");
    }
    for (AccessRequest accessRequest : found.resultNow().toCheck()) {
      try {
        authorizer.check(
            caller.identity(),
            accessRequest.with(RequestConditionKeys.of(request)),
            right.isImplied());
      } catch (TernException refusal) {
        throw resolvers.invalidParameter(request).orElse(refusal);
      }
      guests.allowed(caller, accessRequest);
    }
    return PASSED;
  }

  /** See {@link ResourceResolver#auditedArn}. */
  public Optional<String> auditedArn(Caller caller, Message request) {
    return AuditedCall.of(request)
        .right(request)
        .filter(right -> !right.of().isEmpty())
        .flatMap(right -> resolvers.of(right).auditedArn(caller, request));
  }

  /** Checks policies of queues and topics as the cluster's access mode requires. */
  public PolicyChecks policyChecks() {
    return new PolicyChecks(authorizer::isOpen);
  }

  /** See {@link Authorizer#denials}. */
  public List<DeniedRequest> denials() {
    return authorizer.denials();
  }

  /** Whether anybody is refused anything. */
  public boolean isClosed() {
    return access.mode() == AccessMode.CLOSED;
  }

  /** Another number than before when somebody's access may have changed. */
  public long changes() {
    return access.changes();
  }

  /** Whether the caller would be let pass. Nothing is logged or counted: for what a list shows. */
  public boolean allows(Caller caller, AccessRequest accessRequest) {
    return access.mode() != AccessMode.CLOSED
        || authorizer.wouldAllow(caller.identity(), accessRequest);
  }

  /** The same about the caller's account as a whole, or about the cluster. */
  public boolean allows(Caller caller, String action) {
    return allows(caller, everything(caller, action));
  }

  /** The same about what an ARN names, as far as this node knows it. */
  public boolean allows(Caller caller, String action, String arn) {
    return allows(
        caller,
        resolvers
            .byArn(action, caller, arn)
            .filter(_ -> !action.startsWith("tern:"))
            .orElseGet(() -> everything(caller, action)));
  }

  /** Whether the caller's views include the names, counts and conditions of other accounts. */
  public boolean seesAllAccounts(Caller caller) {
    return !caller.identity().isGuest() && allows(caller, "tern:DescribeCluster");
  }

  /** Whether a closed cluster would give the caller that role, whatever the mode is. */
  public boolean wouldTrust(Needs needs, Caller caller, Message request, RoleSession role) {
    return needs.rights().stream()
        .filter(right -> right.isNeeded(request))
        .allMatch(right ->
            authorizer.wouldAllow(
                caller.identity(),
                AccessRequest.of(right.action(), role, access)
                    .with(RequestConditionKeys.of(request))));
  }

  /**
   * Counts a batch of a stream as a call.
   *
   * @throws TernException when the caller calls for too much
   */
  public void count(Needs needs, Caller caller, Message request) {
    limit(needs, caller, request);
    count(caller, request, PASSED);
  }

  @Override
  public void count(Caller caller, Message request, CompletableFuture<?> result) {
    if (caller.identity().isAuthenticated() && isClosed()) {
      String account = caller.identity().homeAccount();
      var _ = result.whenComplete((_, failure) -> answered.add(account, request, failure));
    }
  }

  private void limit(Needs needs, Caller caller, Message request) {
    String action = needs.rights().isEmpty() ? "" : needs.rights().getFirst().action();
    authorizer.count(caller.identity(), action, request);
  }

  /**
   * Asked for the queue of a stream of messages or a long poll, for as long as it lasts.
   *
   * @throws TernException when the caller may not, or may no more
   */
  public void checkQueue(Needs needs, Caller caller, QueueDefinition queue) {
    if (!authorizer.isOpen()) {
      enter(caller);
      for (Right right : needs.rights()) {
        AccessRequest wanted = AccessRequest.of(right.action(), caller.region(), queue);
        authorizer.check(caller.identity(), wanted);
        guests.allowed(caller, wanted);
      }
    }
  }

  /**
   * Checks an action on a topic that the request does not name.
   *
   * @throws TernException when the caller lacks the permission
   */
  public void checkTopic(String action, Caller caller, TopicDefinition topic) {
    if (!authorizer.isOpen()) {
      AccessRequest wanted = AccessRequest.of(action, topic);
      authorizer.check(caller.identity(), wanted);
      guests.allowed(caller, wanted);
    }
  }

  /**
   * The same for a call about the cluster that lasts.
   *
   * @throws TernException when the caller may not
   */
  public void checkCluster(Needs needs, Caller caller) {
    if (!access.isCaughtUp()) {
      throw new TernException(
          ErrorCode.SERVICE_UNAVAILABLE,
          "The node has not loaded all access keys yet. Please try again.");
    }
    for (Right right : needs.rights()) {
      authorizer.check(caller.identity(), everything(caller, right.action()));
    }
  }
}

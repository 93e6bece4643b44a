package io.tern.node.access;

import com.google.protobuf.Message;
import io.tern.node.config.WallClock;
import io.tern.proto.console.DeniedRequest;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.AccessRules;
import io.tern.protocols.policy.Policies;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.policy.Question;
import io.tern.protocols.policy.Verdict;
import io.tern.state.Arn;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/**
 * Decides whether somebody may do something. Everything that a caller can reach asks here, and
 * nobody else does.
 */
public final class Authorizer {
  /** Calls that AWS refuses to an unsigned caller without naming a queue. */
  private static final Set<String> WITHOUT_QUEUE = Set.of("sqs:ListQueues", "sqs:CreateQueue");

  public static final String ACT_IN_ACCOUNT = "tern:ActInAccount";

  private final AccessDirectory directory;
  private final DenialLog notes;
  private final WallClock clock;
  private final String organization;
  private final RateLimiter rateLimiter;
  private final PolicyCache policies = new PolicyCache();
  private final DecisionCache grants = new DecisionCache();

  /**
   * @param organization what the cluster is called in policies; empty for nothing
   * @param nodes that share the calls of a user
   */
  public Authorizer(
      AccessDirectory directory,
      DenialLog notes,
      WallClock clock,
      String organization,
      IntSupplier nodes) {
    this.directory = directory;
    this.notes = notes;
    this.clock = clock;
    this.organization = organization;
    this.rateLimiter = new RateLimiter(clock, nodes);
  }

  /** Whether everybody may do everything. */
  public boolean isOpen() {
    return directory.mode() == AccessMode.OPEN;
  }

  /** The requests that this node denied last, including those that failed authentication. */
  public List<DeniedRequest> denials() {
    return notes.denials();
  }

  /**
   * Lets a caller pass, or refuses him.
   *
   * @throws TernException in the words of the service that the action belongs to
   */
  public void check(Identity caller, AccessRequest accessRequest) {
    check(caller, accessRequest, false);
  }

  /**
   * The same.
   *
   * @param isImplied whether within his own account it is enough that no policy forbids it
   */
  public void check(Identity caller, AccessRequest accessRequest, boolean isImplied) {
    AccessMode mode = directory.mode();
    if (mode == AccessMode.OPEN) {
      return;
    }
    Identity who = mode == AccessMode.CLOSED ? proven(caller) : provenIfHeIs(caller);
    if (mode == AccessMode.CLOSED) {
      KeySessions.checkAction(who, accessRequest.action());
    }
    if (isAsGuest(who, accessRequest)) {
      checkGuest(who);
    } else if (grants.has(who, accessRequest)) {
      return;
    }
    Answer answer = ask(who, accessRequest);
    if (answer.verdict().isAllowed() && answer.holdsAlways() && !isAsGuest(who, accessRequest)) {
      grants.keep(who, accessRequest);
    }
    if (answer.verdict().isAllowed()
        || (isImplied
            && !answer.verdict().isForbidden()
            && who.account().equals(accessRequest.owner()))) {
      return;
    }
    notes.denied(who, answer.question(), answer.verdict(), mode == AccessMode.CLOSED);
    if (mode == AccessMode.CLOSED) {
      throw refusal(who, accessRequest, answer.question(), answer.verdict());
    }
  }

  /**
   * Checks that a caller may act in the account that it has chosen, if that is not its own.
   *
   * @throws TernException if it may not
   */
  public void checkGuest(Identity caller) {
    if (caller.isGuest()) {
      check(caller, actingIn(caller.account()));
    }
  }

  /**
   * What a caller needs in order to act in that account. Only the cluster's account can grant it.
   */
  AccessRequest actingIn(String account) {
    return AccessRequest.of(ACT_IN_ACCOUNT, Arn.ofAccount(account), directory.ownAccount());
  }

  /** The cluster's own actions are always judged by who the caller really is. */
  private static boolean isAsGuest(Identity who, AccessRequest accessRequest) {
    return who.isGuest() && !accessRequest.action().startsWith("tern:");
  }

  /** Whether a closed cluster would let him pass, whatever the mode is. */
  public boolean wouldAllow(Identity caller, AccessRequest accessRequest) {
    try {
      Identity who = proven(caller);
      return (!isAsGuest(who, accessRequest) || wouldAllow(who, actingIn(who.account())))
          && ask(who, accessRequest).verdict().isAllowed();
    } catch (TernException unproven) {
      return false;
    }
  }

  /**
   * Counts a call against the limits of its key, its user or role, and its account.
   *
   * @throws TernException that SDKs take for a reason to come back later
   */
  public void count(Identity caller, String action, Message request) {
    KnownKey key =
        directory.mode() == AccessMode.CLOSED ? proven(caller).proof().countedKey() : null;
    if (key == null) {
      return;
    }
    String account = key.holder().account();
    boolean isWithinOwnLimits = rateLimiter.take(key, request);
    if (!isWithinOwnLimits
        || !rateLimiter.takeOfAccount(account, directory.rateOf(account), request)) {
      throw new RateExceeded(
          isOfQueues(action) ? ErrorCode.REQUEST_THROTTLED : ErrorCode.THROTTLING,
          /* isOfAccount= */ isWithinOwnLimits,
          rateLimiter.isFlood(key, request));
    }
  }

  public WallClock clock() {
    return clock;
  }

  private Identity proven(Identity caller) {
    Identity who = caller.provenAt(directory.changes());
    if (who.proof().claims() != null && who.endsSeconds() <= clock.wallMillis() / 1_000) {
      throw new TernException(ErrorCode.EXPIRED_TOKEN);
    }
    return who;
  }

  private Identity provenIfHeIs(Identity caller) {
    try {
      return proven(caller);
    } catch (TernException unproven) {
      return caller;
    }
  }

  /**
   * A question and what the policies say to it.
   *
   * @param holdsAlways whether no fact was looked at, such as the time, an address or a tag
   */
  public record Answer(
      Question question, Policies policies, Verdict verdict, boolean holdsAlways) {}

  /**
   * Asks for somebody who does not call at the moment; empty when there is no such one.
   *
   * @param name of a user of the account, or the ARN of a user, a role or an account's owner
   */
  public Optional<Answer> askFor(
      String name, String account, AccessRequest accessRequest, Origin origin, String region) {
    return directory
        .holder(name, account)
        .map(holder ->
            ask(
                holder.principal(),
                new Identity.Proof(new KnownKey("", "", holder), null, "", null, Map.of(), -1),
                accessRequest,
                origin,
                region));
  }

  private Answer ask(Identity who, AccessRequest accessRequest) {
    if (who.signed() && who.proof().key() == null) {
      // The log tells all that a user with this key will need.
      Principal toBe =
          who.proof().claims() != null && !who.proof().isKeySession()
              ? who.principal()
              : new Principal.User(who.account(), "/", who.accessKey(), who.accessKey());
      return ask(toBe, who.proof(), accessRequest, who.origin(), who.region());
    }
    // Only queues can be given to those who do not sign.
    AccessRequest asked =
        who.signed() || isOfQueues(accessRequest.action())
            ? accessRequest
            : AccessRequest.of(
                accessRequest.action(), accessRequest.resource(), accessRequest.owner());
    // A guest's own policies decide, as if it were a member of the account.
    String owner =
        isAsGuest(who, asked) && asked.owner().equals(who.account())
            ? who.homeAccount()
            : asked.owner();
    return ask(who.principal(), who.proof(), asked, owner, who.origin(), who.region());
  }

  /** What the policies say of somebody's wish, whatever the mode is. */
  Answer ask(
      Principal principal,
      Identity.Proof proof,
      AccessRequest accessRequest,
      Origin origin,
      String region) {
    return ask(principal, proof, accessRequest, accessRequest.owner(), origin, region);
  }

  private Answer ask(
      Principal principal,
      Identity.Proof proof,
      AccessRequest accessRequest,
      String owner,
      Origin origin,
      String region) {
    ConditionContext facts =
        new ConditionContext(accessRequest, proof, origin, region, organization, clock, directory);
    AtomicBoolean isLookedAt = new AtomicBoolean();
    Question question =
        new Question(
            principal,
            accessRequest.action(),
            accessRequest.resource(),
            owner,
            key -> {
              isLookedAt.setPlain(true);
              return facts.apply(key);
            },
            accessRequest.isInEveryRegion());
    PolicyHolder holder = proof.holder();

    Policies all =
        new Policies(
            holder == null ? List.of() : holder.policies(),
            holder == null ? null : holder.boundary(),
            proof.session(),
            policies.of(accessRequest));
    Verdict verdict = AccessRules.decide(question, all);
    return new Answer(question, all, verdict, !isLookedAt.getPlain());
  }

  private static boolean isOfQueues(String action) {
    return action.startsWith("sqs:");
  }

  private static TernException refusal(
      Identity who, AccessRequest accessRequest, Question question, Verdict verdict) {
    String service = question.action().substring(0, question.action().indexOf(':'));
    boolean isSqs = service.equals("sqs");
    if (!who.signed() && !isSqs) {
      return new TernException(ErrorCode.MISSING_AUTHENTICATION_TOKEN);
    }
    if (!who.signed() && WITHOUT_QUEUE.contains(question.action())) {
      return new TernException(
          ErrorCode.ACCESS_DENIED, "Access to the resource " + place(who) + " is denied.");
    }
    String action =
        isSqs
            ? question.action().toLowerCase(Locale.ROOT)
            : question.action().replaceFirst("^sns:", "SNS:");
    String text = verdict.refusal(question, action);
    return new TernException(
        service.equals("sns") ? ErrorCode.AUTHORIZATION_ERROR : ErrorCode.ACCESS_DENIED,
        service.equals("sts") ? roleRefusal(text, who, accessRequest) : text,
        verdict.cause());
  }

  /** Only callers of its own account learn why a role is refused, and so whether it exists. */
  private static String roleRefusal(String text, Identity who, AccessRequest accessRequest) {
    String withoutReason =
        text.substring(0, text.lastIndexOf(accessRequest.resource())) + accessRequest.resource();
    if (!who.account().equals(accessRequest.owner())) {
      return withoutReason;
    }
    return accessRequest.policy() == null
        ? withoutReason + " because the role does not exist"
        : text.replace("resource-based policy", "role trust policy");
  }

  private static String place(Identity who) {
    Origin origin = who.origin();
    String host = origin.hosts().isEmpty() ? "localhost" : origin.hosts().getFirst();
    return (origin.isSecure() ? "https://" : "http://") + host + "/";
  }
}

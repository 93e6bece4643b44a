package io.tern.node.access;

import io.tern.protocols.ClaimedOperation;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.PolicyReader;
import io.tern.protocols.policy.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Says who calls when a request has a webhook's token: a session of the built-in role TernWebhook
 * that is named after the webhook. It may send, publish and put events, unless a policy forbids it.
 */
public final class WebhookIdentities {
  private static final String ROLE = "TernWebhook";
  private static final String KEY_PREFIX = "webhook/";

  /** Read on first use, so that it does not delay a start. */
  private static final class Role {
    static final List<PolicyDocument> POLICIES =
        List.of(
            PolicyReader.read(
                ROLE,
                BuiltInPolicies.document(
                    "Allow",
                    "Action",
                    List.of("sqs:SendMessage", "sns:Publish", "events:PutEvents")),
                PolicyReader.Owner.IDENTITY));

    private Role() {}
  }

  private final AccessDirectory directory;
  private final CredentialLookups lookups;
  private final DenialLog notes;
  private final String ownRegion;

  /**
   * @param barrier ends when the node has all that was acknowledged before
   */
  public WebhookIdentities(
      AccessDirectory directory,
      Supplier<CompletableFuture<Void>> barrier,
      DenialLog notes,
      String ownRegion) {
    this.directory = directory;
    this.lookups = new CredentialLookups(directory, barrier);
    this.notes = notes;
    this.ownRegion = ownRegion;
  }

  /**
   * Checks a token, and after a refusal once more when the node is sure to be up to date. A node
   * that has just started waits first: it may still have a token that has been replaced.
   */
  public <T> CompletableFuture<Optional<T>> whenCurrent(
      Supplier<Optional<T>> check, Executor home) {
    Optional<T> found = directory.isCaughtUp() ? check.get() : Optional.empty();
    return found.isPresent()
        ? CompletableFuture.completedFuture(found)
        : lookups.upToDate().whenCompleteAsync((_, _) -> {}, home).thenApply(_ -> check.get());
  }

  /** The sender of a request whose token was right. */
  public Identity of(String account, String webhook, String region, Origin origin) {
    Principal principal = new Principal.Session(account, "/", ROLE, ROLE, webhook);
    PolicyHolder holder =
        new PolicyHolder(
            principal, account, Role.POLICIES, null, Map.of(), PolicyHolder.Rate.NONE, 0);
    KnownKey key = new KnownKey(KEY_PREFIX + webhook, "", holder);
    return new Identity(
        principal.userId(),
        account,
        region,
        key.id(),
        origin,
        new Identity.Proof(key, null, "", null, Map.of(), directory.changes()),
        () -> of(account, webhook, region, origin));
  }

  /** No role that is declared can have this ID. */
  public static boolean isWebhook(Identity identity) {
    return identity.accessKey().startsWith(KEY_PREFIX)
        && identity.principal() instanceof Principal.Session session
        && session.roleId().equals(ROLE);
  }

  /** Tells the audit log of a request whose token was wrong. */
  public void refused(String webhook, String operation, Origin origin, TernException refusal) {
    notes.unproven(
        KEY_PREFIX + webhook,
        origin,
        refusal,
        true,
        () -> new ClaimedOperation("webhooks", operation, ownRegion));
  }
}

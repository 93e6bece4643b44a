package io.tern.node.api;

import com.google.protobuf.Message;
import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessMode;
import io.tern.node.access.AccessRequest;
import io.tern.node.access.Authorizer;
import io.tern.node.access.ConnectorPolicies;
import io.tern.node.catalogue.RestorePause;
import io.tern.node.config.WallClock;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.policy.Verdict;
import io.tern.state.Arn;
import io.tern.state.FeatureLevel;
import io.tern.state.limits.ApiError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Decides what delivery streams, mappings and links may do. The same list of permissions is checked
 * when a connector is stored and before each of its batches. Nothing here blocks.
 */
public final class ConnectorAccess {
  private final AccessDirectory directory;
  private final Authorizer authorizer;
  private final ConnectorPolicies policies;
  private final QueueDirectory queues;
  private final FunctionResources functions;
  private final CompletableFuture<ResourceResolvers> resolvers = new CompletableFuture<>();

  /**
   * @param functionUrl the node's --lambda-url, or empty
   */
  public ConnectorAccess(
      AccessDirectory directory,
      Authorizer authorizer,
      QueueDirectory queues,
      String functionUrl,
      WallClock clock) {
    this.directory = directory;
    this.authorizer = authorizer;
    this.policies = new ConnectorPolicies(directory, authorizer, clock);
    this.queues = queues;
    this.functions = new FunctionResources(functionUrl, queues.ownAccount(), queues::isAccount);
  }

  /** Must be called before any connector runs. */
  public void resolveWith(ResourceResolvers all) {
    resolvers.complete(all);
  }

  /**
   * Checks that the caller may set up the connector, and returns what is to be stored with it. The
   * mirror must be up to date.
   *
   * @param invalid the service's error for a name or a role that cannot be used
   * @throws TernException if the caller may not
   */
  public ConnectorGrant grant(
      Caller caller, Message request, ConnectorNeeds connector, ApiError invalid) {
    List<String> roles = passedRoles(caller, request, connector, invalid);
    for (Permission permission : connector.permissions()) {
      List<AccessRequest> names = resolve(connector, permission);
      if (names.isEmpty()) {
        throw new TernException(invalid, unrecognized(permission));
      }
      for (int i = 0; i < names.size() && !roles.contains(permission.role()); i++) {
        check(caller, request, names.get(i), i > 0 || permission.isImplied());
      }
    }
    ConnectorGrant.Builder grant = ConnectorGrant.newBuilder().addAllRoles(roles);
    Principal author = caller.identity().principal();
    if (caller.identity().isAuthenticated() && !author.account().isEmpty()) {
      grant
          .setAuthorArn(author.namedArn())
          .setAuthorId(author.userId())
          .setEndsWithAuthor(FeatureLevel.SAFE_DEFAULTS.in(queues.mirror().cluster().logic()));
    }
    return grant.build();
  }

  private List<String> passedRoles(
      Caller caller, Message request, ConnectorNeeds connector, ApiError invalid) {
    List<String> passed = new ArrayList<>();
    for (String role : connector.roles()) {
      AccessRequest passing = policies.passing(connector.arn(), role).orElse(null);
      if (passing == null) {
        continue;
      }
      check(caller, request, passing, false);
      Optional<String> distrust = policies.ofTrust(connector.arn(), role);
      if (distrust.isPresent() && isEnforced()) {
        throw new TernException(invalid, distrust.get());
      }
      if (passing.owner().equals(connector.arn().account())) {
        passed.add(role);
      }
    }
    return passed;
  }

  /**
   * The only unsigned caller that gets here in a closed cluster is the node, with its definitions
   * file.
   */
  private void check(Caller caller, Message request, AccessRequest wanted, boolean isImplied) {
    if (caller.signed()) {
      authorizer.check(caller.identity(), wanted.with(RequestConditionKeys.of(request)), isImplied);
    }
  }

  /**
   * Why the connector must not work now, as a sentence for its owner.
   *
   * @param described asked only where authentication is required
   */
  public Optional<String> refusal(Supplier<ConnectorNeeds> described) {
    return queues.mirror().resources().isPaused()
        ? Optional.of(RestorePause.REASON)
        : denial(described);
  }

  /** The same without the pause after a restore, for a sender that takes a refusal as a failure. */
  public Optional<String> denial(Supplier<ConnectorNeeds> described) {
    if (!isEnforced()) {
      return Optional.empty();
    }
    if (!directory.isCaughtUp()) {
      return Optional.of("The node has just started, and has not loaded all policies yet.");
    }
    ConnectorNeeds connector = described.get();
    Optional<String> refusal = ofAccount(connector.arn().account());
    for (String role : connector.roles()) {
      if (connector.grant().getRolesList().contains(role)) {
        refusal = refusal.or(() -> policies.ofTrust(connector.arn(), role));
      }
    }
    for (Permission permission : connector.permissions()) {
      refusal = refusal.or(() -> ofPermission(connector, permission));
    }
    return refusal;
  }

  /** Whether the connector waits for somebody to take the place of its deleted author. */
  public boolean needsAuthor(ConnectorNeeds connector) {
    return isEnforced() && policies.hasLostAuthor(connector.arn(), connector.grant());
  }

  /** What the policy of a queue or topic says about the connector's service as a principal. */
  public Verdict ofService(ConnectorNeeds connector, Permission permission) {
    return policies.ofService(connector.arn(), resolve(connector, permission).getFirst());
  }

  /** False until a node that has just started knows the access mode and all policies. */
  public boolean isReady() {
    return directory.isCaughtUp();
  }

  /** Whether the cluster requires authentication. */
  public boolean isEnforced() {
    return directory.mode() == AccessMode.CLOSED;
  }

  /** Why nothing may be done in the name of this account. */
  public Optional<String> ofAccount(String account) {
    return !isEnforced() || queues.isAccount(account)
        ? Optional.empty()
        : Optional.of("The account " + account + " has been removed.");
  }

  private Optional<String> ofPermission(ConnectorNeeds connector, Permission permission) {
    List<AccessRequest> names = resolve(connector, permission);
    Optional<String> refusal =
        names.isEmpty() ? Optional.of(unrecognized(permission)) : Optional.empty();
    for (int i = 0; i < names.size() && refusal.isEmpty(); i++) {
      refusal =
          connector.grant().getRolesList().contains(permission.role())
              ? policies.ofRole(connector.arn(), permission.role(), names.get(i), i > 0)
              : policies.ofAuthor(connector.arn(), connector.grant(), names.get(i));
    }
    return refusal;
  }

  /** See {@link FunctionResources#of}. */
  public List<AccessRequest> function(String function, String account) {
    return functions.of(function, account);
  }

  /** The resource, and its other names for which only a Deny counts. Empty if there is none. */
  private List<AccessRequest> resolve(ConnectorNeeds connector, Permission permission) {
    Arn own = connector.arn();
    String action = permission.action();
    return switch (action) {
      case Permission.INVOKE -> function(permission.resource(), own.account());
      // There is one store, whatever partition or region an ARN names.
      case Permission.PUT_OBJECT ->
          List.of(
              new AccessRequest(
                      action,
                      permission.resource(),
                      own.account(),
                      null,
                      Map.of(),
                      permission.facts(),
                      true)
                  .with(Map.of("s3:resourceaccount", List.of(own.account()))));
      default ->
          resolvers
              .resultNow()
              .of(action.substring(0, action.indexOf(':')))
              .byArn(
                  action,
                  Caller.ofService(own.service(), own.account(), own.region()),
                  permission.resource())
              .stream()
              .map(request -> request.with(permission.facts()))
              .toList();
    };
  }

  private static String unrecognized(Permission permission) {
    return "%s is not a valid ARN for %s.".formatted(permission.resource(), permission.action());
  }
}

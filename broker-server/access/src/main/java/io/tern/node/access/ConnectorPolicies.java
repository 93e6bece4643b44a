package io.tern.node.access;

import io.tern.node.config.WallClock;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.protocols.Memo;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.policy.UnknownFact;
import io.tern.protocols.policy.Verdict;
import io.tern.state.Arn;
import io.tern.state.limits.AccessLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates policies for work that no request is behind. Each method returns why it is refused, or
 * nothing. For {@code ConnectorAccess}; a connector is given by its ARN.
 */
public final class ConnectorPolicies {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectorPolicies.class);
  private static final Origin INSIDE = new Origin("", true, "", List.of());

  /** What only the author's request could tell. */
  private static final Map<String, List<String>> OF_THE_REQUEST =
      Stream.of(
              "sourceip",
              "useragent",
              "referer",
              "federatedprovider",
              "requestedregion",
              "tokenissuetime",
              "multifactorauthpresent",
              "sourceidentity")
          .collect(
              Collectors.toUnmodifiableMap(key -> "aws:" + key, _ -> UnknownFact.CHECKED_EARLIER));

  /** The minute is there for conditions on the time. */
  private record Search(String connector, AccessRequest request, long changes, long minute) {}

  private final AccessDirectory directory;
  private final Authorizer authorizer;
  private final WallClock clock;
  private final Memo<String, List<PolicyHolder>> usersById = new Memo<>(AccessLimits.RECENT_GRANTS);
  private final Memo<Search, Boolean> searches = new Memo<>(AccessLimits.RECENT_GRANTS);
  private final Set<String> reportedOrphans = ConcurrentHashMap.newKeySet();

  public ConnectorPolicies(AccessDirectory directory, Authorizer authorizer, WallClock clock) {
    this.directory = directory;
    this.authorizer = authorizer;
    this.clock = clock;
  }

  /** What the author needs in order to name the role; empty if there is no such role. */
  public Optional<AccessRequest> passing(Arn connector, String roleArn) {
    return role(connector, roleArn)
        .map(role ->
            new AccessRequest(
                "iam:PassRole",
                role.principal().namedArn(),
                role.account(),
                null,
                role.tags(),
                Map.of(
                    "iam:passedtoservice",
                    List.of(service(connector)),
                    "iam:associatedresourcearn",
                    List.of(connector.text()))));
  }

  /** The role must exist, and trust the connector's service. */
  public Optional<String> ofTrust(Arn connector, String roleArn) {
    RoleSession role = existing(connector, roleArn).orElse(null);
    if (role == null) {
      return missing(roleArn);
    }
    AccessRequest assuming =
        AccessRequest.of("sts:AssumeRole", role, directory)
            .with(
                Map.of(
                    "sts:externalid",
                    List.of(connector.account()),
                    "sts:rolesessionname",
                    List.of(role.name())));
    return ofService(connector, assuming).isAllowed()
        ? Optional.empty()
        : Optional.of(
            "The trust policy of the role %s does not allow %s to assume it."
                .formatted(roleArn, service(connector)));
  }

  /** The verdict on a request that the connector's service makes in its own name. */
  public Verdict ofService(Arn connector, AccessRequest request) {
    Map<String, List<String>> source =
        new HashMap<>(
            Map.of(
                "aws:sourceaccount",
                List.of(connector.account()),
                "aws:sourcearn",
                List.of(connector.text())));
    if (connector.service().equals("cloudwatch")) {
      // The statement with which a topic's policy begins compares this key.
      source.put("aws:sourceowner", List.of(connector.account()));
    }
    return authorizer
        .ask(
            new Principal.Service(service(connector)),
            Identity.Proof.NONE,
            request.with(source),
            INSIDE,
            connector.region())
        .verdict();
  }

  /** Under a role, a connector has exactly that role's permissions. */
  public Optional<String> ofRole(
      Arn connector, String roleArn, AccessRequest request, boolean isImplied) {
    PolicyHolder role = role(connector, roleArn).orElse(null);
    return role == null
        ? missing(roleArn)
        : refusal(
            connector, inSession(role.principal(), connector.service()), role, request, isImplied);
  }

  /**
   * Without a role, a connector acts as its author. Within the account it outlasts the author's
   * Allow, as a deployment does. It does not outlast the author, whose Deny would end with it.
   */
  public Optional<String> ofAuthor(Arn connector, ConnectorGrant grant, AccessRequest wanted) {
    AccessRequest request = wanted.with(OF_THE_REQUEST);
    if (grant.getAuthorArn().isEmpty()) {
      return ofAnybody(connector, request);
    }
    Principal author = author(grant);
    PolicyHolder holder = livingAuthor(connector, grant).orElse(null);
    if (holder == null) {
      if (endsWithAuthor(grant)) {
        return Optional.of(
            "Its author %s has been deleted. Update it, or resume it if it is a link, as the user or role that it should act as."
                .formatted(grant.getAuthorArn()));
      }
      reportOrphan(connector, grant);
      holder = directory.holder(grant.getAuthorArn(), connector.account()).orElse(null);
    }
    Principal principal =
        holder != null && author instanceof Principal.User ? holder.principal() : author;
    if (!author.account().equals(connector.account())) {
      // Otherwise an operator could go on reading a team's messages without the permission.
      AccessRequest acting = authorizer.actingIn(connector.account()).with(OF_THE_REQUEST);
      Authorizer.Answer answer = ask(connector, principal, holder, acting);
      if (!answer.verdict().isAllowed()) {
        return denial(answer);
      }
    }
    return refusal(connector, principal, holder, request, true);
  }

  /** Whether {@link #ofAuthor} refuses everything, because the author has been deleted. */
  public boolean hasLostAuthor(Arn connector, ConnectorGrant grant) {
    return !grant.getAuthorArn().isEmpty()
        && livingAuthor(connector, grant).isEmpty()
        && endsWithAuthor(grant);
  }

  /** Another user or role of the same name is not the author. The oldest ones have no ID. */
  private Optional<PolicyHolder> livingAuthor(Arn connector, ConnectorGrant grant) {
    Principal author = author(grant);
    String id = idOf(author);
    return directory
        .holder(grant.getAuthorArn(), connector.account())
        .filter(holder -> id.isEmpty() || id.equals(idOf(holder.principal())))
        .or(() ->
            author instanceof Principal.User && !id.isEmpty() ? renamed(author) : Optional.empty());
  }

  private boolean endsWithAuthor(ConnectorGrant grant) {
    return grant.getEndsWithAuthor()
        || directory
            .find(EarlierAuthors.KEY)
            .filter(recorded -> EarlierAuthors.include(recorded, idOf(author(grant))))
            .isPresent();
  }

  private static String idOf(Principal principal) {
    return principal instanceof Principal.Session session ? session.roleId() : principal.userId();
  }

  private void reportOrphan(Arn connector, ConnectorGrant grant) {
    if (reportedOrphans.size() < AccessLimits.RECENT_GRANTS
        && reportedOrphans.add(connector.text())) {
      LOG.warn(
          "a connector runs for an author that was deleted before the upgrade; update or delete it connector={} author={}",
          DenialLog.word(connector.text()),
          DenialLog.word(grant.getAuthorArn()));
    }
  }

  /** A user keeps the id under a new name. */
  private Optional<PolicyHolder> renamed(Principal user) {
    String search = user.account() + " " + user.userId() + " " + directory.changes();
    List<PolicyHolder> found = usersById.find(search);
    if (found == null) {
      found =
          directory
              .holders(user.account())
              .filter(each -> each.principal().userId().equals(user.userId()))
              .toList();
      usersById.keep(search, found);
    }
    return found.stream().findFirst();
  }

  /**
   * An unknown author may be anybody in the account, so it is refused only what all are refused.
   */
  private Optional<String> ofAnybody(Arn connector, AccessRequest request) {
    PolicyHolder root = PolicyHolder.root(connector.account());
    Optional<String> refusal = refusal(connector, root.principal(), root, request, true);
    if (refusal.isEmpty()) {
      return refusal;
    }
    Search search =
        new Search(
            connector.text(),
            request,
            directory.changes(),
            TimeUnit.MILLISECONDS.toMinutes(clock.wallMillis()));
    Boolean isAnybodyAllowed = searches.find(search);
    if (isAnybodyAllowed == null) {
      isAnybodyAllowed =
          directory
              .holders(connector.account())
              .anyMatch(
                  each -> refusal(connector, each.principal(), each, request, true).isEmpty());
      searches.keep(search, isAnybodyAllowed);
    }
    return isAnybodyAllowed ? Optional.empty() : refusal;
  }

  private Optional<String> refusal(
      Arn connector,
      Principal principal,
      @Nullable PolicyHolder holder,
      AccessRequest request,
      boolean isImplied) {
    Authorizer.Answer answer = ask(connector, principal, holder, request);
    Verdict verdict = answer.verdict();
    boolean isOwn = connector.account().equals(request.owner());
    return verdict.isAllowed() || (isImplied && isOwn && !verdict.isForbidden())
        ? Optional.empty()
        : denial(answer);
  }

  private static Optional<String> denial(Authorizer.Answer answer) {
    return Optional.of(
        "Access is denied: "
            + answer.verdict().refusal(answer.question(), answer.question().action()));
  }

  private Authorizer.Answer ask(
      Arn connector, Principal principal, @Nullable PolicyHolder holder, AccessRequest request) {
    PolicyHolder policies =
        holder != null
            ? holder
            : new PolicyHolder(
                principal,
                principal.account(),
                List.of(),
                null,
                Map.of(),
                PolicyHolder.Rate.NONE,
                0);
    Identity.Proof proof =
        new Identity.Proof(new KnownKey("", "", policies), null, "", null, Map.of(), -1);
    return authorizer.ask(principal, proof, request, INSIDE, connector.region());
  }

  /** The policies of resources can name an author that has been deleted. */
  private static Principal author(ConnectorGrant grant) {
    Arn arn = Arn.split(grant.getAuthorArn()).orElseThrow();
    String resource = arn.resource();
    int nameStart = resource.lastIndexOf('/') + 1;
    if (nameStart == 0) {
      return new Principal.Root(arn.account());
    }
    String path = resource.substring(resource.indexOf('/'), nameStart);
    String name = resource.substring(nameStart);
    String[] id = grant.getAuthorId().split(":", 2);
    return resource.startsWith("role/")
        ? new Principal.Session(arn.account(), path, name, id[0], id[1])
        : new Principal.User(arn.account(), path, name, grant.getAuthorId());
  }

  private static Principal inSession(Principal holder, String name) {
    Principal.Session role = (Principal.Session) holder;
    return new Principal.Session(role.account(), role.path(), role.role(), role.roleId(), name);
  }

  private Optional<PolicyHolder> role(Arn connector, String roleArn) {
    return existing(connector, roleArn)
        .flatMap(role -> directory.role(role.account(), role.role()));
  }

  private Optional<RoleSession> existing(Arn connector, String roleArn) {
    return RoleSession.of(roleArn, connector.service())
        .filter(role -> directory.trust(role) != null);
  }

  private static Optional<String> missing(String roleArn) {
    return Optional.of("The role " + roleArn + " has been deleted.");
  }

  private static String service(Arn connector) {
    return connector.service() + ".amazonaws.com";
  }
}

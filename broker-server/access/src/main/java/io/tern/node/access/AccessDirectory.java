package io.tern.node.access;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.secrets.Keyring;
import io.tern.protocols.policy.PolicyDocument;
import io.tern.state.Arn;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.AccessLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who has rights in this cluster, as this node's replica of the catalogue knows. Asked for each
 * request, without a network call; a change is known as soon as the replica has it.
 */
public final class AccessDirectory {

  private static final int MODES = AccessMode.values().length;

  private final CatalogueMirror mirror;
  private final Keyring keyring;
  private final RootKeys roots;
  private final AccessMode start;
  private volatile AccessSnapshot book;

  /** Whether the replica has had all that was acknowledged before this start. */
  private volatile boolean isCaughtUp;

  /**
   * @param start the mode that this node knew last; open for a folder of before
   */
  public AccessDirectory(
      CatalogueMirror mirror, Keyring keyring, RootKeys roots, AccessMode start) {
    this.mirror = mirror;
    this.keyring = keyring;
    this.roots = roots;
    this.start = start;
    this.book = new AccessSnapshot(mirror.resources(), keyring, -1);
  }

  /**
   * What is done with callers now. A node of a closed cluster that starts again reads its log,
   * where the cluster may still be open.
   */
  public AccessMode mode() {
    if (!isCaughtUp && start == AccessMode.CLOSED) {
      return AccessMode.CLOSED;
    }
    AccessMode agreed = now().mode();
    return agreed == null ? modeAtStart() : agreed;
  }

  /** From now on the catalogue's word counts. */
  public void caughtUp() {
    isCaughtUp = true;
  }

  /** Until then the cluster may have been closed, or a key withdrawn, without this node knowing. */
  public boolean isCaughtUp() {
    return isCaughtUp;
  }

  /** Whether the operator gave this node a key of the owner. */
  public boolean hasRootKey() {
    return roots.isGiven();
  }

  /** Another number than before when somebody's rights, or the mode, may be others. */
  public long changes() {
    return (mirror.resources().accessChanges() + roots.changes() + keyring.generation()) * MODES
        + mode().number();
  }

  /** Whether the cluster has agreed on its mode. */
  public boolean isSettled() {
    return now().mode() != null;
  }

  /** The mode until the cluster has agreed on one. */
  public AccessMode modeAtStart() {
    return start;
  }

  /** The keys of that id: more than one while a secret is being exchanged. */
  List<KnownKey> keys(String id) {
    List<KnownKey> given = roots.find(id);
    KnownKey declared = now().key(id).orElse(null);
    if (declared == null) {
      return given;
    }
    return given.isEmpty()
        ? List.of(declared)
        : Stream.concat(given.stream(), Stream.of(declared)).toList();
  }

  /** Whether it is the owner's key that this node was started with. */
  boolean isRootKeyOption(String id) {
    return !roots.find(id).isEmpty();
  }

  Optional<ResourceDefinition> find(ResourceKey object) {
    return mirror.resource(object);
  }

  PolicyDocument policy(String account, String name) {
    return now().policy(account, name);
  }

  /** Whether the account has a policy of that name. */
  public boolean hasPolicy(String account, String name) {
    return BuiltInPolicies.find(name).isPresent()
        || mirror.resource(AccessNames.of(ResourceKind.ACCESS_POLICY, account, name)).isPresent();
  }

  /** Who may take the role; null when there is none of that path and name. */
  public @Nullable String trust(RoleSession role) {
    return roleAttributes(role.account(), role.role())
        .filter(said -> said.getOrDefault(AccessNames.PATH, "/").equals(role.path()))
        .map(said -> said.get(AccessNames.TRUST))
        .orElse(null);
  }

  Optional<PolicyHolder> role(String account, String name) {
    return now().role(account, name);
  }

  /** What is said of a role, by {@link AccessNames}; empty when there is none. */
  public Optional<Map<String, String>> roleAttributes(String account, String name) {
    return now().roleAttributes(account, name);
  }

  public Keyring keyring() {
    return keyring;
  }

  /** The identity provider that gives such tokens. */
  Optional<ResourceDefinition> provider(String issuer) {
    return mirror
        .resources(ResourceKind.IDENTITY_PROVIDER, "", "", "", "", AccessLimits.IDENTITY_PROVIDERS)
        .stream()
        .filter(
            provider -> issuer.equals(provider.attributes().getOrDefault(AccessNames.ISSUER, "")))
        .findFirst();
  }

  /** Who has that name in the account, or that ARN. */
  Optional<PolicyHolder> holder(String name, String account) {
    Arn arn = Arn.identity(name).orElse(null);
    if (arn == null) {
      return now().user(account, name);
    }
    List<String> path = List.of(arn.resource().split("/", -1));
    return switch (path.getFirst()) {
      case "root" -> Optional.of(PolicyHolder.root(arn.account()));
      case "user" -> now().user(arn.account(), path.getLast());
      case "role" -> now().role(arn.account(), path.getLast());
      default -> Optional.empty();
    };
  }

  String ownAccount() {
    return roots.account();
  }

  PolicyHolder.Rate rateOf(String account) {
    return now().rateOf(account);
  }

  /** The IDs of the accounts with that ID or name. A removed account counts while it has queues. */
  List<String> accounts(String idOrName) {
    boolean isId =
        idOrName.equals(ownAccount())
            || mirror.resource(AccessNames.global(ResourceKind.ACCOUNT, idOrName)).isPresent()
            || mirror.queuesOf(idOrName) > 0;
    return isId
        ? List.of(idOrName)
        : DeclaredAccount.all(mirror)
            .filter(account -> account.name().equals(idOrName))
            .map(DeclaredAccount::id)
            .toList();
  }

  /** The users and roles of an account. */
  Stream<PolicyHolder> holders(String account) {
    return Stream.of(ResourceKind.USER, ResourceKind.ROLE)
        .flatMap(mirror.resources()::all)
        .map(ResourceDefinition::key)
        .filter(key -> key.account().equals(account))
        .flatMap(key -> now().holder(key).stream());
  }

  private AccessSnapshot now() {
    long changes = mirror.resources().accessChanges();
    AccessSnapshot known = book;
    if (known.changes() != changes) {
      known = new AccessSnapshot(mirror.resources(), keyring, changes);
      book = known;
    }
    return known;
  }
}

package io.tern.node.access;

import static io.tern.node.access.AccessNames.global;
import static io.tern.node.access.AccessNames.list;
import static io.tern.node.access.AccessNames.number;

import io.tern.node.access.PolicyHolder.Rate;
import io.tern.node.catalogue.ResourceMirror;
import io.tern.node.secrets.Keyring;
import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.PolicyReader;
import io.tern.protocols.policy.Principal;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Users, keys, roles and policies as the catalogue says at one moment, made ready to be asked when
 * somebody asks first. {@link AccessDirectory} opens a new one after each change.
 */
final class AccessSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(AccessSnapshot.class);

  /** In place of a policy that cannot be read: what it forbids is not known. */
  private static final String FORBIDS_ALL =
      "{\"Statement\":{\"Effect\":\"Deny\",\"Action\":\"*\",\"Resource\":\"*\"}}";

  private final Function<ResourceKey, Optional<ResourceDefinition>> resources;
  private final Keyring keyring;
  private final long changes;
  private final @Nullable AccessMode mode;
  private final Map<String, KnownKey> keys = new ConcurrentHashMap<>();
  private final Map<String, Rate> rates = new ConcurrentHashMap<>();
  private final Map<ResourceKey, PolicyHolder> holders = new ConcurrentHashMap<>();
  private final Map<ResourceKey, PolicyDocument> policies = new ConcurrentHashMap<>();
  private final Map<ResourceKey, List<PolicyDocument>> inlinePolicies = new ConcurrentHashMap<>();

  /**
   * @param changes counted before anything is read
   */
  AccessSnapshot(ResourceMirror resources, Keyring keyring, long changes) {
    this(resources::find, keyring, changes);
  }

  /** Of any definitions, also such as are not stored yet. */
  AccessSnapshot(
      Function<ResourceKey, Optional<ResourceDefinition>> resources,
      Keyring keyring,
      long changes) {
    this.resources = resources;
    this.keyring = keyring;
    this.changes = changes;
    this.mode =
        resources
            .apply(AccessNames.SETTINGS)
            .flatMap(
                settings -> AccessMode.of(settings.attributes().getOrDefault(AccessNames.MODE, "")))
            .orElse(null);
  }

  long changes() {
    return changes;
  }

  /** What the cluster agreed on; null before it did. */
  @Nullable AccessMode mode() {
    return mode;
  }

  /** A key that opens something now; what is not known is not remembered. */
  Optional<KnownKey> key(String id) {
    KnownKey known = keys.get(id);
    if (known != null) {
      return Optional.of(known);
    }
    Optional<KnownKey> found =
        resources.apply(global(ResourceKind.ACCESS_KEY, id)).flatMap(this::key);
    found.ifPresent(key -> keys.put(id, key));
    return found;
  }

  private Optional<KnownKey> key(ResourceDefinition definition) {
    Map<String, String> said = definition.attributes();
    if (said.containsKey(AccessNames.DISABLED)) {
      return Optional.empty();
    }
    String id = definition.key().name();
    String account = said.getOrDefault(AccessNames.ACCOUNT, "");
    String user = said.getOrDefault(AccessNames.USER, "");
    Optional<PolicyHolder> owner =
        user.isEmpty() ? Optional.of(PolicyHolder.root(account)) : user(account, user);
    try {
      String secret = keyring.open(id, said.getOrDefault(AccessNames.SECRET, ""));
      return owner.map(holder -> new KnownKey(id, secret, holder, rate(said)));
    } catch (IllegalArgumentException closed) {
      LOG.error("an access key cannot be used key={} reason={}", id, closed.getMessage());
      return Optional.empty();
    }
  }

  Optional<PolicyHolder> user(String account, String name) {
    return holder(AccessNames.of(ResourceKind.USER, account, name));
  }

  Optional<PolicyHolder> role(String account, String name) {
    return holder(AccessNames.of(ResourceKind.ROLE, account, name));
  }

  Optional<PolicyHolder> holder(ResourceKey key) {
    PolicyHolder known = holders.get(key);
    if (known != null) {
      return Optional.of(known);
    }
    Optional<PolicyHolder> made = resources.apply(key).map(this::holder);
    made.ifPresent(holder -> holders.put(key, holder));
    return made;
  }

  private PolicyHolder holder(ResourceDefinition definition) {
    ResourceKey key = definition.key();
    Map<String, String> said = definition.attributes();
    List<ResourceDefinition> owners = new ArrayList<>(List.of(definition));
    for (String group : list(said.getOrDefault(AccessNames.GROUPS, ""))) {
      resources
          .apply(AccessNames.of(ResourceKind.GROUP, key.account(), group))
          .ifPresent(owners::add);
    }
    Stream<PolicyDocument> attached =
        owners.stream()
            .flatMap(
                owner -> list(owner.attributes().getOrDefault(AccessNames.POLICIES, "")).stream())
            .distinct()
            .map(name -> policy(key.account(), name));
    String boundary = said.getOrDefault(AccessNames.BOUNDARY, "");
    return new PolicyHolder(
        principal(key, said),
        key.account(),
        Stream.concat(attached, owners.stream().flatMap(this::inlinePolicies)).toList(),
        boundary.isEmpty() ? null : policy(key.account(), boundary),
        AccessNames.under(AccessNames.TAG, said),
        rate(said),
        number(said, AccessNames.REVOKED));
  }

  /** The limits that all callers of an account share. */
  Rate rateOf(String account) {
    return rates.computeIfAbsent(
        account,
        _ ->
            resources
                .apply(global(ResourceKind.ACCOUNT, account))
                .map(declared -> rate(declared.attributes()))
                .orElse(Rate.NONE));
  }

  private static Rate rate(Map<String, String> said) {
    return new Rate(number(said, AccessNames.CALLS), number(said, AccessNames.BYTES));
  }

  private static Principal principal(ResourceKey key, Map<String, String> said) {
    String path = said.getOrDefault(AccessNames.PATH, "/");
    String id = said.getOrDefault(AccessNames.ID, "");
    String service = said.getOrDefault(AccessNames.SERVICE, "");
    if (key.kind() == ResourceKind.ROLE) {
      return new Principal.Session(key.account(), path, key.name(), id, "");
    }
    return service.isEmpty()
        ? new Principal.User(key.account(), path, key.name(), id)
        : new Principal.Service(service);
  }

  /** One that is not there, or cannot be read, forbids everything. */
  PolicyDocument policy(String account, String name) {
    return policies.computeIfAbsent(
        AccessNames.of(ResourceKind.ACCESS_POLICY, account, name),
        key ->
            read(
                name,
                BuiltInPolicies.find(name)
                    .or(() ->
                        resources
                            .apply(key)
                            .map(
                                found -> found.attributes().getOrDefault(AccessNames.DOCUMENT, "")))
                    .orElse(FORBIDS_ALL)));
  }

  private Stream<PolicyDocument> inlinePolicies(ResourceDefinition owner) {
    return inlinePolicies
        .computeIfAbsent(
            owner.key(),
            _ ->
                AccessNames.inlinePolicies(owner.attributes()).entrySet().stream()
                    .map(each -> read(owner.key().name() + "/" + each.getKey(), each.getValue()))
                    .toList())
        .stream();
  }

  private static PolicyDocument read(String name, String text) {
    try {
      return PolicyReader.read(name, text, PolicyReader.Owner.IDENTITY);
    } catch (IllegalArgumentException unusable) {
      LOG.error(
          "a policy is invalid and therefore denies all requests policy={} reason={}",
          name,
          unusable.getMessage());
      return PolicyReader.read(name, FORBIDS_ALL, PolicyReader.Owner.IDENTITY);
    }
  }

  /** What is said of a role; empty when there is none. */
  Optional<Map<String, String>> roleAttributes(String account, String name) {
    return resources
        .apply(AccessNames.of(ResourceKind.ROLE, account, name))
        .map(ResourceDefinition::attributes);
  }
}

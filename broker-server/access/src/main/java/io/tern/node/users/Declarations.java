package io.tern.node.users;

import static io.tern.node.access.AccessNames.global;

import io.tern.node.access.AccessNames;
import io.tern.node.access.AwsManagedPolicies;
import io.tern.node.access.BuiltInPolicies;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.AccessKind;
import io.tern.proto.access.Account;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.Group;
import io.tern.proto.access.IdentityProvider;
import io.tern.proto.access.Policy;
import io.tern.proto.access.Role;
import io.tern.proto.access.User;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.PolicyMistakes;
import io.tern.protocols.policy.PolicyReader;
import io.tern.protocols.policy.PolicyReader.Owner;
import io.tern.state.FeatureLevel;
import io.tern.state.catalogue.AccountResources;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what is declared, and refuses what makes no sense, naming it. For {@link AccessApi}. */
final class Declarations {
  /** As IAM has them, but for the comma: we write lists with it. */
  private static final Pattern NAME =
      Pattern.compile("[A-Za-z0-9_+=.@-]{1," + AccessLimits.ACCESS_NAME_CHARACTERS + "}");

  private static final Pattern KEY_ID = Pattern.compile("[A-Za-z0-9_]{4,128}");
  private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");
  private static final Pattern PATH = Pattern.compile("/|/[!-+\\--~]{1,510}/");

  private final String ownAccount;
  private final List<DeclaredObject> wanted = new ArrayList<>();

  private Declarations(String ownAccount) {
    this.ownAccount = ownAccount;
  }

  /**
   * Everything that the declaration names, in an order in which it can be made.
   *
   * @throws TernException VALIDATION_ERROR
   */
  static List<DeclaredObject> read(Declaration declaration, String ownAccount) {
    Declarations read = new Declarations(ownAccount);
    if (declaration.getProvidersCount() > AccessLimits.IDENTITY_PROVIDERS) {
      throw wrong("you can declare " + AccessLimits.IDENTITY_PROVIDERS + " providers at most");
    }
    declaration.getAccountsList().forEach(read::account);
    declaration.getPoliciesList().forEach(read::policy);
    declaration.getGroupsList().forEach(read::group);
    declaration.getUsersList().forEach(read::user);
    declaration.getRolesList().forEach(read::role);
    declaration.getProvidersList().forEach(read::provider);
    declaration.getKeysList().forEach(read::key);
    return read.wanted;
  }

  /** Whether it has limits that nodes below {@link FeatureLevel#ACCOUNTS} would ignore. */
  static boolean limitsAccountsOrRoles(Declaration declaration) {
    return declaration.getAccountsList().stream()
            .anyMatch(each ->
                each.toBuilder().clearId().clearName().clearMaxBytes().build().getSerializedSize()
                    > 0)
        || declaration.getRolesList().stream()
            .anyMatch(each -> each.getCallsPerSecond() != 0 || each.getBytesPerSecond() != 0);
  }

  /** Whoever declares an account with its users means a team, unless it is the cluster's own. */
  static List<String> warnings(Declaration declaration, String ownAccount) {
    boolean looksLikeATeam =
        declaration.getAccountsList().stream().anyMatch(each -> each.getId().equals(ownAccount))
            && Stream.concat(
                    declaration.getUsersList().stream().map(User::getAccount),
                    declaration.getRolesList().stream().map(Role::getAccount))
                .anyMatch(ownAccount::equals);
    return looksLikeATeam
        ? List.of(
            ownAccount
                + " is the cluster's own account, so the policies of its users and roles can"
                + " make them administrators of the cluster. Give a team another ID.")
        : List.of();
  }

  private void account(Account account) {
    if (!ACCOUNT.matcher(account.getId()).matches()) {
      throw wrong("the account '" + account.getId() + "' must have 12 digits");
    }
    Attributes said =
        new Attributes()
            .with(AccessNames.NAME, account.getName())
            .with(AccessNames.MAX_BYTES, number(account.getMaxBytes()))
            .with(AccessNames.CALLS, number(account.getCallsPerSecond()))
            .with(AccessNames.BYTES, number(account.getBytesPerSecond()))
            .with(AccessNames.MAX_STREAM_BYTES, number(account.getMaxStreamBytes()))
            .with(AccountResources.MAXIMUM, number(account.getMaxResources()));
    add(AccessKind.ACCOUNT, "", global(ResourceKind.ACCOUNT, account.getId()), said);
  }

  private void policy(Policy policy) {
    String name = name("policy", policy.getName());
    if (BuiltInPolicies.documents().containsKey(name)) {
      throw wrong("there is a built-in policy named " + name + "; give yours another name");
    }
    compile("the policy " + name, policy.getDocument(), Owner.IDENTITY);
    add(
        AccessKind.POLICY,
        policy.getAccount(),
        AccessNames.of(ResourceKind.ACCESS_POLICY, account(policy.getAccount()), name),
        new Attributes().with(AccessNames.DOCUMENT, policy.getDocument()));
  }

  private void group(Group group) {
    add(
        AccessKind.GROUP,
        group.getAccount(),
        AccessNames.of(
            ResourceKind.GROUP, account(group.getAccount()), name("group", group.getName())),
        new Attributes()
            .with(AccessNames.POLICIES, names(group.getPoliciesList()))
            .withInline(group.getName(), group.getInlinePoliciesMap()));
  }

  private void user(User user) {
    Attributes said =
        new Attributes()
            .with(AccessNames.PATH, path(user.getPath()))
            .with(AccessNames.GROUPS, names(user.getGroupsList()))
            .with(AccessNames.POLICIES, names(user.getPoliciesList()))
            .withInline(user.getName(), user.getInlinePoliciesMap())
            .with(AccessNames.BOUNDARY, user.getBoundary())
            .with(AccessNames.SERVICE, user.getService())
            .with(AccessNames.CALLS, number(user.getCallsPerSecond()))
            .with(AccessNames.BYTES, number(user.getBytesPerSecond()));
    // A tag may be empty, and is there all the same.
    user.getTagsMap().forEach((name, value) -> said.all.put(AccessNames.TAG + name, value));
    add(
        AccessKind.USER,
        user.getAccount(),
        AccessNames.of(ResourceKind.USER, account(user.getAccount()), name("user", user.getName())),
        said);
  }

  private void role(Role role) {
    String name = name("role", role.getName());
    compile("the trust policy of the role " + name, role.getTrust(), Owner.RESOURCE);
    if (role.getLongestSeconds() > AccessLimits.LONGEST_SESSION_SECONDS) {
      throw wrong(
          "the maximum session duration of the role "
              + name
              + " must not exceed "
              + AccessLimits.LONGEST_SESSION_SECONDS
              + " seconds");
    }
    add(
        AccessKind.ROLE,
        role.getAccount(),
        AccessNames.of(ResourceKind.ROLE, account(role.getAccount()), name),
        new Attributes()
            .with(AccessNames.PATH, path(role.getPath()))
            .with(AccessNames.TRUST, role.getTrust())
            .with(AccessNames.POLICIES, names(role.getPoliciesList()))
            .withInline(name, role.getInlinePoliciesMap())
            .with(AccessNames.BOUNDARY, role.getBoundary())
            .with(AccessNames.LONGEST, number(role.getLongestSeconds()))
            .with(AccessNames.CALLS, number(role.getCallsPerSecond()))
            .with(AccessNames.BYTES, number(role.getBytesPerSecond()))
            .with(AccessNames.REVOKED, number(role.getRevokedBefore())));
  }

  private void provider(IdentityProvider provider) {
    ProviderChecks.check(provider);
    add(
        AccessKind.PROVIDER,
        "",
        global(ResourceKind.IDENTITY_PROVIDER, name("provider", provider.getName())),
        new Attributes()
            .with(AccessNames.ISSUER, provider.getIssuer())
            .with(AccessNames.AUDIENCES, String.join(",", provider.getAudiencesList()))
            .with(AccessNames.KEYS, provider.getKeys())
            .with(AccessNames.CA, provider.getCa())
            .with(
                AccessNames.KEYS_FROM_KUBERNETES, provider.getKeysFromKubernetes() ? "true" : ""));
  }

  private void key(AccessKey key) {
    String id = key.getId().isEmpty() ? SecretKeys.id() : key.getId();
    if (!KEY_ID.matcher(id).matches()) {
      throw wrong(
          "the access key '" + id + "' must consist of 4 to 128 letters, digits and underscores");
    }
    String account = account(key.getAccount());
    wanted.add(
        new DeclaredObject(
            AccessKind.KEY,
            key.getAccount(),
            global(ResourceKind.ACCESS_KEY, id),
            new Attributes()
                .with(AccessNames.ACCOUNT, account)
                .with(AccessNames.USER, key.getUser())
                .with(AccessNames.CALLS, number(key.getCallsPerSecond()))
                .with(AccessNames.BYTES, number(key.getBytesPerSecond()))
                .with(AccessNames.DISABLED, key.getDisabled() ? "true" : "")
                .all,
            key.getSecret()));
  }

  private void add(AccessKind kind, String account, ResourceKey key, Attributes said) {
    wanted.add(new DeclaredObject(kind, account, key, said.all, ""));
  }

  private String account(String given) {
    if (!given.isEmpty() && !ACCOUNT.matcher(given).matches()) {
      throw wrong("the account '" + given + "' must have 12 digits");
    }
    return given.isEmpty() ? ownAccount : given;
  }

  /** What marks the objects of the file with that name, which may be empty. */
  static String owner(String file) {
    return file.isEmpty() ? AccessNames.FILE : AccessNames.FILE + ":" + name("file", file);
  }

  private static String name(String kind, String name) {
    if (!NAME.matcher(name).matches()) {
      throw wrong(
          "the name of the "
              + kind
              + " '"
              + name
              + "' must consist of 1 to 128 letters, digits and the characters _+=.@-");
    }
    return name;
  }

  private static String names(List<String> names) {
    names.stream()
        .filter(name -> !AwsManagedPolicies.isArn(name))
        .forEach(name -> name("policy or group", name));
    return AccessNames.text(names);
  }

  private static String path(String path) {
    if (!path.isEmpty() && !PATH.matcher(path).matches()) {
      throw wrong("the path '" + path + "' must begin and end with a slash");
    }
    return path.equals("/") ? "" : path;
  }

  private static String number(long number) {
    if (number < 0) {
      throw wrong("a limit or a duration is too large");
    }
    return number == 0 ? "" : Long.toString(number);
  }

  private static void compile(String what, String document, Owner owner) {
    try {
      var _ = PolicyReader.read("", document, owner);
    } catch (IllegalArgumentException unusable) {
      throw wrong(what + " cannot be used: " + unusable.getMessage());
    }
  }

  static TernException wrong(String what) {
    return new TernException(ErrorCode.VALIDATION_ERROR, what);
  }

  /** What is empty is not said. */
  private static final class Attributes {
    private final SortedMap<String, String> all = new TreeMap<>();

    Attributes withInline(String identity, Map<String, String> policies) {
      policies.forEach((name, document) -> {
        PolicyMistakes.refusal(document, "", Owner.IDENTITY)
            .ifPresent(reason -> {
              throw wrong(
                  "the inline policy " + name + " of " + identity + " is refused: " + reason);
            });
        all.put(AccessNames.INLINE + name("inline policy", name), document);
      });
      return this;
    }

    Attributes with(String name, String value) {
      if (!value.isEmpty()) {
        all.put(name, value);
      }
      return this;
    }
  }
}

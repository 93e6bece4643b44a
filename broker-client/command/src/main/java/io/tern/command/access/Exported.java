package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Documents;
import io.tern.definitions.YamlDocument;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.Account;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.Group;
import io.tern.proto.access.IdentityProvider;
import io.tern.proto.access.Policy;
import io.tern.proto.access.Role;
import io.tern.proto.access.User;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a cluster declares of access, in the words of {@link AccessFile}. */
final class Exported {
  private Exported() {}

  static Answer of(Declaration declared) {
    Map<String, @Nullable Object> access = members(declared, "");
    put(
        access,
        "providers",
        named(declared.getProvidersList().stream(), IdentityProvider::getName, Exported::provider));
    put(
        access,
        "accounts",
        named(
            declared.getAccountsList().stream(),
            Account::getId,
            account -> {
              Map<String, @Nullable Object> said = members(declared, account.getId());
              put(said, "name", account.getName());
              put(said, "callsPerSecond", number(account.getCallsPerSecond()));
              put(said, "bytesPerSecond", number(account.getBytesPerSecond()));
              put(said, "maxBytes", number(account.getMaxBytes()));
              put(said, "maxStreamBytes", number(account.getMaxStreamBytes()));
              put(said, "maxResources", number(account.getMaxResources()));
              return said;
            }));
    Map<String, @Nullable Object> file = new LinkedHashMap<>();
    file.put("format", "tern");
    file.put("access", access);
    return new Answer(List.of(), Documents.value(file));
  }

  private static Map<String, @Nullable Object> members(Declaration declared, String account) {
    Map<String, @Nullable Object> said = new LinkedHashMap<>();
    put(
        said,
        "policies",
        named(
            declared.getPoliciesList().stream().filter(each -> each.getAccount().equals(account)),
            Policy::getName,
            each -> Objects.requireNonNull(YamlDocument.read(each.getDocument()))));
    put(
        said,
        "groups",
        named(
            declared.getGroupsList().stream().filter(each -> each.getAccount().equals(account)),
            Group::getName,
            Exported::group));
    put(
        said,
        "users",
        named(
            declared.getUsersList().stream().filter(each -> each.getAccount().equals(account)),
            User::getName,
            each -> user(each, declared)));
    put(
        said,
        "roles",
        named(
            declared.getRolesList().stream().filter(each -> each.getAccount().equals(account)),
            Role::getName,
            Exported::role));
    return said;
  }

  private static <T> Map<String, Object> named(
      Stream<T> all, Function<T, String> name, Function<T, Object> said) {
    Map<String, Object> named = new LinkedHashMap<>();
    all.forEach(each -> named.put(name.apply(each), said.apply(each)));
    return named;
  }

  private static Map<String, @Nullable Object> group(Group group) {
    Map<String, @Nullable Object> said = new LinkedHashMap<>();
    said.put("policies", group.getPoliciesList());
    putInline(said, group.getInlinePoliciesMap());
    return said;
  }

  private static void putInline(Map<String, @Nullable Object> said, Map<String, String> policies) {
    Map<String, @Nullable Object> documents = new TreeMap<>();
    policies.forEach((name, document) -> documents.put(name, YamlDocument.read(document)));
    put(said, AccessFile.INLINE, documents);
  }

  private static Map<String, @Nullable Object> user(User user, Declaration declared) {
    Map<String, @Nullable Object> said = new LinkedHashMap<>();

    put(said, "path", user.getPath());
    put(said, "groups", user.getGroupsList());
    put(said, "policies", user.getPoliciesList());
    putInline(said, user.getInlinePoliciesMap());
    put(said, "boundary", user.getBoundary());
    put(said, "tags", user.getTagsMap());
    put(said, "service", user.getService());
    put(said, "callsPerSecond", number(user.getCallsPerSecond()));
    put(said, "bytesPerSecond", number(user.getBytesPerSecond()));
    put(
        said,
        "keys",
        declared.getKeysList().stream()
            .filter(key ->
                key.getUser().equals(user.getName()) && key.getAccount().equals(user.getAccount()))
            .map(Exported::key)
            .toList());
    return said;
  }

  private static Map<String, @Nullable Object> key(AccessKey key) {
    Map<String, @Nullable Object> said = new LinkedHashMap<>();
    put(said, "id", key.getId());
    put(said, "disabled", key.getDisabled() ? "true" : "");
    put(said, "callsPerSecond", number(key.getCallsPerSecond()));
    put(said, "bytesPerSecond", number(key.getBytesPerSecond()));
    return said;
  }

  private static Map<String, @Nullable Object> role(Role role) {
    Map<String, @Nullable Object> said = new LinkedHashMap<>();

    put(said, "path", role.getPath());
    said.put("trust", YamlDocument.read(role.getTrust()));
    put(said, "policies", role.getPoliciesList());
    putInline(said, role.getInlinePoliciesMap());
    put(said, "boundary", role.getBoundary());
    put(said, "longestSeconds", number(role.getLongestSeconds()));
    put(said, "callsPerSecond", number(role.getCallsPerSecond()));
    put(said, "bytesPerSecond", number(role.getBytesPerSecond()));
    put(said, "revokedBefore", number(role.getRevokedBefore()));
    return said;
  }

  private static Map<String, @Nullable Object> provider(IdentityProvider provider) {
    Map<String, @Nullable Object> said = new LinkedHashMap<>();
    put(said, "issuer", provider.getIssuer());
    put(said, "audience", provider.getAudiencesList());
    put(said, "ca", provider.getCa());
    put(said, "keysFromKubernetes", provider.getKeysFromKubernetes() ? "true" : "");
    if (!provider.getKeys().isEmpty()) {
      said.put("keys", YamlDocument.read(provider.getKeys()));
    }
    return said;
  }

  private static String number(long number) {
    return number == 0 ? "" : Long.toString(number);
  }

  private static void put(Map<String, @Nullable Object> said, String name, Object value) {
    boolean isEmpty =
        value.equals("")
            || (value instanceof List<?> list && list.isEmpty())
            || (value instanceof Map<?, ?> map && map.isEmpty());
    if (!isEmpty) {
      said.put(name, value);
    }
  }
}

package io.tern.command.access;

import io.tern.definitions.TernFile;
import io.tern.definitions.YamlDocument;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.Account;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.Group;
import io.tern.proto.access.IdentityProvider;
import io.tern.proto.access.Policy;
import io.tern.proto.access.Role;
import io.tern.proto.access.User;
import io.tern.support.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a file declares of access: the same words as the API, by name. Secrets are in files or
 * the environment, never in the file itself.
 */
final class AccessFile {
  private static final Set<String> SECTIONS =
      Set.of("accounts", "policies", "groups", "users", "roles", "providers");

  static final String INLINE = "inlinePolicies";

  private final Path folder;
  private final Map<String, String> environment;
  private final Declaration.Builder declared = Declaration.newBuilder();
  private final Map<String, String> issuers = new LinkedHashMap<>();

  private AccessFile(Path folder, Map<String, String> environment) {
    this.folder = folder;
    this.environment = environment;
  }

  /**
   * What the text declares.
   *
   * @param folder that files with secrets are named from
   * @throws IllegalArgumentException naming what makes no sense
   */
  static Declaration read(String text, Path folder, Map<String, String> environment)
      throws IOException {
    if (!(YamlDocument.read(text) instanceof Map<?, ?> all)
        || !"tern".equalsIgnoreCase(String.valueOf(all.get("format")).strip())
        || all.get("access") == null) {
      throw new IllegalArgumentException(
          "the file must contain 'format: tern' and a non-empty 'access' section");
    }
    all.keySet().forEach(name -> checkTopKey(String.valueOf(name)));
    AccessFile file = new AccessFile(folder, environment);
    Fields access = Fields.of(all.get("access"), "access", SECTIONS);
    access.each("providers", file::provider);
    file.members("", access);
    access.each("accounts", file::account);
    return file.declared.build();
  }

  /** What is indented too little must not count as removed. */
  private static void checkTopKey(String name) {
    // All but access are for tern import, which reads the same file.
    if (TernFile.KEYS.contains(name) || name.startsWith("x-")) {
      return;
    }
    throw new IllegalArgumentException(
        "the file has the unknown key \""
            + name
            + "\"; "
            + (SECTIONS.contains(name)
                ? "it belongs under access"
                : "custom keys must start with x-"));
  }

  private void account(String id, @Nullable Object given) throws IOException {
    Fields said =
        Fields.of(
            given,
            "account " + id,
            Set.of(
                "name",
                "callsPerSecond",
                "bytesPerSecond",
                "maxBytes",
                "maxStreamBytes",
                "maxResources",
                "policies",
                "groups",
                "users",
                "roles"));
    declared.addAccounts(
        Account.newBuilder()
            .setId(id)
            .setName(said.text("name"))
            .setCallsPerSecond(said.count("callsPerSecond"))
            .setBytesPerSecond(said.number("bytesPerSecond"))
            .setMaxBytes(said.number("maxBytes"))
            .setMaxStreamBytes(said.number("maxStreamBytes"))
            .setMaxResources(said.count("maxResources")));
    members(id, said);
  }

  /** What belongs to one account; the cluster's own has no number here. */
  private void members(String account, Fields said) throws IOException {
    said.each(
        "policies",
        (name, given) ->
            declared.addPolicies(
                Policy.newBuilder()
                    .setAccount(account)
                    .setName(name)
                    .setDocument(YamlDocument.json(given))));
    said.each("groups", (name, given) -> group(account, name, given));
    said.each("users", (name, given) -> user(account, name, given));
    said.each("roles", (name, given) -> role(account, name, given));
  }

  private void group(String account, String name, @Nullable Object given) {
    Fields said = Fields.of(given, "group " + name, Set.of("policies", INLINE, "account"));
    declared.addGroups(
        Group.newBuilder()
            .setName(name)
            .setAccount(said.account(account))
            .putAllInlinePolicies(said.documents(INLINE))
            .addAllPolicies(said.texts("policies")));
  }

  private void provider(String name, @Nullable Object given) {
    Fields said =
        Fields.of(
            given,
            "provider " + name,
            Set.of("issuer", "audience", "keys", "ca", "keysFromKubernetes"));
    issuers.put(name, said.text("issuer"));
    declared.addProviders(
        IdentityProvider.newBuilder()
            .setName(name)
            .setIssuer(said.text("issuer"))
            .addAllAudiences(said.texts("audience"))
            .setCa(said.text("ca"))
            .setKeysFromKubernetes(said.truth("keysFromKubernetes"))
            .setKeys(said.has("keys") ? YamlDocument.json(said.value("keys")) : ""));
  }

  private void user(String account, String name, @Nullable Object given) throws IOException {
    Fields said =
        Fields.of(
            given,
            "user " + name,
            Set.of(
                "account",
                "path",
                "groups",
                "policies",
                INLINE,
                "boundary",
                "tags",
                "service",
                "callsPerSecond",
                "bytesPerSecond",
                "keys"));
    User.Builder user =
        User.newBuilder()
            .setName(name)
            .setAccount(said.account(account))
            .setPath(said.text("path"))
            .addAllGroups(said.texts("groups"))
            .addAllPolicies(said.texts("policies"))
            .setBoundary(said.text("boundary"))
            .putAllInlinePolicies(said.documents(INLINE))
            .setService(said.text("service"))
            .setCallsPerSecond(said.count("callsPerSecond"))
            .setBytesPerSecond(said.number("bytesPerSecond"));
    Fields tags = new Fields(said.map("tags"), "the tags of user " + name);
    tags.all().keySet().forEach(key -> user.putTags(key, tags.verbatim(key)));
    declared.addUsers(user);
    if (said.value("keys") instanceof List<?> keys) {
      for (Object key : keys) {
        key(name, said.account(account), key);
      }
    } else if (said.has("keys")) {
      throw new IllegalArgumentException("keys of user " + name + " must be a list");
    }
  }

  private void key(String user, String account, @Nullable Object given) throws IOException {
    String where = "a key of user " + user;
    Fields said =
        Fields.of(
            given,
            where,
            Set.of(
                "id",
                "idEnvironment",
                "secretFile",
                "secretEnvironment",
                "disabled",
                "callsPerSecond",
                "bytesPerSecond"));
    String id =
        said.has("id")
            ? said.text("id")
            : environment.getOrDefault(said.text("idEnvironment"), "").strip();
    if (id.isEmpty()) {
      throw new IllegalArgumentException(where + " has no id");
    }
    declared.addKeys(
        AccessKey.newBuilder()
            .setId(id)
            .setAccount(account)
            .setUser(user)
            .setSecret(secret(said))
            .setDisabled(said.truth("disabled"))
            .setCallsPerSecond(said.count("callsPerSecond"))
            .setBytesPerSecond(said.number("bytesPerSecond")));
  }

  private String secret(Fields said) throws IOException {
    String variable = said.text("secretEnvironment");
    if (!variable.isEmpty()) {
      String secret = environment.getOrDefault(variable, "").strip();
      if (secret.isEmpty()) {
        throw new IllegalArgumentException(
            "this environment variable is not set or is empty: " + variable);
      }
      return secret;
    }
    String name = said.text("secretFile");
    return name.isEmpty() ? "" : SecretFile.read(folder.resolve(name));
  }

  private void role(String account, String name, @Nullable Object given) {
    Fields said =
        Fields.of(
            given,
            "role " + name,
            Set.of(
                "account",
                "path",
                "trust",
                "policies",
                INLINE,
                "boundary",
                "longestSeconds",
                "callsPerSecond",
                "bytesPerSecond",
                "revokedBefore"));
    declared.addRoles(
        Role.newBuilder()
            .setName(name)
            .setAccount(said.account(account))
            .setPath(said.text("path"))
            .setTrust(trust(name, said.value("trust")))
            .setCallsPerSecond(said.count("callsPerSecond"))
            .setBytesPerSecond(said.number("bytesPerSecond"))
            .addAllPolicies(said.texts("policies"))
            .setBoundary(said.text("boundary"))
            .putAllInlinePolicies(said.documents(INLINE))
            .setLongestSeconds(said.count("longestSeconds"))
            .setRevokedBefore(said.number("revokedBefore")));
  }

  /** A policy of AWS, or the short form for a service account of Kubernetes. */
  private String trust(String role, @Nullable Object given) {
    if (!(given instanceof Map<?, ?> map) || !map.containsKey("serviceAccount")) {
      return YamlDocument.json(given);
    }
    Fields said = Fields.of(given, "trust of role " + role, Set.of("serviceAccount", "provider"));
    String provider =
        said.text("provider").isEmpty() && issuers.size() == 1
            ? issuers.keySet().iterator().next()
            : said.text("provider");
    String issuer = issuers.get(provider);
    List<String> account = List.of(said.text("serviceAccount").split("/", -1));
    if (issuer == null || account.size() != 2) {
      throw new IllegalArgumentException(
          "trust of role "
              + role
              + " needs a serviceAccount in the form namespace/name, and a provider that is"
              + " defined in this file");
    }
    Map<String, Object> statement = new LinkedHashMap<>();
    statement.put("Effect", "Allow");
    statement.put("Principal", Map.of("Federated", provider));
    statement.put("Action", "sts:AssumeRoleWithWebIdentity");
    statement.put(
        "Condition",
        Map.of(
            "StringEquals",
            Map.of(
                issuer.replaceFirst("^https?://", "") + ":sub",
                "system:serviceaccount:" + String.join(":", account))));
    return YamlDocument.json(Map.of("Statement", List.of(statement)));
  }

  /**
   * Names and values of one thing; a typing mistake must not pass for something that is not said.
   */
  private record Fields(Map<String, @Nullable Object> all, String where) {
    static Fields of(@Nullable Object given, String where, Set<String> known) {
      Map<String, @Nullable Object> all = named(given, where);
      for (String name : all.keySet()) {
        if (!known.contains(name)) {
          throw new IllegalArgumentException(where + " has the unknown key \"" + name + "\"");
        }
      }
      return new Fields(all, where);
    }

    private static Map<String, @Nullable Object> named(@Nullable Object given, String where) {
      Map<String, @Nullable Object> named = new LinkedHashMap<>();
      if (given instanceof Map<?, ?> map) {
        map.forEach((name, value) -> named.put(String.valueOf(name), value));
      } else if (given != null) {
        throw new IllegalArgumentException(where + " must be a map of keys and values");
      }
      return named;
    }

    interface Each {
      void read(String name, @Nullable Object given) throws IOException;
    }

    void each(String name, Each reader) throws IOException {
      for (Map.Entry<String, @Nullable Object> one : map(name).entrySet()) {
        reader.read(one.getKey(), one.getValue());
      }
    }

    String account(String around) {
      return has("account") ? text("account") : around;
    }

    boolean truth(String name) {
      String text = text(name);
      if (!Set.of("", "true", "false").contains(text)) {
        throw new IllegalArgumentException(
            name + " of " + where + " is neither true nor false: " + text);
      }
      return text.equals("true");
    }

    int count(String name) {
      long number = number(name);
      if (number > Integer.MAX_VALUE) {
        throw new IllegalArgumentException(name + " of " + where + " is too large: " + number);
      }
      return (int) number;
    }

    boolean has(String name) {
      return all.get(name) != null;
    }

    @Nullable Object value(String name) {
      return all.get(name);
    }

    Map<String, @Nullable Object> map(String name) {
      return named(all.get(name), name + " of " + where);
    }

    Map<String, String> documents(String name) {
      Map<String, String> documents = new LinkedHashMap<>();
      map(name).forEach((key, given) -> documents.put(key, YamlDocument.json(given)));
      return documents;
    }

    String text(String name) {
      return verbatim(name).strip();
    }

    String verbatim(String name) {
      Object value = all.get(name);
      if (value instanceof Map<?, ?> || value instanceof List<?>) {
        throw new IllegalArgumentException(name + " of " + where + " must be a string");
      }
      return value == null ? "" : String.valueOf(value);
    }

    /** One, or a list of them. */
    List<String> texts(String name) {
      if (!(all.get(name) instanceof List<?> list)) {
        String one = text(name);
        return one.isEmpty() ? List.of() : List.of(one);
      }
      List<String> texts = new ArrayList<>();
      for (Object each : list) {
        if (!(each instanceof String text)) {
          throw new IllegalArgumentException(
              name + " of " + where + " has an entry that is not a string");
        }
        texts.add(text);
      }
      return texts;
    }

    long number(String name) {
      String text = text(name);
      if (!text.matches("\\d{0,15}")) {
        throw new IllegalArgumentException(name + " of " + where + " is not a number: " + text);
      }
      return text.isEmpty() ? 0 : Long.parseLong(text);
    }
  }
}

package io.tern.protocols.policy;

import static io.tern.protocols.JsonValue.each;

import io.tern.protocols.JsonValue;
import io.tern.protocols.JsonValue.Items;
import io.tern.protocols.JsonValue.Literal;
import io.tern.protocols.JsonValue.Members;
import io.tern.protocols.JsonValue.Text;
import io.tern.state.Arn;
import io.tern.state.limits.AccessLimits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads policies as people write them for AWS. Nothing that is accepted is ignored: an element or
 * an operator that we do not know is a mistake, and is named.
 */
public final class PolicyReader {
  private static final Set<String> DOCUMENT = Set.of("Version", "Id", "Statement");
  private static final Set<String> STATEMENT =
      Set.of(
          "Sid",
          "Effect",
          "Principal",
          "NotPrincipal",
          "Action",
          "NotAction",
          "Resource",
          "NotResource",
          "Condition");
  private static final String VERSION_WITH_VARIABLES = "2012-10-17";
  private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");

  /** What a policy belongs to. */
  public enum Owner {
    /** A user, a group or a role: it says what he may do. */
    IDENTITY,
    /** A queue, a topic or a role that others take: it says who may do something with it. */
    RESOURCE,

    /**
     * A role, when its trust policy is saved: as a resource, but each statement needs a Principal.
     */
    TRUST
  }

  private final Owner owner;
  private boolean hasVariables;

  private PolicyReader(Owner owner) {
    this.owner = owner;
  }

  /**
   * Reads a document.
   *
   * @param name what the policy is called where it has a name
   * @throws IllegalArgumentException saying in words what is wrong
   */
  public static PolicyDocument read(String name, String json, Owner owner) {
    if (json.length() > AccessLimits.POLICY_CHARACTERS) {
      throw wrong("it is longer than " + AccessLimits.POLICY_CHARACTERS + " characters");
    }
    Members document =
        JsonValue.parseUnique(json)
            .orElseThrow(() -> wrong("it is not a JSON object, or it has a duplicate key"));
    return new PolicyReader(owner).document(name, document.members());
  }

  /** Reads the policy of a queue, topic or role; one that cannot be read says why. */
  public static PolicyDocument readStored(String json) {
    return readStored(json, Owner.RESOURCE);
  }

  /** The same for a policy of any kind. */
  public static PolicyDocument readStored(String json, Owner owner) {
    try {
      return read("", json, owner);
    } catch (IllegalArgumentException unreadable) {
      return new PolicyDocument("", List.of(), String.valueOf(unreadable.getMessage()));
    }
  }

  private PolicyDocument document(String name, Map<String, JsonValue> members) {
    known(members, DOCUMENT);
    String version = members.containsKey("Version") ? text(members.get("Version"), "Version") : "";
    if (!Set.of("", "2008-10-17", VERSION_WITH_VARIABLES).contains(version)) {
      throw wrong("its Version is neither 2012-10-17 nor 2008-10-17: " + version);
    }
    hasVariables = version.equals(VERSION_WITH_VARIABLES);
    List<Statement> statements = new ArrayList<>();
    Set<String> labels = new HashSet<>();
    for (JsonValue each : each(members.get("Statement"))) {
      if (!(each instanceof Members parts)) {
        throw wrong("a Statement is not an object");
      }
      Statement statement = statement(parts.members());
      if (!statement.label().isEmpty() && !labels.add(statement.label())) {
        throw wrong("two statements have the Sid " + statement.label());
      }
      statements.add(statement);
    }
    // RemovePermission may take the last statement of a topic.
    boolean mayBeEmpty = owner != Owner.IDENTITY && members.get("Statement") instanceof Items;
    if (statements.isEmpty() && !mayBeEmpty) {
      throw wrong("it has no Statement");
    }
    return new PolicyDocument(name, List.copyOf(statements), "");
  }

  private Statement statement(Map<String, JsonValue> parts) {
    known(parts, STATEMENT);
    String effect = text(parts.get("Effect"), "Effect");
    if (!effect.equals("Allow") && !effect.equals("Deny")) {
      throw wrong("an Effect is neither Allow nor Deny: " + effect);
    }
    boolean allows = effect.equals("Allow");
    boolean allButActions = oneOf(parts, "Action", "NotAction");
    boolean allButResources = false;
    if (owner == Owner.IDENTITY
        || parts.containsKey("Resource")
        || parts.containsKey("NotResource")) {
      allButResources = oneOf(parts, "Resource", "NotResource");
    }
    List<String> actions = texts(parts.get(allButActions ? "NotAction" : "Action"), "Action");
    return new Statement(
        parts.containsKey("Sid") ? text(parts.get("Sid"), "Sid") : "",
        allows,
        principals(parts, allows),
        parts.containsKey("NotPrincipal"),
        actions,
        actions.stream().map(action -> TextPattern.of(action.toLowerCase(Locale.ROOT))).toList(),
        allButActions,
        parts.containsKey("Resource") || parts.containsKey("NotResource")
            ? texts(parts.get(allButResources ? "NotResource" : "Resource"), "Resource").stream()
                .map(this::resource)
                .toList()
            : List.of(),
        allButResources,
        conditions(parts.get("Condition")));
  }

  private ArnPattern resource(String text) {
    if (!text.equals("*") && !Arn.begins(text)) {
      throw wrong("a Resource is neither an ARN nor an asterisk: " + text);
    }
    int variable = hasVariables ? text.indexOf("${") : -1;
    if (variable >= 0 && Arn.split(text.substring(0, variable)).isEmpty()) {
      throw wrong("a Resource may have a variable only in the last part of its ARN: " + text);
    }
    return ArnPattern.ofResource(PolicyText.of(text, hasVariables), owner == Owner.IDENTITY);
  }

  private @Nullable Principals principals(Map<String, JsonValue> parts, boolean allows) {
    if (owner == Owner.IDENTITY) {
      if (parts.containsKey("Principal") || parts.containsKey("NotPrincipal")) {
        throw wrong("a policy of a user or role must not have a Principal");
      }
      return null;
    }
    if (owner == Owner.RESOURCE
        && !parts.containsKey("Principal")
        && !parts.containsKey("NotPrincipal")) {
      return Principals.NOBODY;
    }
    boolean isNot = oneOf(parts, "Principal", "NotPrincipal");
    if (isNot && allows) {
      throw wrong("NotPrincipal can only be used with Deny");
    }
    JsonValue value = parts.get(isNot ? "NotPrincipal" : "Principal");
    if (value instanceof Text all && all.text().equals("*")) {
      return new Principals(true, Set.of(), Set.of(), Set.of());
    }
    if (!(value instanceof Members kinds)) {
      throw wrong("a Principal is neither an asterisk nor an object");
    }
    Set<String> accounts = new HashSet<>();
    Set<String> named = new HashSet<>();
    Set<String> services = new HashSet<>();
    kinds
        .members()
        .forEach((kind, names) -> {
          switch (kind) {
            case "AWS" -> texts(names, kind).forEach(name -> add(name, accounts, named));
            case "Service" -> services.addAll(texts(names, kind));
            // Nobody comes with a canonical id, and who comes with a token has a role by then.
            case "Federated", "CanonicalUser" -> texts(names, kind).forEach(named::add);
            default -> throw wrong("it has an unknown type of Principal: " + kind);
          }
        });
    if (services.contains("*")) {
      throw wrong("a Service principal cannot be an asterisk");
    }
    return new Principals(
        named.remove("*"), Set.copyOf(accounts), Set.copyOf(named), Set.copyOf(services));
  }

  /** A bare number is an account, and so is its owner. */
  private static void add(String name, Set<String> accounts, Set<String> named) {
    String number =
        Arn.identity(name)
            .filter(arn -> arn.resource().equals("root"))
            .map(Arn::account)
            .orElse(name);
    if (ACCOUNT.matcher(number).matches()) {
      accounts.add(number);
    } else if (name.length() > 1 && name.contains("*")) {
      throw wrong("a Principal cannot contain a partial wildcard: " + name);
    } else {
      named.add(name);
    }
  }

  private List<Condition> conditions(@Nullable JsonValue value) {
    List<Condition> conditions = new ArrayList<>();
    if (value == null) {
      return conditions;
    }
    if (!(value instanceof Members operators)) {
      throw wrong("a Condition is not an object");
    }
    operators
        .members()
        .forEach((operator, compared) -> {
          if (!(compared instanceof Members keys)) {
            throw wrong("the value of " + operator + " is not an object");
          }
          keys.members()
              .forEach((key, values) ->
                  conditions.add(
                      Condition.of(
                              operator,
                              key,
                              texts(values, key).stream()
                                  .map(text -> PolicyText.of(text, hasVariables))
                                  .toList())
                          .orElseThrow(() -> wrong("it has an unknown operator: " + operator))));
        });
    return List.copyOf(conditions);
  }

  /** Which of the two a statement has, the second meaning all but these. */
  private static boolean oneOf(Map<String, JsonValue> parts, String these, String others) {
    if (parts.containsKey(these) == parts.containsKey(others)) {
      throw wrong("a statement must have exactly one of " + these + " and " + others);
    }
    return parts.containsKey(others);
  }

  private static void known(Map<String, JsonValue> members, Set<String> names) {
    for (String name : members.keySet()) {
      if (!names.contains(name)) {
        throw wrong("it has an unknown element: " + name);
      }
    }
  }

  private static List<String> texts(@Nullable JsonValue value, String name) {
    List<String> texts = each(value).stream().map(each -> text(each, name)).toList();
    if (texts.isEmpty()) {
      throw wrong(name + " is an empty list");
    }
    return texts;
  }

  /** Numbers and truths may stand without quotes. */
  private static String text(@Nullable JsonValue value, String name) {
    return switch (value) {
      case Text text -> text.text();
      case Literal literal when !literal.text().equals("null") -> literal.text();
      case null, default -> throw wrong(name + " is not a string");
    };
  }

  private static IllegalArgumentException wrong(String what) {
    return new IllegalArgumentException("The policy cannot be used: " + what + ".");
  }
}

package io.tern.protocols.policy;

import io.tern.protocols.JsonValue;
import io.tern.protocols.JsonValue.Items;
import io.tern.protocols.JsonValue.Members;
import io.tern.protocols.JsonValue.Text;
import io.tern.state.Arn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The policy of a queue or topic as it is stored, which AddPermission and RemovePermission edit.
 * What they do not touch stays as its author wrote it. Limits and the words of errors are each
 * service's own.
 */
public record ResourcePolicy(Map<String, JsonValue> members) {
  private static final String STATEMENT = "Statement";
  private static final String LABEL = "Sid";

  /** Reads what is stored; an empty text has no members. */
  public static ResourcePolicy of(String stored) {
    return new ResourcePolicy(JsonValue.parseStored(stored).members());
  }

  /** One without statements. */
  public static ResourcePolicy named(String id) {
    return new ResourcePolicy(Map.of())
        .with("Version", new Text("2008-10-17"))
        .with("Id", new Text(id));
  }

  public List<JsonValue> statements() {
    return JsonValue.each(members.get(STATEMENT));
  }

  /** Whether a statement has that label. */
  public boolean has(JsonValue label) {
    return statements().stream().anyMatch(statement -> isLabelled(statement, label));
  }

  /**
   * With one more statement, which allows accounts to do something.
   *
   * @param actions without the name of the service
   */
  public ResourcePolicy withPermission(
      String resourceArn, String label, List<String> accounts, List<String> actions) {
    Arn resource = Arn.split(resourceArn).orElseThrow();
    String service = resource.service().toUpperCase(Locale.ROOT);
    Map<String, JsonValue> statement = new LinkedHashMap<>();
    statement.put(LABEL, new Text(label));
    statement.put("Effect", new Text("Allow"));
    statement.put(
        "Principal",
        new Members(
            Map.of(
                "AWS",
                oneOrMany(accounts, account -> Arn.ofAccount(resource.partition(), account)))));
    statement.put("Action", oneOrMany(actions, action -> service + ":" + action));
    statement.put("Resource", new Text(resourceArn));
    List<JsonValue> all = new ArrayList<>(statements());
    all.add(new Members(statement));
    return with(STATEMENT, new Items(all));
  }

  /** Without the statements of that label, if there are any. */
  public ResourcePolicy without(JsonValue label) {
    return with(
        STATEMENT,
        new Items(statements().stream().filter(each -> !isLabelled(each, label)).toList()));
  }

  /** As it is stored. */
  public String text() {
    return new Members(members).toJson();
  }

  private ResourcePolicy with(String name, JsonValue value) {
    Map<String, JsonValue> changed = new LinkedHashMap<>(members);
    changed.put(name, value);
    return new ResourcePolicy(changed);
  }

  private static boolean isLabelled(JsonValue statement, JsonValue label) {
    return statement instanceof Members parts && label.equals(parts.members().get(LABEL));
  }

  private static JsonValue oneOrMany(List<String> names, UnaryOperator<String> spelling) {
    List<JsonValue> values = names.stream().map(spelling).<JsonValue>map(Text::new).toList();
    return values.size() == 1 ? values.getFirst() : new Items(values);
  }
}

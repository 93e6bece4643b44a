package io.tern.definitions;

import io.tern.definitions.Element.UnknownValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Joins a bus's own policy and the EventBusPolicy resources that name it. For {@link
 * TemplateConnectors}.
 */
final class TemplateBusPolicies {
  static final String TYPE = "aws::events::eventbuspolicy";

  private record Addition(Element resource, String bus, Element statement) {}

  private final Account account;
  private final TemplatePolicies policies;
  private final List<Addition> additions = new ArrayList<>();

  TemplateBusPolicies(Account account, TemplatePolicies policies) {
    this.account = account;
    this.policies = policies;
  }

  /** Reads an EventBusPolicy. This must precede the reading of its bus. */
  void add(Element resource, String bus, Element properties) {
    if (Account.of(bus).isPresent()) {
      throw new UnknownValue(resource.place(), bus + " is not a bus of this account and region");
    }
    Element given =
        properties.has("Statement")
            ? YamlDocument.embedded(properties.get("Statement"))
            : permission(bus, properties);
    Map<String, Element> statement = new LinkedHashMap<>(given.fields());
    statement.put(
        "Sid",
        Element.of(
            "Sid", resource.place(), properties.require("StatementId", resource.name()).text()));
    additions.add(new Addition(resource, bus, given.with(new Element.Fields(statement))));
  }

  /** The older form, which has the parameters of PutPermission. */
  private Element permission(String bus, Element properties) {
    String principal = properties.require("Principal", "it").text();
    Map<String, Object> statement = new LinkedHashMap<>();
    statement.put("Effect", "Allow");
    statement.put(
        "Principal",
        principal.equals("*") ? principal : Map.of("AWS", "arn:aws:iam::" + principal + ":root"));
    statement.put("Action", properties.require("Action", "it").text());
    statement.put("Resource", account.arn("events", "event-bus/" + bus));
    Element condition = properties.get("Condition");
    if (condition.isPresent()) {
      statement.put(
          "Condition",
          Map.of(
              condition.get("Type").text(),
              Map.of(condition.get("Key").text(), condition.get("Value").text())));
    }
    return Element.of("Statement", properties.place(), statement);
  }

  /** The properties of a bus, with all its statements in Policy. */
  Element join(String id, String bus, Element properties) {
    Element own = properties.get("Policy");
    List<Element> added =
        additions.stream().filter(each -> each.bus().equals(bus)).map(Addition::statement).toList();
    Element policy = added.isEmpty() ? own : extended(own, added);
    if (!policy.isPresent()) {
      return properties;
    }
    Map<String, Element> joined = new LinkedHashMap<>(properties.fields());
    joined.put(own.name(), own.withText(policies.document(id, policy).orElse("")));
    return properties.with(new Element.Fields(joined));
  }

  /** The policy with further statements, which replace those of its own that have the same Sid. */
  static Element extended(Element own, List<Element> added) {
    Element policy =
        own.isPresent()
            ? YamlDocument.embedded(own)
            : Element.of(own.name(), own.place(), Map.of("Version", "2012-10-17"));
    Element given = policy.get("Statement");
    List<Element> statements =
        new ArrayList<>(given.content() instanceof Element.Fields ? List.of(given) : given.items());
    Set<Element.Content> ids =
        added.stream().map(each -> each.get("Sid").content()).collect(Collectors.toSet());
    statements.removeIf(each -> each.has("Sid") && ids.contains(each.get("Sid").content()));
    statements.addAll(added);
    Map<String, Element> fields = new LinkedHashMap<>(policy.fields());
    fields.put(given.name(), given.with(new Element.Items(statements)));
    return policy.with(new Element.Fields(fields));
  }

  /** The bus is in the plan, with its statements. */
  void planned(String bus) {
    additions.removeIf(each -> each.bus().equals(bus));
  }

  /** Plans the statements for buses outside the template, such as the default bus. */
  void planRemaining() {
    while (!additions.isEmpty()) {
      Element resource = additions.getFirst().resource();
      String bus = additions.getFirst().bus();
      Element properties = join(resource.name(), bus, Element.of(bus, resource.place(), Map.of()));
      policies
          .draft()
          .setup(
              resource,
              new BusStatements(EventEntries.bus(bus, properties), /* mustExist= */ true));
      planned(bus);
    }
  }
}

package io.tern.definitions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads one or more templates into one plan. Each phase covers all of them, so their order does not
 * matter. For {@link ConfigurationFile}.
 */
record Stacks(List<Element> templates, ReadOptions options, List<String> notes)
    implements ConfigurationFile.Source {
  private record Stack(
      List<Element> resources,
      TemplateReferences references,
      TemplateConnectors connectors,
      TemplateFile file) {}

  @Override
  public Plan plan(Supplier<Account> cluster) {
    Account account = cluster.get();
    PlanDraft draft = new PlanDraft();
    TemplateExports exports = new TemplateExports(options.parameters());
    List<TemplateReferences> references = new ArrayList<>();
    for (Element template : templates) {
      references.add(
          new TemplateReferences(template, optionsOf(references.size()), account, exports, false));
      if (templates.size() > 1) {
        exports.add(template, references.getLast(), draft);
      }
    }
    read(references, account, draft);
    exports.checkParameters(templates);
    references.forEach(TemplateReferences::requireParameters);
    Plan plan = draft.plan(TemplateFile.FORMAT).withNotes(notes);
    PlanChecks.check(plan);
    return plan;
  }

  private ReadOptions optionsOf(int template) {
    List<String> names = List.of(options.stackName().split(",", -1));
    if (templates.size() == 1 || names.size() == 1) {
      return options;
    }
    if (names.size() != templates.size()) {
      throw new IllegalArgumentException("give one stack name, or one for each template");
    }
    return new ReadOptions(options.environment(), names.get(template), options.parameters());
  }

  private void read(List<TemplateReferences> references, Account account, PlanDraft draft) {
    TemplateBusPolicies busPolicies = new TemplateBusPolicies(account, new TemplatePolicies(draft));
    Map<String, TemplateFile.Target> targets = new HashMap<>();
    List<Stack> stacks = new ArrayList<>();
    for (TemplateReferences names : references) {
      Element given = templates.get(stacks.size()).require("Resources", "the template");
      Map<String, Element> generated = SamEvents.expand(given, names.forConnectors(), draft);
      names.addAll(generated);
      stacks.add(
          new Stack(
              Stream.concat(given.fields().values().stream(), generated.values().stream()).toList(),
              names,
              new TemplateConnectors(names.forConnectors(), account, draft, busPolicies),
              new TemplateFile(names, account, draft, targets, generated.keySet())));
    }
    stacks.forEach(stack -> stack.connectors().readBusPolicies(stack.resources()));
    for (Stack stack : stacks) {
      stack.resources().forEach(each -> stack.connectors().read(each, stack.references()));
    }
    busPolicies.planRemaining();
    stacks.forEach(stack -> stack.resources().forEach(stack.file()::read));
    stacks.forEach(stack -> stack.file().attachAll());
    stacks.forEach(stack -> stack.file().planAll());
  }
}

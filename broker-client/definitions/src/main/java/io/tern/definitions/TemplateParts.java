package io.tern.definitions;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.tern.definitions.Element.UnknownValue;
import io.tern.definitions.setup.Setup;
import io.tern.definitions.setup.ShortArns;
import io.tern.proto.events.Target;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Skips the parts of one resource that Tern cannot use, where the rest works without them. A part
 * that decides what is sent, or when, is never dropped by itself.
 */
record TemplateParts(String id, Account account, PlanDraft draft) {
  private static final List<String> OPTIONAL =
      List.of(
          "Description",
          "AlarmDescription",
          "KmsKeyArn",
          "KmsKeyIdentifier",
          "LogConfig",
          "DeadLetterConfig",
          "RetryPolicy",
          "FlexibleTimeWindow",
          "EvaluationWindow",
          "EvaluateLowSampleCountPercentile",
          "BatchSize",
          "MaximumBatchingWindowInSeconds",
          "MetricsConfig",
          "ProvisionedPollerConfig");

  /** Without the optional properties whose values Tern cannot supply. */
  Element withoutUnknown(Element properties) {
    return properties.filtered(each ->
        Element.spelling(each.name(), OPTIONAL).isEmpty()
            || isUsable(
                each,
                each.name(),
                () -> {
                  var _ = each.plain();
                  if (each.has("WallClockWindow")) {
                    throw each.mistake("Tern does not support WallClockWindow");
                  }
                }));
  }

  /** The same, and without the properties that are not among these. */
  Element only(Element properties, List<String> members, String... others) {
    return withoutUnknown(properties)
        .filtered(each -> {
          boolean isKnown =
              Stream.concat(members.stream(), Stream.of(others))
                  .anyMatch(each.name()::equalsIgnoreCase);
          if (TemplateFile.isMacro(each)) {
            throw each.mistake("its properties come from " + each.name());
          }
          if (!isKnown) {
            draft.skipped(each, each.name() + " of " + id, "Tern does not apply this property");
          }
          return isKnown;
        });
  }

  Setup rule(String path, Element properties) {
    Set<String> skippedIds = new HashSet<>();
    Element rule =
        only(properties, EventEntries.RULE_MEMBERS, "Targets", "tags")
            .mapped(
                each -> each.name().equalsIgnoreCase("Targets") ? targets(each, skippedIds) : each);
    return EventEntries.rule(path, rule, skippedIds);
  }

  private Element targets(Element given, Set<String> skippedIds) {
    List<Element> kept = new ArrayList<>();
    for (Element each : given.items()) {
      String name =
          each.has("Id") && each.get("Id").content() instanceof Element.Text text
              ? text.text()
              : "";
      if (!isUsable(
          each, name.isEmpty() ? "a target" : "target " + name, () -> kept.add(target(each)))) {
        skippedIds.add(name);
      }
    }
    if (kept.isEmpty() && !skippedIds.isEmpty()) {
      throw new UnknownValue(given.place(), "all its targets are skipped");
    }
    return given.with(new Element.Items(kept));
  }

  private Element target(Element given) {
    String arn = given.require("Arn", "it").text();
    Account owner = Account.of(arn).orElse(account);
    String shortened =
        ShortArns.of(owner.region(), owner.id())
            .shortened(arn.replaceFirst("^arn:aws[a-z-]*", "arn:aws"));
    if (shortened.matches("(arn|role):.*|topic:.*\\.fifo")) {
      throw given.mistake("a rule in Tern cannot deliver to " + arn);
    }
    Element target = only(given, members(Target.getDescriptor()));
    var _ = ApiMembers.read(target, Target.newBuilder());
    return target;
  }

  Setup schedule(String path, Element properties) {
    return EventEntries.schedule(
        path,
        only(properties, EventEntries.SCHEDULE_MEMBERS)
            .mapped(each ->
                each.name().equalsIgnoreCase("Target")
                    ? only(each, members(io.tern.proto.scheduler.Target.getDescriptor()))
                    : each));
  }

  private static List<String> members(Descriptor shape) {
    return shape.getFields().stream().map(FieldDescriptor::getJsonName).toList();
  }

  /** The further properties make it a kind of alarm that Tern refuses. */
  Setup alarm(String name, Element properties) {
    return AlarmEntry.read(
        name,
        only(
                properties,
                AlarmEntry.MEMBERS,
                "tags",
                "ExtendedStatistic",
                "ThresholdMetricId",
                "EvaluationCriteria")
            .mapped(each -> each.name().matches("(?i).*Actions") ? actions(each) : each));
  }

  /** If all are skipped, an existing alarm keeps its own. */
  private Element actions(Element given) {
    Element absent = given.with(new Element.Absent());
    if (given.content() instanceof Element.Unknown(String reason)) {
      draft.skipped(given, given.name() + " of " + id, reason);
      return absent;
    }
    if (given.items().isEmpty()) {
      return given;
    }
    Element kept =
        given.filtered(each ->
            isUsable(
                each,
                "an action",
                () -> {
                  if (!each.text().contains(":")) {
                    throw each.mistake("\"" + each.text() + "\" is not an ARN");
                  }
                }));
    return kept.items().isEmpty() ? absent : kept;
  }

  private boolean isUsable(Element part, String what, Runnable check) {
    return draft.orSkip(part, what + " of " + id, check).isEmpty();
  }
}

package io.tern.topics.filter;

import io.tern.proto.content.ContentAttribute;
import io.tern.topics.filter.MessageValues.Located;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says why one message does not match filter policies, as {@code "amount" is 3, not > 100}. It only
 * explains: {@link TopicFilter} decides. For one thread; all policies share one message's steps.
 */
public final class FilterReasons {

  /** Of a policy that was not looked at to its end. */
  private static final String TOO_COSTLY = "the message takes too many steps to compare";

  private final List<ContentAttribute> given;
  private final MessageValues attributes;
  private final @Nullable MessageValues body;
  private final Steps steps = new Steps();

  /** Reads the message, as far as these policies look into it; no others may be asked about. */
  public FilterReasons(
      Collection<FilterPolicy> policies, List<ContentAttribute> attributes, String body) {
    this(policies, attributes, body, Precision.FIVE_DECIMALS);
  }

  /** The same for an event and EventBridge's patterns. */
  public FilterReasons(Collection<FilterPolicy> patterns, String event) {
    this(patterns, List.of(), event, Precision.DOUBLE);
  }

  private FilterReasons(
      Collection<FilterPolicy> policies,
      List<ContentAttribute> attributes,
      String body,
      Precision precision) {
    List<FilterPolicy> ofBody =
        policies.stream().filter(policy -> policy.scope() == FilterScope.MESSAGE_BODY).toList();
    WantedPaths wanted = new WantedPaths();
    ofBody.forEach(policy -> policy.rules().forEach(rule -> rule.tests().forEach(wanted::add)));
    this.given = attributes;
    this.attributes = MessageValues.ofAttributes(attributes, _ -> true);
    this.body =
        ofBody.isEmpty()
            ? null
            : MessageValues.ofBody(body, wanted::contains, precision).orElse(null);
  }

  /** Empty when the message matches. Of the branches of "$or", each has its reason. */
  public Optional<String> whyNot(FilterPolicy policy) {
    if (policy.rules().stream().anyMatch(rule -> rule.tests().isEmpty())) {
      return Optional.empty();
    }
    MessageValues values = policy.scope() == FilterScope.MESSAGE_BODY ? body : attributes;
    if (values == null) {
      return Optional.of("the body is not a JSON object");
    }
    Set<String> reasons = new LinkedHashSet<>();
    for (Rule rule : policy.rules()) {
      Optional<String> reason = whyNot(rule, values, policy.scope());
      if (steps.areGone()) {
        return Optional.of(TOO_COSTLY);
      }
      if (reason.isEmpty()) {
        return reason;
      }
      reasons.add(reason.get());
    }
    String all = FilterDescription.some(List.copyOf(reasons), each -> each, "; ");
    return Optional.of(FilterDescription.cut(all, FilterLimits.WORDS_CHARACTERS));
  }

  private Optional<String> whyNot(Rule rule, MessageValues values, FilterScope scope) {
    Optional<FieldTest> failed =
        rule.tests().stream().filter(test -> !holds(test, values)).findFirst();
    // What one element of an array has may be absent from the element that the other tests choose.
    if (values.hasElements() ? SameElement.agrees(rule.tests(), values, steps) : failed.isEmpty()) {
      return Optional.empty();
    }
    if (failed.isEmpty()) {
      return Optional.of(
          FilterDescription.some(rule.tests(), FilterDescription::name, " and ")
              + " match only in different elements of an array");
    }
    FieldTest test =
        rule.tests().stream()
            .filter(each -> !each.absent() && !holds(each, values))
            .findFirst()
            .orElse(failed.get());
    List<Located> found = values.valuesAt(test.path());
    return Optional.of(found.isEmpty() ? missing(test, scope) : wrong(test, found));
  }

  private boolean holds(FieldTest test, MessageValues values) {
    for (Located located : values.valuesAt(test.path())) {
      for (Pattern pattern : test.patterns()) {
        if (!steps.take()) {
          return false;
        }
        if (pattern.matches(located.value())) {
          return true;
        }
      }
    }
    return test.absent() && !values.has(test.path());
  }

  private String missing(FieldTest test, FilterScope scope) {
    String path = FilterDescription.name(test);
    if (scope == FilterScope.MESSAGE_BODY) {
      return "the body has no value at " + path;
    }
    if (attributes.has(test.path())) {
      return path + " is not a JSON array, although its type is String.Array";
    }
    return given.stream()
        .filter(each -> each.getName().equals(test.path()))
        .findFirst()
        .map(each ->
            each.getDataType().startsWith("Binary")
                ? path + " is binary, which filters ignore"
                : path + " has no values")
        .orElse("the message has no attribute " + path);
  }

  private static String wrong(FieldTest test, List<Located> found) {
    String path = FilterDescription.name(test);
    if (test.patterns().isEmpty()) {
      return path + " must be absent";
    }
    String values =
        FilterDescription.some(found, each -> FilterDescription.value(each.value()), ", ");
    String subject = path + " is " + (found.size() == 1 ? values : "[" + values + "]");
    if (test.patterns().stream().anyMatch(FilterReasons::excludes)) {
      return subject + ", which is excluded";
    }
    if (found.size() > 1) {
      return subject + ", and none of these is " + FilterDescription.wanted(test);
    }
    return found.getFirst().value() instanceof Value.Text
            && test.patterns().stream().allMatch(FilterReasons::wantsNumber)
        ? subject + ", which is a string, not a number"
        : subject + ", not " + FilterDescription.wanted(test);
  }

  private static boolean excludes(Pattern pattern) {
    return pattern instanceof Pattern.NoneEqual || pattern instanceof Pattern.NoneOf;
  }

  private static boolean wantsNumber(Pattern pattern) {
    return pattern instanceof Pattern.Range || pattern instanceof Pattern.Equal(Value.Numeric _);
  }
}

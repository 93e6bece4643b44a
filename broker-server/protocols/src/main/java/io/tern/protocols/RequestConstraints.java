package io.tern.protocols;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.proto.wire.Constraint;
import io.tern.proto.wire.WireProto;
import io.tern.protocols.ShapePlan.Arity;
import io.tern.protocols.ShapePlan.Member;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.TextLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the requests of one service against their {@code wire.constraint} options, whichever
 * protocol brought them. It throws a ValidationException that is worded as AWS words it.
 */
public final class RequestConstraints implements Consumer<Message> {
  /** AWS reports no more violations than this. */
  private static final int REPORTED = 10;

  /**
   * The constraints of one member.
   *
   * @param nested those of its shape, or of the shape of its elements
   */
  private record Rule(
      Member member,
      boolean isRequired,
      ValueRule value,
      @Nullable ValueRule element,
      @Nullable ValueRule key,
      List<Rule> nested) {}

  /**
   * Where a value stands in a request. The position counts from 1 in a list, and is 0 elsewhere.
   */
  private record Place(@Nullable Place parent, Member member, int position) {
    String path() {
      String name = member.jsonName();
      return (parent == null ? "" : parent.path() + ".")
          + Character.toLowerCase(name.charAt(0))
          + name.substring(1)
          + (position == 0 ? "" : "." + position + ".member");
    }
  }

  private final Map<Descriptor, List<Rule>> rules = new HashMap<>();

  private final boolean quotesValues;
  private final Map<String, ApiError> patternErrors;

  public RequestConstraints(OperationTable table) {
    this(table, true, Map.of());
  }

  /**
   * For a service whose errors do not quote the value, as Firehose's. It may then be a secret.
   *
   * @param patternErrors by the name of a member, the error that replaces the ValidationException
   *     if that member does not match its pattern
   */
  public static RequestConstraints withoutValues(
      OperationTable table, Map<String, ApiError> patternErrors) {
    return new RequestConstraints(table, false, patternErrors);
  }

  private RequestConstraints(
      OperationTable table, boolean quotesValues, Map<String, ApiError> patternErrors) {
    this.quotesValues = quotesValues;
    this.patternErrors = patternErrors;
    for (Operation operation : table.operations()) {
      rules.put(
          operation.requestPrototype().getDescriptorForType(),
          rulesOf(operation.requestPlan(), new HashMap<>()));
    }
  }

  private static List<Rule> rulesOf(ShapePlan plan, Map<ShapePlan, List<Rule>> known) {
    List<Rule> rules = known.get(plan);
    if (rules != null) {
      return rules;
    }
    rules = new ArrayList<>();
    known.put(plan, rules);
    for (Member member : plan.members()) {
      Constraint constraint = member.field().getOptions().getExtension(WireProto.constraint);
      rules.add(
          new Rule(
              member,
              constraint.getRequired(),
              new ValueRule(constraint),
              constraint.hasElement() ? new ValueRule(constraint.getElement()) : null,
              constraint.hasKey() ? new ValueRule(constraint.getKey()) : null,
              member.form() == ShapePlan.Form.SHAPE ? rulesOf(member.shape(), known) : List.of()));
    }
    return rules;
  }

  /**
   * @throws TernException VALIDATION_EXCEPTION, if the request violates a constraint
   */
  @Override
  public void accept(Message request) {
    List<String> found = new ArrayList<>();
    check(request, rules.getOrDefault(request.getDescriptorForType(), List.of()), null, found);
    if (!found.isEmpty()) {
      throw new TernException(
          ErrorCode.VALIDATION_EXCEPTION,
          found.size()
              + (found.size() == 1 ? " validation error" : " validation errors")
              + " detected: "
              + String.join("; ", found));
    }
  }

  private void check(
      Message message, List<Rule> rules, @Nullable Place parent, List<String> found) {
    for (Rule rule : rules) {
      Member member = rule.member();
      if (member.arity() != Arity.SINGLE) {
        checkAll((List<?>) message.getField(member.field()), rule, parent, found);
        continue;
      }
      Object value = KinesisRecords.valueOf(message, member.field());
      if (value == null) {
        if (rule.isRequired()) {
          report(null, parent, member, List.of("Member must not be null"), found);
        }
      } else if (member.form() == ShapePlan.Form.SHAPE) {
        check((Message) value, rule.nested(), new Place(parent, member, 0), found);
      } else {
        List<String> violations = rule.value().violations(value);
        ApiError own = violations.isEmpty() ? null : patternErrors.get(member.jsonName());
        if (own != null && found.size() < REPORTED && !rule.value().matches(value)) {
          throw new TernException(own, own.text());
        }
        report(value, parent, member, violations, found);
      }
    }
  }

  /** A message cannot tell an empty list from an absent one: it is empty if it is required. */
  private void checkAll(List<?> values, Rule rule, @Nullable Place parent, List<String> found) {
    Member member = rule.member();
    if (values.isEmpty() && !rule.isRequired()) {
      return;
    }
    report(values, parent, member, rule.value().violations(values), found);
    if (member.arity() == Arity.MAP) {
      List<?> keys = column(values, member.mapKey());
      List<?> elements = column(values, member.mapValue());
      report(values, parent, member, unmet("Map keys", keys, rule.key()), found);
      report(values, parent, member, unmet("Map value", elements, rule.element()), found);
    } else if (member.form() == ShapePlan.Form.SHAPE) {
      for (int i = 0; i < values.size() && found.size() < REPORTED; i++) {
        check((Message) values.get(i), rule.nested(), new Place(parent, member, i + 1), found);
      }
    } else {
      report(values, parent, member, unmet("Member", values, rule.element()), found);
    }
  }

  private static List<?> column(List<?> entries, FieldDescriptor field) {
    return entries.stream().map(entry -> ((Message) entry).getField(field)).toList();
  }

  private static List<String> unmet(String subject, List<?> values, @Nullable ValueRule rule) {
    return rule == null || values.stream().allMatch(value -> rule.violations(value).isEmpty())
        ? List.of()
        : List.of(subject + " must satisfy constraint: " + rule.allDemands());
  }

  private void report(
      @Nullable Object value,
      @Nullable Place parent,
      Member member,
      List<String> violations,
      List<String> found) {
    for (int i = 0; i < violations.size() && found.size() < REPORTED; i++) {
      found.add(
          "Value%s at '%s' failed to satisfy constraint: %s"
              .formatted(
                  quotesValues ? quoted(value, member) : "",
                  new Place(parent, member, 0).path(),
                  violations.get(i)));
    }
  }

  private static String quoted(@Nullable Object value, Member member) {
    return value == null ? " null" : " '" + shown(value, member) + "'";
  }

  /** The content of a record is never quoted, since error texts reach the audit log. */
  private static String shown(Object value, Member member) {
    String text =
        switch (value) {
          case ByteString blob ->
              "java.nio.HeapByteBuffer[pos=0 lim=%d cap=%d]".formatted(blob.size(), blob.size());
          case List<?> list when member.arity() == Arity.MAP -> "{" + joined(list, member) + "}";
          case List<?> list when member.form() == ShapePlan.Form.SHAPE ->
              list.isEmpty() ? "[]" : "[" + list.size() + " entries]";
          case List<?> list -> "[" + joined(list, member) + "]";
          case Message entry ->
              entry.getField(member.mapKey()) + "=" + entry.getField(member.mapValue());
          default -> Objects.toString(value);
        };
    return text.substring(0, Math.min(text.length(), TextLimits.ERROR_CHARACTERS));
  }

  private static String joined(List<?> values, Member member) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < values.size() && text.length() < TextLimits.ERROR_CHARACTERS; i++) {
      text.append(i == 0 ? "" : ", ").append(shown(values.get(i), member));
    }
    return text.toString();
  }
}

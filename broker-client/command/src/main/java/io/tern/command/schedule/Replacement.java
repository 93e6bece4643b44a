package io.tern.command.schedule;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.command.output.Answer;
import io.tern.command.output.Value;
import io.tern.definitions.setup.Setup;
import io.tern.definitions.setup.ShortArns;
import io.tern.support.Printable;
import io.tern.support.rpc.Session;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a put has changed in a schedule, rule or alarm. An omitted option resets its setting. */
public record Replacement(List<Difference> differences) {

  private static final String NONE = "(none)";
  private static final int SHOWN_CHARACTERS = 200;

  /** One setting, by its path in the API. */
  public record Difference(String setting, String before, String after) {}

  /**
   * Stores the resource.
   *
   * @param settings reads it from the cluster; empty if it does not exist
   */
  public static Replacement apply(
      Session session, Setup setup, Supplier<Optional<Message>> settings) {
    Optional<Message> before = settings.get();
    Setup.Found found = setup.apply(session, /* dryRun= */ false);
    Optional<Message> after = found == Setup.Found.DIFFERENT ? settings.get() : Optional.empty();
    if (before.isEmpty() || after.isEmpty()) {
      return new Replacement(List.of());
    }
    Map<String, String> old = flattened("", before.get());
    Map<String, String> now = flattened("", after.get());
    ShortArns arns = ShortArns.of(session);
    return new Replacement(
        Stream.concat(old.keySet().stream(), now.keySet().stream())
            .distinct()
            .filter(key -> !Objects.equals(old.get(key), now.get(key)))
            .map(key ->
                new Difference(
                    key,
                    arns.shortened(old.getOrDefault(key, NONE)),
                    arns.shortened(now.getOrDefault(key, NONE))))
            .toList());
  }

  private static Map<String, String> flattened(String path, Object value) {
    Map<String, String> settings = new LinkedHashMap<>();
    switch (value) {
      case Message message ->
          message
              .getAllFields()
              .forEach((field, member) ->
                  settings.putAll(
                      flattened((path.isEmpty() ? "" : path + ".") + name(field), member)));
      case List<?> list -> {
        for (int i = 0; i < list.size(); i++) {
          settings.putAll(flattened(path + "." + (i + 1), list.get(i)));
        }
      }
      case Double number -> settings.put(path, number.toString().replaceFirst("\\.0$", ""));
      case Long millis when path.endsWith("Date") ->
          settings.put(path, Instant.ofEpochMilli(millis).toString());
      default -> settings.put(path, value.toString());
    }
    return settings;
  }

  private static String name(FieldDescriptor field) {
    return field.getName().equals("put_targets") ? "Targets" : field.getJsonName();
  }

  /** The answer with a line for each difference, and the field "changed", if there are any. */
  public Answer addTo(Answer answer) {
    return differences.isEmpty()
        ? answer
        : answer.and(
            differences.stream()
                .map(each ->
                    "changed %s: %s -> %s"
                        .formatted(each.setting(), shown(each.before()), shown(each.after())))
                .toList(),
            "changed",
            differences.stream()
                .map(each ->
                    Value.fields()
                        .with("setting", each.setting())
                        .with("before", each.before())
                        .with("after", each.after()))
                .toList());
  }

  private static String shown(String value) {
    return Printable.cell(
        value.length() > SHOWN_CHARACTERS ? value.substring(0, SHOWN_CHARACTERS) + "..." : value);
  }
}

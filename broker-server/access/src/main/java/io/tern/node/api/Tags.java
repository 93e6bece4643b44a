package io.tern.node.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import io.tern.protocols.TernException;
import io.tern.state.limits.Limits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the tags of a resource, with one service's errors. Every API has its tags in a
 * field {@code tags}, as a map or as a list of keys and values, and the keys to remove in {@code
 * tag_keys}.
 *
 * @param reserved the error for a key that begins with "aws:"; null if the API accepts those
 */
public record Tags(
    @Nullable Function<String, TernException> reserved, Supplier<TernException> tooMany) {

  /** The tags that a request sets. */
  public static Map<String, String> given(Message request) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (Object each : values(request, "tags")) {
      Message tag = (Message) each;
      tags.put(
          (String) tag.getField(field(tag, "key")), (String) tag.getField(field(tag, "value")));
    }
    return tags;
  }

  /** The keys that a request removes. */
  public static List<String> removed(Message request) {
    List<?> keys = values(request, "tag_keys");
    return keys.isEmpty() ? List.of() : keys.stream().map(String.class::cast).toList();
  }

  /** The tags of a resource after a request that sets or removes some. */
  public SortedMap<String, String> after(Map<String, String> present, Message request) {
    SortedMap<String, String> tags = added(present, given(request));
    removed(request).forEach(key -> tags.remove(key));
    return tags;
  }

  public SortedMap<String, String> added(Map<String, String> present, Map<String, String> given) {
    given.keySet().forEach(this::checkKey);
    SortedMap<String, String> tags = new TreeMap<>(present);
    tags.putAll(given);
    if (tags.size() > Limits.TAGS) {
      throw tooMany.get();
    }
    return tags;
  }

  public void checkKey(String key) {
    if (reserved != null && key.toLowerCase(Locale.ROOT).startsWith("aws:")) {
      throw reserved.apply(key);
    }
  }

  /** An answer with all tags, by key. */
  public static Message list(Message.Builder result, Map<String, String> tags) {
    FieldDescriptor list = field(result, "tags");
    new TreeMap<>(tags)
        .forEach((key, value) -> {
          Message.Builder tag = result.newBuilderForField(list);
          tag.setField(field(tag, "key"), key).setField(field(tag, "value"), value);
          result.addRepeatedField(list, tag.build());
        });
    return result.build();
  }

  /** An answer with the tags after a key. It has the field {@code has_more_tags}. */
  public static Message page(
      Message.Builder result, Map<String, String> tags, String after, int most) {
    SortedMap<String, String> rest = new TreeMap<>(tags).tailMap(after, false);
    result.setField(field(result, "has_more_tags"), rest.size() > most);
    return list(
        result,
        rest.keySet().stream().skip(most).findFirst().map(key -> rest.headMap(key)).orElse(rest));
  }

  /** Every permission check comes here, and a search by name would build a string. */
  private static List<?> values(Message request, String name) {
    for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
      if (field.isRepeated() && field.getName().equals(name)) {
        return (List<?>) request.getField(field);
      }
    }
    return List.of();
  }

  private static FieldDescriptor field(MessageOrBuilder message, String name) {
    return message.getDescriptorForType().findFieldByName(name);
  }
}

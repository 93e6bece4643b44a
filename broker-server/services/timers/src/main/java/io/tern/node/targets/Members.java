package io.tern.node.targets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.node.api.Replies;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the APIs of schedules and rules do with the members of their requests. */
public final class Members {
  private static final int PAGE = 100;

  private Members() {}

  /** A member that is text; empty if the request has no such member. */
  public static String text(Message request, String name) {
    FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
    return field == null ? "" : (String) request.getField(field);
  }

  /** Refuses the parameters of targets in services that Tern does not have. */
  public static void requireSupported(Message target) {
    target
        .getAllFields()
        .forEach((field, value) -> {
          if (value instanceof Message member
              && member.getDescriptorForType().getName().equals("Unsupported")) {
            throw Replies.invalid("Tern does not support " + field.getJsonName() + ".");
          }
        });
  }

  /**
   * The page that a request's NamePrefix and NextToken select, in the order of names.
   *
   * @param limit 0 for the default
   * @param nextToken is not called for the last page
   */
  public static <T> List<T> page(
      Stream<T> all,
      Function<T, String> name,
      Message request,
      int limit,
      Consumer<String> nextToken) {
    int most = limit == 0 ? PAGE : limit;
    String prefix = text(request, "name_prefix");
    String after = position(text(request, "next_token"));
    List<T> rest =
        all.filter(each ->
                name.apply(each).startsWith(prefix) && name.apply(each).compareTo(after) > 0)
            .sorted(Comparator.comparing(name))
            .toList();
    if (rest.size() <= most) {
      return rest;
    }
    nextToken.accept(token(name.apply(rest.get(most - 1))));
    return rest.subList(0, most);
  }

  /** The NextToken for a position in a list. */
  public static String token(String position) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(("after " + position).getBytes(UTF_8));
  }

  /** The reverse of {@link #token}; empty for an empty token. */
  public static String position(String token) {
    boolean isBase64 = token.matches("[\\w-]*") && token.length() % 4 != 1;
    String text = isBase64 ? new String(Base64.getUrlDecoder().decode(token), UTF_8) : "";
    if (!token.isEmpty() && !text.startsWith("after ")) {
      throw Replies.invalid("The NextToken is not valid.");
    }
    return text.substring(text.indexOf(' ') + 1);
  }
}

package io.tern.node.iam;

import io.tern.node.access.AccessNames;
import io.tern.node.api.Tags;
import io.tern.proto.iam.Tag;
import io.tern.proto.iam.TagsResult;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The operations on tags. Keys ignore case, as the conditions that compare them do: a second key
 * that differs only in case would give one tag two values.
 */
final class TagApi {

  private static final Tags TAGS =
      new Tags(
          _ ->
              IamError.INVALID_INPUT.with(
                  "Tag keys beginning with aws: are reserved for system use."),
          () -> IamError.LIMIT_EXCEEDED.with("The number of tags has reached the maximum limit."));

  private TagApi() {}

  static void addTo(IamHandlers handlers) {
    for (Kind kind : List.of(Kind.USER, Kind.ROLE, Kind.POLICY, Kind.PROVIDER)) {
      handlers.change(
          "Tag" + kind.title(),
          (account, request) -> account.save(tagged(account.get(kind, request), request)));
      handlers.change(
          "Untag" + kind.title(),
          (account, request) ->
              account.save(
                  without(account.get(kind, request), request.list("tag_keys", String.class))));
      handlers.read(
          "List" + kind.title() + "Tags",
          (account, request) -> {
            Page<Tag> page =
                Page.of(request, Shapes.tags(account.get(kind, request)).stream(), Tag::getKey);
            return page.finish(TagsResult.newBuilder().addAllTags(page.items()));
          });
    }
  }

  /** The entity with the request's tags added. */
  static Entity tagged(Entity entity, Parameters request) {
    List<Tag> tags = request.list("tags", Tag.class);
    Map<String, String> given = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (Tag tag : tags) {
      if (given.put(tag.getKey(), tag.getValue()) != null) {
        throw IamError.INVALID_INPUT.with(
            "Duplicate tag keys found. Please note that Tag keys are case insensitive.");
      }
    }
    Entity kept = without(entity, given.keySet());
    Map<String, String> all = TAGS.added(kept.under(AccessNames.TAG), given);
    return kept.edited(
        attributes -> all.forEach((key, value) -> attributes.put(AccessNames.TAG + key, value)));
  }

  private static Entity without(Entity entity, Collection<String> keys) {
    return entity.edited(attributes ->
        keys.forEach(
            key -> attributes.keySet().removeIf((AccessNames.TAG + key)::equalsIgnoreCase)));
  }
}

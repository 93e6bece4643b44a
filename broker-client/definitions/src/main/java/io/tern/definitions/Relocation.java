package io.tern.definitions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes exported policies refer to the cluster's account and region. Unchanged, they would match no
 * resource there, so that they would neither allow nor deny anything.
 */
final class Relocation {
  /** The keys whose values are policies, or name the role or function of a delivery stream. */
  private static final Pattern KEYS =
      Pattern.compile("(?i)(Redrive|RedriveAllow)?Policy|RoleARN|streamRole|ParameterValue");

  private final Account from;
  private final Account to;

  /** The start of a resource's ARN, or else the account as a whole value or in any ARN. */
  private final Pattern reference;

  Relocation(Account from, Account to) {
    this.from = from;
    this.to = to;
    this.reference =
        Pattern.compile(
            "arn:aws[a-z-]*:(sqs|sns|kinesis|firehose|events|scheduler):%s:%s:|(?<=[\":])%2$s(?=:|(?<=\"%2$s)\")"
                .formatted(Pattern.quote(from.region()), Pattern.quote(from.id())));
  }

  String note() {
    return "policies now refer to the cluster's account %s and region %s, instead of %s and %s"
        .formatted(to.id(), to.region(), from.id(), from.region());
  }

  /** For a document in Tern's own format, whose second level has the names of resources. */
  Element apply(Element document) {
    return mapped(document, section -> mapped(section, each -> mapped(each, this::setting)));
  }

  private Element setting(Element value) {
    if (value.name().equalsIgnoreCase("tags") || !value.isPresent()) {
      return value;
    }
    boolean isDeliveryStream =
        value.name().equalsIgnoreCase("endpoint")
            && value.text().startsWith(from.arn("firehose", ""));
    return isDeliveryStream || KEYS.matcher(value.name()).matches()
        ? value.withText(moved(YamlDocument.json(value.plain())))
        : mapped(value, this::setting);
  }

  private static Element mapped(Element parent, UnaryOperator<Element> change) {
    return switch (parent.content()) {
      case Element.Items(List<Element> items) ->
          parent.with(new Element.Items(items.stream().map(change).toList()));
      case Element.Fields(Map<String, Element> fields) -> {
        Map<String, Element> changed = new LinkedHashMap<>(fields);
        changed.replaceAll((_, value) -> change.apply(value));
        yield parent.with(new Element.Fields(changed));
      }
      case Element.Text _, Element.Absent _, Element.Unknown _ -> parent;
    };
  }

  private String moved(String policy) {
    return reference
        .matcher(policy)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1) == null ? to.id() : to.arn(found.group(1), "")));
  }
}

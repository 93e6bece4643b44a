package io.tern.command.subscription;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options that set the attributes of a subscription. */
final class SubscriptionSettings {
  @CommandLine.Option(
      names = "--filter",
      paramLabel = "JSON",
      description = "A filter policy. Only messages that match it are delivered.")
  private @Nullable String filter;

  @CommandLine.Option(
      names = "--filter-body",
      description =
          "Applies the filter policy to the JSON message body instead of the message"
              + " attributes.")
  private boolean filterBody;

  @CommandLine.Option(
      names = "--raw",
      description = "Enables raw message delivery, without the SNS JSON envelope.")
  private boolean raw;

  @CommandLine.Option(
      names = "--attribute",
      paramLabel = "NAME=VALUE",
      description = "Sets any other subscription attribute, by its name in the SNS API.")
  private Map<String, String> attributes = new LinkedHashMap<>();

  /** The scope comes first, because a nested policy is valid only for the body. */
  Map<String, String> attributes() {
    Map<String, String> all = new LinkedHashMap<>();
    if (filterBody) {
      all.put("FilterPolicyScope", "MessageBody");
    }
    if (filter != null) {
      all.put("FilterPolicy", filter);
    }
    if (raw) {
      all.put("RawMessageDelivery", "true");
    }
    all.putAll(attributes);
    return all;
  }
}

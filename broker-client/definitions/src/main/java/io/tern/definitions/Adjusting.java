package io.tern.definitions;

import com.google.common.primitives.Longs;
import io.tern.proto.sns.GetSubscriptionAttributesRequest;
import io.tern.proto.sns.GetTopicAttributesRequest;
import io.tern.proto.sns.SetSubscriptionAttributesRequest;
import io.tern.proto.sns.SetTopicAttributesRequest;
import io.tern.proto.sqs.GetQueueAttributesRequest;
import io.tern.proto.sqs.SetQueueAttributesRequest;
import io.tern.support.rpc.Session;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Gives what exists the attributes that a file names, and leaves all others. Each method says
 * whether something was different. For {@link PlanCalls}.
 */
final class Adjusting {
  static final String RETENTION = "MessageRetentionPeriod";
  private static final List<String> COUNTS =
      List.of(
          "ApproximateNumberOfMessages",
          "ApproximateNumberOfMessagesNotVisible",
          "ApproximateNumberOfMessagesDelayed");

  private final Session session;
  private final boolean dryRun;

  Adjusting(Session session, boolean dryRun) {
    this.session = session;
    this.dryRun = dryRun;
  }

  boolean queue(String url, Map<String, String> wanted) {
    // Not all attributes: the message counts among them would need the queue's partition.
    Map<String, String> other = different(wanted, queueAttributes(url, wanted.keySet()));
    if (!other.isEmpty() && !dryRun) {
      var _ =
          session
              .sqs()
              .setQueueAttributes(
                  SetQueueAttributesRequest.newBuilder()
                      .setQueueUrl(url)
                      .putAllAttributes(other)
                      .build());
    }
    return !other.isEmpty();
  }

  /** Whether that retention is shorter than the queue's, and the queue has messages. */
  boolean couldExpire(String url, String seconds) {
    String present = queueAttributes(url, List.of(RETENTION)).getOrDefault(RETENTION, "");
    return number(seconds) < number(present)
        && queueAttributes(url, COUNTS).values().stream().anyMatch(count -> number(count) > 0);
  }

  /** Whether the topic archives its messages for longer than that policy says. */
  boolean shortensArchive(String arn, String policy) {
    GetTopicAttributesRequest question =
        GetTopicAttributesRequest.newBuilder().setTopicArn(arn).build();
    return archiveDays(policy)
        < archiveDays(
            session.sns().getTopicAttributes(question).getAttributesOrDefault("ArchivePolicy", ""));
  }

  private static long archiveDays(String policy) {
    return number(AwsReply.parse(policy).map(parsed -> parsed.get(RETENTION).text()).orElse(""));
  }

  /** Zero for a text that is no number; the cluster refuses it later. */
  private static long number(String text) {
    return Objects.requireNonNullElse(Longs.tryParse(text.strip()), 0L);
  }

  private Map<String, String> queueAttributes(String url, Collection<String> names) {
    return session
        .sqs()
        .getQueueAttributes(
            GetQueueAttributesRequest.newBuilder()
                .setQueueUrl(url)
                .addAllAttributeNames(names)
                .build())
        .getAttributesMap();
  }

  boolean topic(String arn, Map<String, String> wanted) {
    GetTopicAttributesRequest question =
        GetTopicAttributesRequest.newBuilder().setTopicArn(arn).build();
    return set(
        wanted,
        () -> session.sns().getTopicAttributes(question).getAttributesMap(),
        (first, others) ->
            session
                .sns()
                .setTopicAttributes(
                    SetTopicAttributesRequest.newBuilder()
                        .setTopicArn(arn)
                        .setAttributeName(first.getKey())
                        .setAttributeValue(first.getValue())
                        .putAllOtherAttributes(others)
                        .build()));
  }

  boolean subscription(String arn, Map<String, String> wanted) {
    GetSubscriptionAttributesRequest question =
        GetSubscriptionAttributesRequest.newBuilder().setSubscriptionArn(arn).build();
    return set(
        wanted,
        () -> {
          Map<String, String> present =
              session.sns().getSubscriptionAttributes(question).getAttributesMap();
          return Attributes.withIdOf(present.getOrDefault("SubscriptionArn", ""), present);
        },
        (first, others) ->
            session
                .sns()
                .setSubscriptionAttributes(
                    SetSubscriptionAttributesRequest.newBuilder()
                        .setSubscriptionArn(arn)
                        .setAttributeName(first.getKey())
                        .setAttributeValue(first.getValue())
                        .putAllOtherAttributes(others)
                        .build()));
  }

  /**
   * Sets all in one call: between two calls, a filter policy in the wrong scope would drop
   * messages.
   */
  private boolean set(
      Map<String, String> wanted,
      Supplier<Map<String, String>> read,
      BiConsumer<Map.Entry<String, String>, Map<String, String>> call) {
    Map<String, String> others = different(wanted, read.get());
    if (others.isEmpty() || dryRun) {
      return !others.isEmpty();
    }
    String first =
        others.containsKey(Attributes.REDRIVE_POLICY)
            ? Attributes.REDRIVE_POLICY
            : others.keySet().iterator().next();
    call.accept(Map.entry(first, Objects.requireNonNull(others.remove(first))), others);
    return true;
  }

  private static Map<String, String> different(
      Map<String, String> wanted, Map<String, String> present) {
    Map<String, String> different = new LinkedHashMap<>(wanted);
    different
        .entrySet()
        .removeIf(each -> isSame(each.getKey(), each.getValue(), present.get(each.getKey())));
    return different;
  }

  /** Policies come back with other spaces than they were given. */
  private static boolean isSame(String name, String wanted, @Nullable String present) {
    return wanted.equals(present)
        || (present != null
            && wanted.startsWith("{")
            && present.startsWith("{")
            && json(name, wanted).equals(json(name, present)));
  }

  /**
   * Read as YAML, of which JSON is a part; the text itself when it is neither. The cluster may put
   * a number in quotes, which changes the meaning only in a filter policy.
   */
  private static Object json(String name, String text) {
    try {
      return name.equals("FilterPolicy")
          ? new Load(YamlDocument.settingsFor(text)).loadFromString(text)
          : Objects.requireNonNull(YamlDocument.read(text));
    } catch (YamlEngineException | IllegalArgumentException noJson) {
      return text;
    }
  }
}

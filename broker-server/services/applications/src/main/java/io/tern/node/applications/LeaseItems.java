package io.tern.node.applications;

import io.tern.node.kinesis.ShardIds;
import io.tern.node.streams.Lineage;
import io.tern.proto.console.ApplicationLag.Kind;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.dynamodb.UpdateItemRequest;
import io.tern.proto.streams.ShardDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The items in which KCL and Spring's Kinesis binder keep their checkpoints. Anyone may write
 * anything into a table, so an item of another form is skipped.
 */
final class LeaseItems {
  private static final String KCL_KEY = "leaseKey";
  private static final String SPRING_KEY = "metadataKey";

  /** A reset notes the stream here, because its checkpoints cannot be compared with records. */
  private static final String STREAM_ATTRIBUTE = "ternStream";

  private static final String SHARD = "shardId-000(?<shard>[0-9]{9})";
  private static final String STREAM = "(?<stream>[a-zA-Z0-9_.-]{1,128})";

  /** In multi-stream mode, the account, the stream and a number of the user's choice come first. */
  private static final Pattern KCL_KEYS =
      Pattern.compile("(?<prefix>(?:(?<account>[0-9]+):" + STREAM + ":[0-9]{1,19}:)?)" + SHARD);

  private static final Pattern SPRING_KEYS =
      Pattern.compile("(?<prefix>(?<group>\\P{Cntrl}{1,256}):" + STREAM + ":)" + SHARD);

  /** All that {@link #add} reads of an item. */
  static final List<String> ATTRIBUTES =
      List.of(
          KCL_KEY,
          SPRING_KEY,
          STREAM_ATTRIBUTE,
          "metadataValue",
          "checkpoint",
          "leaseOwner",
          "leaseCounter",
          "startingHashKey",
          "endingHashKey");

  private final String account;
  private final String table;
  private final String hashKey;
  private final Map<String, Application> byPrefix = new TreeMap<>();

  /**
   * @param account that of the table; leases for streams of other accounts are skipped
   */
  LeaseItems(String account, String table, String hashKey) {
    this.account = account;
    this.table = table;
    this.hashKey = hashKey;
  }

  /** Whether a table with this partition key can hold checkpoints. */
  static boolean isCheckpointKey(String hashKey) {
    return hashKey.equals(KCL_KEY) || hashKey.equals(SPRING_KEY);
  }

  /** Keeps the lease in an item of the table, if it has one. */
  void add(Map<String, AttributeValue> item) {
    boolean isKcl = hashKey.equals(KCL_KEY);
    Matcher key = (isKcl ? KCL_KEYS : SPRING_KEYS).matcher(attribute(item, hashKey).getS());
    if (!key.matches()
        || (isKcl && key.group("account") != null && !key.group("account").equals(account))) {
      return;
    }
    String prefix = key.group("prefix");
    String stream = prefix.isEmpty() ? text(item, STREAM_ATTRIBUTE) : key.group("stream");
    Application known = byPrefix.get(prefix);
    if (known == null || (known.stream().isEmpty() && !stream.isEmpty())) {
      known =
          new Application(
              isKcl ? Kind.KCL : Kind.SPRING,
              isKcl ? table : key.group("group"),
              table,
              stream,
              prefix,
              known == null ? new TreeMap<>() : known.leases());
      byPrefix.put(prefix, known);
    }
    known
        .leases()
        .put(
            Integer.valueOf(key.group("shard")),
            isKcl ? lease(item) : Lease.at(text(item, "metadataValue")));
  }

  /** The applications in the table, one for each stream that they read. */
  List<Application> applications() {
    return List.copyOf(byPrefix.values());
  }

  private static Lease lease(Map<String, AttributeValue> item) {
    return Lease.of(
        text(item, "checkpoint"),
        text(item, "leaseOwner"),
        cut(attribute(item, "leaseCounter").getN()),
        text(item, "startingHashKey"),
        text(item, "endingHashKey"));
  }

  /**
   * The write that gives a KCL lease a new checkpoint and no owner, and creates it if necessary.
   * The counter rises, so a worker that still holds the lease fails at its next renewal.
   *
   * @param shard null if it has expired
   * @param force whether to write even if the lease has changed since it was read
   */
  static UpdateItemRequest reset(
      Application application,
      String stream,
      int index,
      @Nullable ShardDefinition shard,
      String checkpoint,
      boolean force) {
    String prefix = application.keyPrefix();
    Map<String, AttributeValue> values = new TreeMap<>();
    values.put("checkpoint", string(checkpoint));
    values.put("checkpointSubSequenceNumber", number("0"));
    values.put("ownerSwitchesSinceCheckpoint", number("0"));
    if (prefix.isEmpty()) {
      values.put(STREAM_ATTRIBUTE, string(stream));
    } else {
      values.put("streamName", string(prefix.substring(0, prefix.length() - 1)));
      values.put("shardId", string(ShardIds.of(index)));
    }
    if (shard != null) {
      describe(shard, values);
    }
    UpdateItemRequest.Builder update =
        UpdateItemRequest.newBuilder()
            .putKey(KCL_KEY, string(prefix + ShardIds.of(index)))
            .putExpressionAttributeValues(":one", number("1"));
    List<String> assignments = new ArrayList<>();
    values.forEach((name, value) -> {
      assignments.add(name + " = :" + name);
      update.putExpressionAttributeValues(":" + name, value);
    });
    update.setUpdateExpression(
        "SET %s ADD leaseCounter :one REMOVE leaseOwner, checkpointOwner, pendingCheckpoint,"
                .formatted(String.join(", ", assignments))
            + " pendingCheckpointSubSequenceNumber, pendingCheckpointState");
    if (!force) {
      requireUnchanged(application.leases().get(index), update);
    }
    return update.build();
  }

  private static void describe(ShardDefinition shard, Map<String, AttributeValue> values) {
    values.put("startingHashKey", string(Lineage.first(shard).toString()));
    values.put("endingHashKey", string(Lineage.last(shard).toString()));
    if (shard.getParentsCount() > 0) {
      AttributeValue.Builder parents = AttributeValue.newBuilder();
      shard.getParentsList().forEach(each -> parents.getSsBuilder().addValues(ShardIds.of(each)));
      values.put("parentShardId", parents.build());
    }
  }

  private static void requireUnchanged(@Nullable Lease lease, UpdateItemRequest.Builder update) {
    if (lease == null || lease.counter().isEmpty()) {
      update.setConditionExpression("attribute_not_exists(leaseCounter)");
    } else {
      update
          .setConditionExpression("leaseCounter = :seen")
          .putExpressionAttributeValues(":seen", number(lease.counter()));
    }
  }

  private static AttributeValue attribute(Map<String, AttributeValue> item, String name) {
    return item.getOrDefault(name, AttributeValue.getDefaultInstance());
  }

  private static String text(Map<String, AttributeValue> item, String name) {
    return cut(attribute(item, name).getS());
  }

  private static String cut(String text) {
    return text.substring(0, Math.min(text.length(), LagLimits.TEXT_CHARACTERS));
  }

  private static AttributeValue string(String text) {
    return AttributeValue.newBuilder().setS(text).build();
  }

  private static AttributeValue number(String digits) {
    return AttributeValue.newBuilder().setN(digits).build();
  }
}

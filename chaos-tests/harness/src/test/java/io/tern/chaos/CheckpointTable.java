package io.tern.chaos;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/** A table in which a test writes the items that KCL or Spring's Kinesis binder would. */
public record CheckpointTable(DynamoDbClient client, String name, String hashKey) {

  /** A client that signs with this key. */
  public static DynamoDbClient client(URI endpoint, String key, String secret) {
    return new ClusterClients(AwsBasicCredentials.create(key, secret), null)
        .aws(DynamoDbClient.builder(), endpoint, Duration.ofMinutes(1))
        .build();
  }

  public static CheckpointTable ofKcl(DynamoDbClient client, String name) {
    return new CheckpointTable(client, name, "leaseKey").created();
  }

  public static CheckpointTable ofSpring(DynamoDbClient client, String name) {
    return new CheckpointTable(client, name, "metadataKey").created();
  }

  private CheckpointTable created() {
    client.createTable(r ->
        r.tableName(name)
            .billingMode(BillingMode.PAY_PER_REQUEST)
            .keySchema(
                KeySchemaElement.builder().attributeName(hashKey).keyType(KeyType.HASH).build())
            .attributeDefinitions(
                AttributeDefinition.builder()
                    .attributeName(hashKey)
                    .attributeType(ScalarAttributeType.S)
                    .build()));
    return this;
  }

  /** The key of a lease in KCL's multi-stream mode, which names the stream. */
  public static String multiStreamKey(String stream, int shard) {
    return "000000000000:%s:1:shardId-%012d".formatted(stream, shard);
  }

  public void putLease(String key, String checkpoint, String owner, long counter) {
    put(
        Map.of(
            hashKey,
            fromS(key),
            "checkpoint",
            fromS(checkpoint),
            "leaseOwner",
            fromS(owner),
            "leaseCounter",
            fromN(Long.toString(counter)),
            "pendingCheckpoint",
            fromS(checkpoint)));
  }

  public void putMetadata(String key, String value) {
    put(Map.of(hashKey, fromS(key), "metadataValue", fromS(value)));
  }

  private void put(Map<String, AttributeValue> item) {
    client.putItem(r -> r.tableName(name).item(item));
  }

  public AttributeValue attribute(String key, String attribute) {
    return Objects.requireNonNull(item(key).get(attribute), attribute);
  }

  public Map<String, AttributeValue> item(String key) {
    return client.getItem(r -> r.tableName(name).key(Map.of(hashKey, fromS(key)))).item();
  }
}

package io.tern.conformance.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tern.chaos.AwsClients;
import io.tern.conformance.Deployment;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;

/** The SDK's DynamoDB client. Calls go to the nodes of a deployment in turn. */
final class Dynamo {
  private final Deployment deployment;
  private final List<DynamoDbClient> clients;
  private final AtomicInteger calls = new AtomicInteger();

  private Dynamo(Deployment deployment) {
    this.deployment = deployment;
    this.clients =
        deployment.endpoints().stream().map(endpoint -> client(endpoint, "test")).toList();
  }

  static Dynamo of(Deployment deployment) {
    return deployment.once(Dynamo.class, Dynamo::new);
  }

  /**
   * A client that retries only while a partition has no leader.
   *
   * @param key the access key, and also its secret
   */
  @SuppressWarnings("deprecation") // The same retry policy as that of the other suites.
  static DynamoDbClient client(URI endpoint, String key) {

    return AwsClients.at(DynamoDbClient.builder(), endpoint, AwsClients.key(key))
        .httpClientBuilder(UrlConnectionHttpClient.builder())
        .overrideConfiguration(config -> config.retryPolicy(AwsClients.untilElected()))
        .build();
  }

  /** The client of the next node. */
  DynamoDbClient next() {
    return clients.get(Math.floorMod(calls.getAndIncrement(), clients.size()));
  }

  /** Creates a table that nobody else uses, and returns its name. */
  String newTable(Consumer<CreateTableRequest.Builder> settings) {
    String name = deployment.newName("table");
    next().createTable(table(name).applyMutation(settings).build());
    return name;
  }

  String newTable() {
    return newTable(_ -> {});
  }

  /** An on-demand table with the hash key "k". */
  static CreateTableRequest.Builder table(String name) {
    return CreateTableRequest.builder()
        .tableName(name)
        .billingMode("PAY_PER_REQUEST")
        .attributeDefinitions(attribute("k", "S"))
        .keySchema(keySchema("k"));
  }

  static AttributeDefinition attribute(String name, String type) {
    return AttributeDefinition.builder().attributeName(name).attributeType(type).build();
  }

  static List<KeySchemaElement> keySchema(String... names) {
    return Stream.of(names)
        .map(name ->
            KeySchemaElement.builder()
                .attributeName(name)
                .keyType(name.equals(names[0]) ? "HASH" : "RANGE")
                .build())
        .toList();
  }

  void put(String table, Map<String, AttributeValue> item) {
    next().putItem(r -> r.tableName(table).item(item));
  }

  /** Empty if there is no such item. */
  Map<String, AttributeValue> get(String table, String key) {
    return next().getItem(r -> r.tableName(table).key(key(key))).item();
  }

  static Map<String, AttributeValue> key(String key) {
    return Map.of("k", s(key));
  }

  static AttributeValue s(String text) {
    return AttributeValue.fromS(text);
  }

  static AttributeValue n(long number) {
    return AttributeValue.fromN(Long.toString(number));
  }

  static String arn(String table) {
    return "arn:aws:dynamodb:us-east-1:000000000000:table/" + table;
  }

  /** Asserts that a call fails with this code and the status 400, and goes on with its message. */
  static AbstractStringAssert<?> refused(String code, ThrowingCallable call) {
    DynamoDbException error = catchThrowableOfType(DynamoDbException.class, call);
    assertThat(error).as("the error " + code).isNotNull();
    assertThat(error.awsErrorDetails().errorCode()).as(error.getMessage()).isEqualTo(code);
    assertThat(error.statusCode()).isEqualTo(400);
    return assertThat(error.awsErrorDetails().errorMessage());
  }

  static AbstractStringAssert<?> invalid(ThrowingCallable call) {
    return refused("ValidationException", call);
  }
}

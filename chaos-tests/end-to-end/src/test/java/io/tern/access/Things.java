package io.tern.access;

import io.tern.chaos.CheckpointTable;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.links.LinksGrpc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * What a request names in braces; the owner makes each when it is named first. All have one name.
 */
final class Things {
  static final Pattern PLACE = Pattern.compile("\\{([a-z-]+)}");

  private final ClosedNode node;
  private final Visitor owner;
  private final String name;
  private final Map<String, Function<Things, String>> recipes;
  private final Map<String, String> made = new HashMap<>();

  Things(Visitor owner, String name) {
    this(owner, name, Map.of());
  }

  /**
   * @param recipes for further kinds, or in place of the usual ones
   */
  Things(Visitor owner, String name, Map<String, Function<Things, String>> recipes) {
    this.recipes = recipes;
    this.node = owner.node();
    this.owner = owner;
    this.name = name;
  }

  String fill(String text) {
    return PLACE.matcher(text).replaceAll(place -> Matcher.quoteReplacement(get(place.group(1))));
  }

  /** Parameters that white space separates. */
  String[] parameters(String text) {
    return Stream.of(text.split(" ", -1))
        .filter(each -> !each.isEmpty())
        .map(this::fill)
        .toArray(String[]::new);
  }

  /** Has somebody call an operation, as "sqs PurgeQueue QueueUrl={queue}". */
  Told call(Visitor who, String line) {
    int end = (line + " ").indexOf(' ', 4);
    return who.call(line.substring(0, end), parameters(line.substring(end)));
  }

  Told call(String line) {
    return call(owner, line);
  }

  void queuePolicy(String policy) {
    call("sqs SetQueueAttributes QueueUrl={queue} Attribute.1.Name=Policy Attribute.1.Value="
            + policy)
        .done();
  }

  Visitor owner() {
    return owner;
  }

  boolean has(String kind) {
    return made.containsKey(kind);
  }

  String get(String kind) {
    String known = made.get(kind);
    if (known == null) {
      known = recipes.containsKey(kind) ? recipes.get(kind).apply(this) : make(kind);
      made.put(kind, known);
    }
    return known;
  }

  private String make(String kind) {
    return switch (kind) {
      case "name" -> name;
      case "queue" -> call("sqs CreateQueue QueueName={name}").get("QueueUrl");
      case "other-queue" -> call("sqs CreateQueue QueueName={name}-other").get("QueueUrl");
      case "queue-arn" ->
          call("sqs GetQueueAttributes QueueUrl={queue} AttributeName.1=QueueArn").get("Value");
      case "filled-queue" -> after("sqs SendMessage QueueUrl={queue} MessageBody=tea", "{queue}");
      case "deleted-queue" -> after("sqs DeleteQueue QueueUrl={filled-queue}", "{name}");
      case "dead-letter-queue" -> {
        var _ = get("dead-letters");
        yield get("queue");
      }
      case "receipt" ->
          call("sqs ReceiveMessage QueueUrl={filled-queue} WaitTimeSeconds=20")
              .get("ReceiptHandle");
      case "label" ->
          after(
              "sqs AddPermission QueueUrl={queue} Label=l ActionName.1=SendMessage AWSAccountId.1="
                  + ClosedNode.B,
              "l");
      case "redrive" -> fill("{\"deadLetterTargetArn\":\"{queue-arn}\",\"maxReceiveCount\":1}");
      case "dead-letters" ->
          after(
              "sqs CreateQueue QueueName={name}-source Attribute.1.Name=RedrivePolicy Attribute.1.Value={redrive}",
              "{queue-arn}");
      case "task" -> task();
      case "role" -> node.role(name, "{'AWS':'" + ClosedNode.A + "'}");
      case "pod-role" -> node.role(name, "{'Federated':'pods'}");
      case "web-token" -> node.issuer.token(Issuer.USUAL, node.issuer.claims());
      case "user" -> node.user(ClosedNode.A, name, "*", List.of()).key();
      case "stream" -> {
        owner.grpc(KinesisGrpc.getCreateStreamMethod(), fill("stream_name: '{name}'")).done();
        yield name;
      }
      case "leases" -> leases();
      case "endpoint" -> node.address().endpoint().toString();
      case "remote" -> remote();
      case "link-ends" -> {
        var _ = fill("{queue} {other-queue}");
        yield fill("queue: '{name}' remote: '{remote}' remote_queue: '{name}-other'");
      }
      case "link" -> {
        owner.grpc(LinksGrpc.getCreateLinkMethod(), fill("link { kind: PUSH {link-ends} }")).done();
        yield name;
      }
      default -> ofTopics(kind);
    };
  }

  /** The node itself. */
  private String remote() {
    String remote =
        "remote { name: '%s' urls: '%s' access_key_id: '%s' } secret { secret_access_key: '%s' }"
            .formatted(name, node.address().endpoint(), owner.key(), owner.secret());
    owner.grpc(LinksGrpc.getPutRemoteMethod(), remote).done();
    return name;
  }

  /** A KCL application that reads the stream. */
  private String leases() {
    try (DynamoDbClient tables =
        CheckpointTable.client(node.address().endpoint(), owner.key(), owner.secret())) {
      String account = owner.call("sts GetCallerIdentity").get("Account");
      String key = CheckpointTable.multiStreamKey(get("stream"), 0).replaceFirst("\\d+", account);
      CheckpointTable.ofKcl(tables, name).putLease(key, "LATEST", "worker", 1);
    }
    return name;
  }

  private String ofTopics(String kind) {
    return switch (kind) {
      case "topic" -> call("sns CreateTopic Name={name}").get("TopicArn");
      case "subscription" ->
          call("sns Subscribe TopicArn={topic} Protocol=sqs Endpoint={queue-arn}")
              .get("SubscriptionArn");
      case "token" ->
          node.web
              .next(
                  after(
                      "sns Subscribe TopicArn={topic} Protocol=http Endpoint="
                          + node.web.url("/" + name),
                      "/{name}"))
              .text("Token");
      case "web-subscription" ->
          call("sns ConfirmSubscription TopicArn={topic} Token={token}").get("SubscriptionArn");
      case "fifo-topic" ->
          call("sns CreateTopic Name={name}.fifo Attributes.entry.1.key=FifoTopic Attributes.entry.1.value=true"
                  + " Attributes.entry.2.key=ArchivePolicy Attributes.entry.2.value={\"MessageRetentionPeriod\":1}")
              .get("TopicArn");
      case "archive" ->
          after(
              "sns Publish TopicArn={fifo-topic} Message=tea MessageGroupId=g MessageDeduplicationId=1",
              "{fifo-topic}");
      case "application" ->
          call("sns CreatePlatformApplication Name={name} Platform=GCM"
                  + " Attributes.entry.1.key=PlatformCredential Attributes.entry.1.value=x")
              .get("PlatformApplicationArn");
      case "device" ->
          call("sns CreatePlatformEndpoint PlatformApplicationArn={application} Token=t")
              .get("EndpointArn");
      case "number" -> "+491" + Integer.toUnsignedString(name.hashCode());
      case "sandbox-number" ->
          after("sns CreateSMSSandboxPhoneNumber PhoneNumber={number}", "{number}");
      case "password" -> password(get("sandbox-number"));
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private String after(String line, String result) {
    call(line).done();
    return fill(result);
  }

  /** One that runs for a minute. */
  private String task() {
    String ten =
        IntStream.rangeClosed(1, 10)
            .mapToObj(i ->
                " %1$s.%2$d.Id=%2$d %1$s.%2$d.MessageBody=tea"
                    .formatted("SendMessageBatchRequestEntry", i))
            .collect(Collectors.joining());
    for (int i = 0; i < 6; i++) {
      call("sqs SendMessageBatch QueueUrl={queue}" + ten).done();
    }
    return call("sqs StartMessageMoveTask SourceArn={dead-letters} DestinationArn={queue-arn}-source"
            + " MaxNumberOfMessagesPerSecond=1")
        .get("TaskHandle");
  }

  private String password(String number) {
    return Stream.generate(() -> node.web.next("/sms"))
        .filter(sms -> sms.text("to").equals(number))
        .findFirst()
        .orElseThrow()
        .text("text")
        .replaceAll("\\D", "");
  }
}

package io.tern.node.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.DeliveryConfig.Credentials;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What clients do most over HTTP, for {@link TrainingLoad}. Each exercise takes as many messages as
 * it brings, so queues stay short however long it is repeated.
 */
final class Exercises {
  static final String STREAMED_QUEUE = "streamed";
  static final int BODY_CHARACTERS = 256;

  private static final String BODY = "x".repeat(BODY_CHARACTERS);
  private static final String PLAIN = "plain";
  private static final String FIFO = "ordered.fifo";
  private static final List<String> SUBSCRIBED = List.of("first", "second", "third");
  private static final int BATCH = 10;
  private static final int GROUPS = 100;
  private static final Pattern HANDLE = Pattern.compile("\"ReceiptHandle\"\\s*:\\s*\"([^\"]+)");
  private static final Pattern KEY_ID = Pattern.compile("<AccessKeyId>([^<]+)");
  private static final Pattern SECRET = Pattern.compile("<SecretAccessKey>([^<]+)");
  private static final Pattern ARN = Pattern.compile("(arn:[^\"<]+)");
  private static final Pattern QUEUES = Pattern.compile("(http:[^\"]+/)");

  /** One round of one caller. */
  interface Exercise {
    void run(SignedCalls node) throws IOException;
  }

  private final AtomicLong numbers = new AtomicLong();
  private final String urlStart;
  private final String topic;
  private final StreamExercise stream;

  /** Makes the queues, the topic and the stream. */
  Exercises(SignedCalls node) throws IOException {
    urlStart = found(QUEUES, create(node, PLAIN)).getFirst();
    create(node, STREAMED_QUEUE);
    stream = new StreamExercise(node);
    node.json("CreateQueue", "'QueueName':'" + FIFO + "','Attributes':{'FifoQueue':'true'}");
    topic = found(ARN, node.form("sns", "CreateTopic", "Name=news")).getFirst();
    for (String queue : SUBSCRIBED) {
      create(node, queue);
      String arn =
          found(ARN, call(node, "GetQueueAttributes", queue, "'AttributeNames':['QueueArn']"))
              .getFirst();
      // Raw, since signing envelopes would take most of the time.
      node.form(
          "sns",
          "Subscribe",
          "Attributes.entry.1.key=RawMessageDelivery&Attributes.entry.1.value=true"
              + ("&Protocol=sqs&TopicArn=" + topic + "&Endpoint=" + arn));
    }
  }

  List<Exercise> all() {
    return List.of(this::sends, this::cycle, this::batches, this::ordered, this::publishes, stream);
  }

  /** The key of a new user. Policies decide about its calls, unlike those of the owner. */
  static Credentials user(SignedCalls owner) throws IOException {
    String policy =
        "{'Statement':[{'Effect':'Allow','Action':['sqs:*','sns:*','kinesis:*'],'Resource':'arn:aws:*:*:*:*'}]}";
    owner.form("iam", "CreateUser", "UserName=client");
    owner.form(
        "iam",
        "PutUserPolicy",
        "UserName=client&PolicyName=all&PolicyDocument="
            + URLEncoder.encode(policy.replace('\'', '"'), UTF_8));
    String key = owner.form("iam", "CreateAccessKey", "UserName=client");
    return new Credentials(
        found(KEY_ID, key).getFirst(), found(SECRET, key).getFirst(), owner.key().region(), "");
  }

  String url(String queue) {
    return urlStart + queue;
  }

  private void sends(SignedCalls node) throws IOException {
    for (int i = 0; i < BATCH; i++) {
      call(node, "SendMessage", PLAIN, message());
    }
    take(node, PLAIN, BATCH, 0);
  }

  private void cycle(SignedCalls node) throws IOException {
    call(node, "SendMessage", PLAIN, message());
    take(node, PLAIN, 1, 0);
    node.form("sqs", "SendMessage", "QueueUrl=" + url(PLAIN) + "&MessageBody=" + BODY);
    take(node, PLAIN, 1, 1);
  }

  private void batches(SignedCalls node) throws IOException {
    String attribute = ",'MessageAttributes':{'kind':{'DataType':'String','StringValue':'a'}}";
    call(
        node,
        "SendMessageBatch",
        PLAIN,
        entries(BATCH, i -> message() + (i == 0 ? attribute : "")));
    take(node, PLAIN, BATCH, 1);
  }

  private void ordered(SignedCalls node) throws IOException {
    call(node, "SendMessage", FIFO, orderedMessage());
    call(node, "SendMessageBatch", FIFO, entries(BATCH - 1, _ -> orderedMessage()));
    take(node, FIFO, BATCH, 0);
  }

  private void publishes(SignedCalls node) throws IOException {
    for (int i = 0; i < BATCH / 2; i++) {
      node.form("sns", "Publish", "TopicArn=" + topic + "&Message=" + BODY);
    }
    for (String queue : SUBSCRIBED) {
      take(node, queue, BATCH / 2, 0);
    }
  }

  private void take(SignedCalls node, String queue, int count, int waitSeconds) throws IOException {
    String accessRequest = "'MaxNumberOfMessages':" + count + ",'WaitTimeSeconds':" + waitSeconds;
    List<String> handles = found(HANDLE, call(node, "ReceiveMessage", queue, accessRequest));
    IntFunction<String> receipt = i -> "'ReceiptHandle':'" + handles.get(i) + "'";
    if (handles.size() == 1) {
      call(node, "DeleteMessage", queue, receipt.apply(0));
    } else if (!handles.isEmpty()) {
      call(node, "DeleteMessageBatch", queue, entries(handles.size(), receipt));
    }
  }

  private static String create(SignedCalls node, String queue) throws IOException {
    return node.json("CreateQueue", "'QueueName':'" + queue + "'");
  }

  private String call(SignedCalls node, String operation, String queue, String members)
      throws IOException {
    return node.json(operation, "'QueueUrl':'" + url(queue) + "'," + members);
  }

  private static String message() {
    return "'MessageBody':'" + BODY + "'";
  }

  private String orderedMessage() {
    long number = numbers.incrementAndGet();
    return "%s,'MessageGroupId':'%s','MessageDeduplicationId':'%s'"
        .formatted(message(), number % GROUPS, number);
  }

  private static String entries(int count, IntFunction<String> members) {
    return IntStream.range(0, count)
        .mapToObj(i -> "{'Id':'" + i + "'," + members.apply(i) + "}")
        .collect(Collectors.joining(",", "'Entries':[", "]"));
  }

  private static List<String> found(Pattern pattern, String answer) {
    return pattern.matcher(answer).results().map(match -> match.group(1)).toList();
  }
}

package io.tern.fuzz;

import com.google.protobuf.ByteString;
import io.tern.definitions.ImportInput;
import io.tern.disk.RecordInput;
import io.tern.node.backup.LogObjectFile;
import io.tern.node.outbound.BucketListing;
import io.tern.node.sqs.HandleInput;
import io.tern.node.testmode.Parameters;
import io.tern.node.webhooks.BucketEvent;
import io.tern.proto.content.MessageContent;
import io.tern.protocols.AwsJsonClient;
import io.tern.protocols.MessageSearch;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import io.tern.state.Arn;
import io.tern.state.TopicName;
import io.tern.topics.envelope.SubscriptionArn;
import io.tern.topics.filter.FilterPolicy;
import io.tern.topics.filter.FilterScope;
import io.tern.topics.policy.ArnChecks;
import io.tern.topics.policy.AttributeCall;
import io.tern.topics.policy.Protocol;
import io.tern.topics.policy.SubscriptionAttributeChecks;
import io.tern.topics.policy.TopicAttributeChecks;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One parser at a time under a fuzzer that looks where each input leads. {@code fuzz.sh} names the
 * parser; whatever it throws beside its own refusals is a fault.
 */
public final class Fuzz {
  /** What can be fuzzed. */
  enum Parser {
    JSON(Fuzz::json),
    QUERY(Fuzz::query),
    KINESIS(input -> KinesisInput.read("application/x-amz-json-1.1", input)),
    CBOR(input -> KinesisInput.read("application/x-amz-cbor-1.1", input)),
    TABLES(TableInput::read),
    CLOUDWATCH(CloudWatchInput::read),
    JQ(FirehoseInput::query),
    FIREHOSE(FirehoseInput::read),
    LAMBDA(LambdaInput::read),
    SCHEDULES(input -> RuleInput.readExpression(text(input))),
    TRANSFORMERS(input -> RuleInput.readTemplate(text(input))),
    REMOTES(Fuzz::remotes),
    POLICIES(Fuzz::policies),
    FILTERS(Fuzz::filters),
    SEARCH(Fuzz::search),
    NAMES(Fuzz::names),
    HANDLES(input -> HandleInput.read(text(input))),
    IMPORTS(ImportInput::read),
    REPLIES(input -> ImportInput.readReply(text(input))),
    RECORDS(RecordInput::read),
    LISTINGS(input -> BucketListing.parse(input, "tern/")),
    EVENTS(Fuzz::events),
    ARCHIVE(LogObjectFile::decode),
    ACCESS(input -> AccessInput.read(text(input)));

    @SuppressWarnings("ImmutableEnumChecker") // It has no state.
    private final Consumer<byte[]> reader;

    Parser(Consumer<byte[]> reader) {
      this.reader = reader;
    }

    void read(byte[] input) {
      reader.accept(input);
    }
  }

  private static final WireCodec CODEC =
      new WireCodec(List.of(ServiceWire.sqs(), ServiceWire.sns(), ServiceWire.sts()));
  private static final OperationTable SQS = OperationTable.sqs();
  private static final List<String> OPERATIONS =
      List.of("SendMessage", "SendMessageBatch", "CreateQueue", "ReceiveMessage", "TagQueue");
  private static final TopicName TOPIC = new TopicName("us-east-1", "000000000000", "t.fifo");
  private static final SubscriptionAttributeChecks.Subject SUBSCRIPTION =
      new SubscriptionAttributeChecks.Subject(TOPIC, Protocol.HTTPS, "https://shop.example");

  private static Parser parser = Parser.JSON;

  private Fuzz() {}

  /** Called by the fuzzer before anything else. */
  public static void fuzzerInitialize(String[] arguments) {
    parser = Parser.valueOf(arguments[0].toUpperCase(Locale.ROOT));
  }

  /** Called by the fuzzer with each input. */
  public static void fuzzerTestOneInput(byte[] input) {
    parser.read(input);
  }

  private static void json(byte[] input) {
    for (String operation : OPERATIONS) {
      decode(Map.of("x-amz-target", "AmazonSQS." + operation), input);
    }
  }

  private static void query(byte[] input) {
    decode(Map.of("content-type", "application/x-www-form-urlencoded"), input);
  }

  private static void decode(Map<String, String> headers, byte[] body) {
    try {
      var _ = CODEC.decode(new WireRequest("POST", "/", "", headers::get, body));
    } catch (TernException refused) {
      if (refused.code().httpStatus() >= 500) {
        throw refused;
      }
    }
  }

  /** What a remote answers to a link. */
  private static void remotes(byte[] input) {
    var _ = AwsJsonClient.problem(text(input));
    AwsJsonClient client = new AwsJsonClient(SQS, input.length + 1);
    for (String operation : List.of("ReceiveMessage", "SendMessageBatch", "GetQueueAttributes")) {
      try {
        var _ = client.read(operation, input);
      } catch (TernException refused) {
        // That is its way to refuse.
      }
    }
  }

  private static void policies(byte[] input) {
    String text = text(input);
    for (String attribute :
        List.of(
            TopicAttributeChecks.POLICY,
            TopicAttributeChecks.DELIVERY_POLICY,
            TopicAttributeChecks.ARCHIVE_POLICY)) {
      var _ = TopicAttributeChecks.set(TOPIC, attribute, text);
    }
    for (String attribute :
        List.of(
            SubscriptionAttributeChecks.DELIVERY_POLICY,
            SubscriptionAttributeChecks.REDRIVE_POLICY,
            SubscriptionAttributeChecks.REPLAY_POLICY)) {
      var _ = SubscriptionAttributeChecks.set(SUBSCRIPTION, attribute, text);
    }
  }

  private static void events(byte[] input) {
    try {
      for (BucketEvent event : BucketEvent.parse(text(input), Instant.EPOCH)) {
        var _ = event.toJson("us-east-1", "000000000000", "uploads");
      }
    } catch (TernException refused) {
      // That is its way to refuse.
    }
  }

  private static void filters(byte[] input) {
    for (FilterScope scope : FilterScope.values()) {
      var _ = FilterPolicy.parse(text(input), scope);
    }
  }

  /** The first line is what is looked for, the rest a body. */
  private static void search(byte[] input) {
    String[] parts = (text(input) + "\n").split("\n", 2);
    try {
      var _ =
          new MessageSearch(parts[0])
              .finds(
                  MessageContent.newBuilder()
                      .setBodyUtf8(ByteString.copyFromUtf8(parts[1]))
                      .build(),
                  "",
                  0,
                  _ -> false);
    } catch (TernException _) {
      // It is an expression that the search does not understand.
    }
  }

  private static void names(byte[] input) {
    String text = text(input);
    var _ = Arn.queue(text);
    var _ = Arn.topic(text);
    var _ = SubscriptionArn.parse(text);
    var _ = ArnChecks.topic("TopicArn", text, "us-east-1");
    var _ = ArnChecks.subscription("SubscriptionArn", text);
    var _ = ArnChecks.endpoint("TargetArn", text);
    var _ = TopicAttributeChecks.set(TOPIC, text, AttributeCall.SET.name());
    try {
      var _ = new Parameters(text).millis("by");
    } catch (TernException refused) {
      // That is its way to refuse.
    }
  }

  private static String text(byte[] input) {
    return new String(input, StandardCharsets.UTF_8);
  }
}

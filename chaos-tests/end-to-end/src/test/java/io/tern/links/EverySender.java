package io.tern.links;

import static io.tern.events.EventClients.AT_ONCE;
import static io.tern.events.EventClients.WITHIN;
import static io.tern.events.EventClients.arn;
import static io.tern.events.EventClients.target;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.commandline.Tern;
import io.tern.events.EventClients;
import io.tern.functions.Lambda;
import io.tern.recording.MailRelay;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.firehose.FirehoseClient;
import software.amazon.awssdk.services.kinesis.KinesisClient;

/** One node with every kind of sender, all of which send to one server and one mail relay. */
final class EverySender implements AutoCloseable {
  private static final String ONE_RETRY =
      "{\"healthyRetryPolicy\":{\"numRetries\":1,\"minDelayTarget\":1,\"maxDelayTarget\":1}}";

  final Site site;
  final EventClients aws;
  private final DownstreamServer targets;
  private final MailRelay relay;
  private final FirehoseClient firehose;
  private final CloudWatchClient watch;
  private final KinesisClient kinesis;
  private final Lambda lambda;
  private final List<String> omittedFlags = new ArrayList<>();

  EverySender(ClusterSpec spec, DownstreamServer targets, MailRelay relay) {
    this.targets = targets;
    this.relay = relay;
    site =
        new Site(
            spec.withFlags(relay.nodeFlags())
                .withFlags(
                    "--lambda-url=" + targets.url(),
                    "--push-url=" + targets.url() + "/push",
                    "--sms-url=" + targets.url() + "/sms",
                    "--firehose-store=" + targets.url(),
                    "--firehose-store-buckets=lake",
                    "--delivery-access-key=key",
                    "--delivery-secret-key=secret"));
    URI endpoint = site.cluster.endpoints().getFirst();
    aws = EventClients.of(endpoint, AwsClients.key("test"));
    firehose = AwsClients.client(FirehoseClient.builder(), endpoint);
    watch = AwsClients.client(CloudWatchClient.builder(), endpoint);
    kinesis = AwsClients.client(KinesisClient.builder(), endpoint);
    lambda = Lambda.at(endpoint);
    site.tern("remote set far " + targets.url()).done();
  }

  /** Each makes a sender with a given name, which takes the bodies of messages. */
  Map<String, Function<String, Consumer<String>>> kinds() {
    Map<String, Function<String, Consumer<String>>> kinds = new TreeMap<>();
    kinds.put("alarm", this::alarm);
    kinds.put("firehose", this::deliveryStream);
    kinds.put("function", this::subscribedFunction);
    kinds.put("link", this::link);
    kinds.put("mail", this::mail);
    kinds.put("mapping", this::mapping);
    kinds.put("push", this::push);
    kinds.put("rule", this::rule);
    kinds.put("schedule", this::schedule);
    kinds.put("sms", this::textMessage);
    kinds.put("stream", this::streamMapping);
    kinds.put("subscription", this::subscription);
    return kinds;
  }

  /** One device, phone and mailbox, each of which takes the bodies of messages. */
  Map<String, Consumer<String>> recipients(String name) {
    String device = device(application("push0"), name);
    return new TreeMap<>(
        Map.of(
            "push", body -> site.sns().publish(r -> r.targetArn(device).message(body)),
            "sms", body -> site.sns().publish(r -> r.phoneNumber("+15550199").message(body)),
            "mail", mail(name)));
  }

  /** Sends a push that the gateway accepts to a device of that application. */
  void pushTo(String application) {
    site.sns().publish(r -> r.targetArn(device(application(application), "live")).message("m"));
  }

  /** Needs {@code --test-mode}. */
  void advanceAMinute() {
    Tern.execute("test", "advance", "1m", "--url=" + site.cluster.endpoints().getFirst()).done();
  }

  /** Restarts the node with all of its first options but these. */
  void restartWithout(List<String> options) {
    NodeProcess node = site.cluster.node(0);
    var _ = node.stop();
    node.reconfigure(flags -> {
      List<String> all = new ArrayList<>(flags);
      all.addAll(omittedFlags);
      omittedFlags.clear();
      all.stream()
          .filter(flag -> options.contains(flag.split("=", -1)[0]))
          .forEach(omittedFlags::add);
      all.removeAll(omittedFlags);
      return all;
    });
    node.start();
    node.awaitReady();
  }

  @Override
  public void close() {
    aws.close();
    firehose.close();
    watch.close();
    kinesis.close();
    site.close();
  }

  private Consumer<String> subscription(String name) {
    String topic = site.topic(name);
    site.sns()
        .subscribe(r ->
            r.topicArn(topic)
                .protocol("http")
                .endpoint(targets.url() + "/" + name)
                .attributes(Map.of("DeliveryPolicy", ONE_RETRY, "RawMessageDelivery", "true")));
    String token = await().atMost(WITHIN).until(targets.tokens::poll, Objects::nonNull);
    site.sns().confirmSubscription(r -> r.topicArn(topic).token(token));
    return body -> site.sns().publish(r -> r.topicArn(topic).message(body));
  }

  private Consumer<String> rule(String name) {
    aws.rule(name, t -> t.arn(function(name)).retryPolicy(p -> p.maximumRetryAttempts(1)));
    return body -> aws.put(name, "{\"a\":\"" + body + "\"}");
  }

  /** Each sender has a group of its own, because metrics count by group. */
  private Consumer<String> schedule(String name) {
    aws.scheduler().createScheduleGroup(r -> r.name(name));
    return body -> {
      var target =
          target(function(name))
              .input('"' + body + '"')
              .retryPolicy(p -> p.maximumRetryAttempts(1));
      var request = EventClients.request(body.replaceAll("[<>]", ""), AT_ONCE, target);
      aws.scheduler().createSchedule(request.groupName(name).build());
    };
  }

  private Consumer<String> alarm(String name) {
    return body -> {
      watch.putMetricAlarm(r ->
          r.alarmName(body)
              .namespace("shop")
              .metricName("errors")
              .statistic("Sum")
              .period(60)
              .evaluationPeriods(1)
              .threshold(0.0)
              .comparisonOperator("GreaterThanThreshold")
              .alarmActions(function(name)));
      watch.setAlarmState(r -> r.alarmName(body).stateValue("ALARM").stateReason("test"));
    };
  }

  private Consumer<String> mapping(String name) {
    Consumer<String> sender = queueWithOneReceive(name);
    lambda
        .api()
        .createEventSourceMapping(
            r -> r.eventSourceArn(arn("sqs", name)).functionName(name).batchSize(1));
    return sender;
  }

  private Consumer<String> link(String name) {
    Consumer<String> sender = queueWithOneReceive(name);
    site.tern("link push " + name + " --to far").done();
    return sender;
  }

  private Consumer<String> queueWithOneReceive(String name) {
    String url =
        Site.queue(
            site.sqs(),
            name,
            Map.of(
                "RedrivePolicy",
                "{\"maxReceiveCount\":1,\"deadLetterTargetArn\":\""
                    + aws.queue("letters")
                    + "\"}"));
    return body -> site.sqs().sendMessage(r -> r.queueUrl(url).messageBody(body));
  }

  private Consumer<String> deliveryStream(String name) {
    firehose.createDeliveryStream(r ->
        r.deliveryStreamName(name)
            .httpEndpointDestinationConfiguration(http ->
                http.endpointConfiguration(to -> to.url(targets.url() + "/" + name))
                    .retryOptions(retries -> retries.durationInSeconds(1))
                    .bufferingHints(hints -> hints.sizeInMBs(1).intervalInSeconds(0))
                    .s3Configuration(s3 ->
                        s3.roleARN("arn:aws:iam::000000000000:role/unused")
                            .bucketARN("arn:aws:s3:::lake"))));
    return body ->
        firehose.putRecord(r ->
            r.deliveryStreamName(name)
                .record(record -> record.data(SdkBytes.fromUtf8String(body))));
  }

  private Consumer<String> streamMapping(String name) {
    kinesis.createStream(r -> r.streamName(name).shardCount(1));
    lambda
        .api()
        .createEventSourceMapping(r ->
            r.eventSourceArn(arn("kinesis", "stream/" + name))
                .functionName(name)
                .startingPosition("TRIM_HORIZON")
                .batchSize(1)
                .maximumRetryAttempts(1));
    return body ->
        kinesis.putRecord(
            r -> r.streamName(name).partitionKey("k").data(SdkBytes.fromUtf8String(body)));
  }

  private Consumer<String> subscribedFunction(String name) {
    String topic = site.topic(name);
    site.sns().subscribe(r -> r.topicArn(topic).protocol("lambda").endpoint(function(name)));
    return body -> site.sns().publish(r -> r.topicArn(topic).message(body));
  }

  private Consumer<String> mail(String name) {
    String topic = site.topic(name);
    site.sns().subscribe(r -> r.topicArn(topic).protocol("email").endpoint(name + "@example.com"));
    String token = await().atMost(WITHIN).until(relay.tokens()::poll, Objects::nonNull);
    site.sns().confirmSubscription(r -> r.topicArn(topic).token(token));
    return body -> site.sns().publish(r -> r.topicArn(topic).message(body));
  }

  private Consumer<String> textMessage(String name) {
    return body -> site.sns().publish(r -> r.phoneNumber("+15550100").message(body).subject(name));
  }

  /** Each message is the token of a device of its own. */
  private Consumer<String> push(String name) {
    String application = application(name);
    return token -> site.sns().publish(r -> r.targetArn(device(application, token)).message("m"));
  }

  /** Subscribes devices with these tokens to a topic. The result publishes to it. */
  Runnable broadcast(String name, List<String> tokens) {
    String application = application(name);
    String topic = site.topic(name);
    for (String token : tokens) {
      site.sns()
          .subscribe(
              r -> r.topicArn(topic).protocol("application").endpoint(device(application, token)));
    }
    return () -> site.sns().publish(r -> r.topicArn(topic).message("m"));
  }

  List<String> disabledTokens() {
    return site.sns().listPlatformApplicationsPaginator().platformApplications().stream()
        .flatMap(application ->
            site
                .sns()
                .listEndpointsByPlatformApplicationPaginator(
                    r -> r.platformApplicationArn(application.platformApplicationArn()))
                .endpoints()
                .stream())
        .filter(device -> "false".equals(device.attributes().get("Enabled")))
        .map(device -> device.attributes().getOrDefault("Token", ""))
        .toList();
  }

  private String application(String name) {
    return site.sns()
        .createPlatformApplication(
            r -> r.name(name).platform("GCM").attributes(Map.of("PlatformCredential", "key")))
        .platformApplicationArn();
  }

  private String device(String application, String token) {
    return site.sns()
        .createPlatformEndpoint(r -> r.platformApplicationArn(application).token(token))
        .endpointArn();
  }

  private static String function(String name) {
    return arn("lambda", "function:" + name);
  }
}

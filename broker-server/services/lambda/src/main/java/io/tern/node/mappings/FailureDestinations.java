package io.tern.node.mappings;

import static io.tern.node.mappings.LambdaError.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.Failures;
import io.tern.node.api.OperationHandlers;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.outbound.Bucket;
import io.tern.node.outbound.Egress;
import io.tern.node.outbound.TrustedCertificates;
import io.tern.node.readers.DeliveryFailure;
import io.tern.node.service.NodeContext;
import io.tern.proto.sns.PublishRequest;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.TopicName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks the failure destinations of mappings, and sends to them: queues, topics and buckets. */
public final class FailureDestinations implements StreamMapping.FailureDestination {
  private static final Duration UPLOAD_TIMEOUT = Duration.ofSeconds(30);
  private static final Pattern BUCKET = Pattern.compile("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");

  /** Building the tables takes time, so a node that sends nothing does not. */
  private static final class Operations {
    static final Operation SEND =
        Objects.requireNonNull(OperationTable.sqs().byAction("SendMessage"));
    static final Operation PUBLISH =
        Objects.requireNonNull(OperationTable.sns().byAction("Publish"));

    private Operations() {}
  }

  private final NodeContext node;
  private final CompletableFuture<OperationHandlers> handlers = new CompletableFuture<>();
  private @Nullable Bucket store;

  FailureDestinations(NodeContext node) {
    this.node = node;
  }

  /** Sends with these handlers of SQS and SNS from now on, without their permission check. */
  public void sendWith(OperationHandlers operations) {
    handlers.complete(new OperationHandlers(OperationTable.TERN).and(operations));
  }

  /**
   * Checks the mapping's destination, if it has one, by the mirror.
   *
   * @throws io.tern.protocols.TernException if nothing could be sent there
   */
  public void check(Mapping mapping) {
    String arn = mapping.failureDestination();
    Optional<String> bucket = bucket(arn);
    if (bucket.isPresent()) {
      require(
          allowedStore(bucket.get()).isPresent(),
          "The bucket " + bucket.get() + " is not among those of --firehose-store-buckets.");
    } else if (!arn.isEmpty()) {
      Optional<QueueName> queue = Arn.queue(arn);
      Optional<TopicName> topic = Arn.topic(arn);
      require(
          (queue.isPresent() || topic.isPresent()) && !Arn.isFifo(arn),
          "The failure destination must be a standard queue, a standard topic or a bucket.");
      Arn parts = Arn.split(arn).orElseThrow();
      require(
          parts.account().equals(mapping.account()) && parts.region().equals(mapping.region()),
          "The failure destination must be in the account and region of the mapping.");
      require(
          queue.flatMap(node.mirror()::find).isPresent()
              || topic.flatMap(node.mirror()::topic).isPresent(),
          "The destination ARN " + arn + " is invalid: it does not exist.");
    }
  }

  @Override
  public void send(FailedRecords records) throws DeliveryFailure, InterruptedException {
    Mapping mapping = records.mapping();
    String arn = mapping.failureDestination();
    Optional<String> bucket = bucket(arn);
    try {
      if (bucket.isPresent()) {
        store(bucket.get())
            .put(bucket.get() + "/" + records.objectName(), records.document(true).array());
      } else {
        sendText(mapping, new String(records.document(false).array(), UTF_8));
      }
    } catch (IOException | RuntimeException failure) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      String reason =
          Egress.reason(failure instanceof IOException ? failure : Failures.told(failure));
      throw new DeliveryFailure("Sending to the failure destination " + arn + ": " + reason);
    }
  }

  private void sendText(Mapping mapping, String text) throws InterruptedException {
    String arn = mapping.failureDestination();
    QueueName queue = Arn.queue(arn).orElse(null);
    Message request =
        queue == null
            ? PublishRequest.newBuilder().setTopicArn(arn).setMessage(text).build()
            : SendMessageRequest.newBuilder()
                .setQueueUrl("/" + queue.account() + "/" + queue.name())
                .setMessageBody(text)
                .build();
    Caller caller = Caller.ofService("lambda.amazonaws.com", mapping.account(), mapping.region());
    Operation operation = queue == null ? Operations.PUBLISH : Operations.SEND;
    var _ =
        FunctionCalls.await(handlers.thenCompose(all -> all.handle(operation, caller, request)));
  }

  private static Optional<String> bucket(String arn) {
    return Arn.parse("s3", arn).map(Arn::resource).filter(BUCKET.asMatchPredicate());
  }

  private Optional<DeliveryConfig.Store> allowedStore(String bucket) {
    return Optional.ofNullable(node.config().delivery().firehose().store())
        .filter(given -> given.allows(bucket));
  }

  private synchronized Bucket store(String bucket) throws IOException {
    DeliveryConfig.Store given =
        allowedStore(bucket)
            .orElseThrow(() -> new IOException("this node's --firehose-store-buckets lacks it"));
    if (store == null) {
      Path authorities = node.config().delivery().authorities();
      store =
          new Bucket(
              given.url(),
              given.credentials(),
              UPLOAD_TIMEOUT,
              authorities == null ? null : TrustedCertificates.context(authorities));
    }
    return store;
  }
}

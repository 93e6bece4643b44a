package io.tern.node.trace;

import com.google.protobuf.Empty;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.service.NodeContext;
import io.tern.proto.trace.ListRecordingsRequest;
import io.tern.proto.trace.ListRecordingsResult;
import io.tern.proto.trace.RecordQueueRequest;
import io.tern.proto.trace.RecordQueueResult;
import io.tern.proto.trace.RecordTopicRequest;
import io.tern.proto.trace.RecordTopicResult;
import io.tern.proto.trace.Recording;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.TopicName;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The operations that start, stop and list recordings. */
final class RecordingApi {
  private final NodeContext node;
  private final CatalogueMirror mirror;
  private final QueueDirectory directory;
  private final RequestAuthorizer authorizer;
  private final CatalogueEdits edits;

  RecordingApi(NodeContext node, RequestAuthorizer authorizer) {
    this.node = node;
    this.mirror = node.mirror();
    this.directory = node.directory();
    this.authorizer = authorizer;
    this.edits = new CatalogueEdits(node.router(), mirror, _ -> {}, "the recordings");
  }

  void addTo(OperationHandlers table) {
    table.add("RecordQueue", RecordQueueRequest.class, this::recordQueue);
    table.add("RecordTopic", RecordTopicRequest.class, this::recordTopic);
    table.add("ListRecordings", ListRecordingsRequest.class, (caller, _) -> list(caller));
  }

  private CompletableFuture<RecordQueueResult> recordQueue(
      Caller caller, RecordQueueRequest request) {
    return directory
        .fresh(caller, directory.named(caller, request.getQueueUrl()))
        .thenCompose(queue ->
            set(
                caller,
                Arn.of(directory.region(), queue.name()),
                queue.queue().number(),
                request.getSeconds()))
        .thenApply(recording -> RecordQueueResult.newBuilder().setRecording(recording).build());
  }

  private CompletableFuture<RecordTopicResult> recordTopic(
      Caller caller, RecordTopicRequest request) {
    TopicName name =
        Arn.topic(request.getTopicArn())
            .orElseThrow(() -> Replies.invalid("TopicArn must be the ARN of a topic."));
    return directory
        .upToDate(caller)
        .thenApply(
            _ -> mirror.topic(name).orElseThrow(() -> new TernException(ErrorCode.TOPIC_NOT_FOUND)))
        .thenCompose(
            topic -> set(caller, Arn.of(name), topic.topic().number(), request.getSeconds()))
        .thenApply(recording -> RecordTopicResult.newBuilder().setRecording(recording).build());
  }

  private CompletableFuture<Recording> set(Caller caller, String arn, long resource, int seconds) {
    if (seconds < 0 || seconds > TraceLimits.RECORDING_SECONDS) {
      throw Replies.invalid(
          "A recording can last from 1 to "
              + TraceLimits.RECORDING_SECONDS
              + " seconds (one day).");
    }
    return edits
        .edit(caller, () -> directory.upToDate(caller).thenApply(_ -> edit(arn, resource, seconds)))
        .thenCompose(recording -> caller.bringHome(informLeaders()).thenApply(_ -> recording));
  }

  private Edit<Recording> edit(String arn, long resource, int seconds) {
    long nowMillis = node.clock().wallMillis();
    long revision =
        mirror.resource(RecordingSwitch.KEY).map(ResourceDefinition::revision).orElse(0L);
    List<RecordingSwitch> all = new ArrayList<>(RecordingSwitch.all(mirror));
    Optional<RecordingSwitch> running =
        all.stream()
            .filter(each -> each.arn().equals(arn) && each.isOn(mirror, nowMillis))
            .findFirst();
    RecordingSwitch next =
        new RecordingSwitch(
            arn,
            resource,
            running.map(RecordingSwitch::startMillis).orElse(nowMillis),
            nowMillis + 1_000L * seconds);
    if (seconds == 0 && running.isEmpty()) {
      return Edit.none(next.shown());
    }
    all.removeIf(each -> each.arn().equals(arn));
    if (all.size() >= TraceLimits.RECORDINGS) {
      all.remove(
          all.stream()
              .filter(each -> !each.isOn(mirror, nowMillis))
              .min(Comparator.comparingLong(RecordingSwitch::endMillis))
              .orElseThrow(() ->
                  Replies.invalid(
                      "A cluster can run at most "
                          + TraceLimits.RECORDINGS
                          + " recordings. Stop one first.")));
    }
    all.add(next);
    return new Edit<>(
        new PutResource(RecordingSwitch.KEY, revision, RecordingSwitch.attributes(all)),
        next.shown());
  }

  /** So that the caller's next message is recorded. A leader that is away learns it by itself. */
  private CompletableFuture<Void> informLeaders() {
    return CompletableFuture.allOf(
            mirror.cluster().existing().stream()
                .map(
                    each -> node.router().ask(each, TraceTask.CATCH_UP, Empty.getDefaultInstance()))
                .toArray(CompletableFuture<?>[]::new))
        .exceptionally(_ -> null);
  }

  private CompletableFuture<ListRecordingsResult> list(Caller caller) {
    MessageTraces.requireKey(caller, authorizer);
    return directory
        .upToDate(caller)
        .thenApply(_ ->
            ListRecordingsResult.newBuilder()
                .setEverything(node.config().testMode())
                .addAllRecordings(
                    RecordingSwitch.all(mirror).stream()
                        .filter(each ->
                            each.isOn(mirror, node.clock().wallMillis()) && isVisible(caller, each))
                        .map(RecordingSwitch::shown)
                        .toList())
                .build());
  }

  private boolean isVisible(Caller caller, RecordingSwitch recording) {
    return recording
        .queue(mirror)
        .map(queue -> AccessRequest.of("sqs:GetQueueAttributes", caller.region(), queue))
        .or(() ->
            recording.topic(mirror).map(topic -> AccessRequest.of("sns:GetTopicAttributes", topic)))
        .filter(request -> authorizer.allows(caller, request))
        .isPresent();
  }
}

package io.tern.node.sns;

import io.tern.disk.MessageReader;
import io.tern.disk.StoredBody;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import io.tern.proto.console.ArchivedMessage;
import io.tern.proto.console.SearchArchiveRequest;
import io.tern.proto.console.SearchArchiveResult;
import io.tern.proto.content.ContentAttribute;
import io.tern.proto.content.MessageContent;
import io.tern.proto.content.TopicMessage;
import io.tern.proto.peer.ArchiveCall;
import io.tern.protocols.MessageSearch;
import io.tern.state.TopicId;
import io.tern.state.limits.BrowseLimits;
import io.tern.state.limits.GrpcLimits;
import io.tern.state.partition.PartitionMachine;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Searches the archives of topics at the leaders of their homes. */
record ArchiveSearch(NodeContext node) implements LeaderComponent, LeaderTask {
  static final LeaderCall<ArchiveCall, SearchArchiveResult> CALL =
      LeaderCall.of(
          "topics.search-archive",
          Codec.of(ArchiveCall.parser()),
          Codec.of(SearchArchiveResult.parser()),
          (term, call, _) -> term.leaderTask(ArchiveSearch.class).search(term, call));

  @Override
  public void join(LeaderTerm term) {
    if (!term.partition().isCatalogue()) {
      term.add(this);
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(CALL);
  }

  /**
   * Older bodies may be there for the sake of subscribed queues, and are no part of the archive.
   */
  private CompletableFuture<SearchArchiveResult> search(LeaderTerm term, ArchiveCall call) {
    TopicId topic = new TopicId(call.getTopic());
    return term.inspect(machine -> ((PartitionMachine) machine).firstArchived(topic))
        .thenCompose(first ->
            node.scans()
                .read(() ->
                    page(
                        term.rows(),
                        topic,
                        Math.max(first - 1, call.getSearch().getBeyond()),
                        call.getSearch())));
  }

  private SearchArchiveResult page(
      MessageReader rows, TopicId topic, long beyond, SearchArchiveRequest request) {
    MessageSearch search = new MessageSearch(request.getContains());
    int most = request.getMaxMessages() == 0 ? GrpcLimits.PEEK_MESSAGES : request.getMaxMessages();
    long endNanos =
        node.clock().monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(BrowseLimits.BROWSE_MILLIS);
    SearchArchiveResult.Builder result = SearchArchiveResult.newBuilder().setNext(beyond);
    long foundBytes = 0;
    while (true) {
      List<StoredBody> bodies =
          rows.bodies(
              topic, result.getNext() + 1, BrowseLimits.BROWSE_TURN_ROWS, GrpcLimits.PEEK_BYTES);
      if (bodies.isEmpty()) {
        return result.clearNext().build();
      }
      for (StoredBody body : bodies) {
        TopicMessage message = node.mirror().keyring().messages().ofTopic(body.content());
        if (search.finds(
            asContent(message), message.getGroup(), message.getPublishedMillis(), _ -> false)) {
          result.addMessages(shown(body.number(), message));
          foundBytes += body.content().size();
        }
        result.setNext(body.number()).setLookedAt(result.getLookedAt() + 1);
        if (result.getMessagesCount() == most
            || foundBytes >= GrpcLimits.PEEK_BYTES
            || node.clock().monotonicNanos() - endNanos > 0) {
          return result.build();
        }
      }
    }
  }

  private static MessageContent asContent(TopicMessage message) {
    return MessageContent.newBuilder()
        .setIdHigh(message.getIdHigh())
        .setIdLow(message.getIdLow())
        .setBodyUtf8(message.getMessageBytes())
        .addAllAttributes(message.getAttributesList())
        .addAttributes(
            ContentAttribute.newBuilder().setName("Subject").setText(message.getSubject()))
        .build();
  }

  private static ArchivedMessage shown(long number, TopicMessage message) {
    return ArchivedMessage.newBuilder()
        .setNumber(number)
        .setMessageId(new UUID(message.getIdHigh(), message.getIdLow()).toString())
        .setPublishedMillis(message.getPublishedMillis())
        .setGroup(message.getGroup())
        .setMessage(message.getMessage())
        .build();
  }
}

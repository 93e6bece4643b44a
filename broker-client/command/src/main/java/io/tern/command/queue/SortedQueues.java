package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Listed;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.proto.console.ListQueueFiguresRequest;
import io.tern.proto.console.ListQueueFiguresRequest.Sort;
import io.tern.proto.console.ListQueueFiguresResult;
import io.tern.proto.console.QueueFigures;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What {@code tern queue list --sort} shows: pages that the node has sorted. */
final class SortedQueues {
  static final String ORDERS = "name, waiting, in-flight, delayed, oldest, sent or deleted";

  private static final List<String> HEADINGS =
      List.of("QUEUE", "READY", "IN FLIGHT", "DELAYED", "OLDEST (S)", "SENT/MIN", "DELETED/MIN");

  private SortedQueues() {}

  /**
   * The order of that name.
   *
   * @throws CommandFailure when there is none
   */
  static Sort order(String word) {
    return Stream.of(Sort.values())
        .filter(sort ->
            sort != Sort.UNRECOGNIZED && sort.name().replace('_', '-').equalsIgnoreCase(word))
        .findFirst()
        .orElseThrow(() -> CommandFailure.usage("--sort must be " + ORDERS));
  }

  static Answer list(Session session, Sort order, String prefix, int most) {
    Listed<QueueFigures> listed =
        Listed.first(most, List.copyOf(fetch(session, order, prefix, most)));
    List<QueueFigures> shown = listed.rows();
    return listed.answer(
        new Table(HEADINGS, shown.stream().map(SortedQueues::row).toList()),
        "no queues",
        "queues",
        shown.stream().map(SortedQueues::value).toList());
  }

  /** Figures may change between two pages; no queue is shown twice for that. */
  private static Collection<QueueFigures> fetch(
      Session session, Sort order, String prefix, int most) {
    Map<String, QueueFigures> found = new LinkedHashMap<>();
    ListQueueFiguresRequest.Builder request =
        ListQueueFiguresRequest.newBuilder().setSort(order).setContains(prefix);
    long seen = 0;
    ListQueueFiguresResult page;
    do {
      page = session.console().listQueueFigures(request.build());
      page.getQueuesList().stream()
          .filter(queue -> queue.getName().startsWith(prefix))
          .forEach(queue -> found.putIfAbsent(queue.getName(), queue));
      seen += page.getQueuesCount();
      request.setPage(request.getPage() + 1);
    } while (found.size() <= most && page.getQueuesCount() > 0 && seen < page.getMatching());
    return found.values();
  }

  private static List<String> row(QueueFigures queue) {
    Stream<String> figures =
        Stream.of(
                queue.getVisible(),
                queue.getInFlight(),
                queue.getDelayed(),
                queue.getOldestSeconds(),
                queue.getSent(),
                queue.getDeleted())
            .map(figure -> queue.getUnknown() ? "?" : figure.toString());
    return Stream.concat(Stream.of(queue.getName()), figures).toList();
  }

  private static Value value(QueueFigures queue) {
    Value.Fields named = Value.fields().with("name", queue.getName());
    return queue.getUnknown()
        ? named
        : named
            .with(
                "messages",
                new Counts(queue.getVisible(), queue.getInFlight(), queue.getDelayed()).fields())
            .with("oldestSeconds", queue.getOldestSeconds())
            .with("sent", queue.getSent())
            .with("deleted", queue.getDeleted());
  }
}

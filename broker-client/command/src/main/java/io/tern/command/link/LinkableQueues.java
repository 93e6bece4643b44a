package io.tern.command.link;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.StatusRuntimeException;
import io.tern.proto.links.Link;
import io.tern.proto.links.ListRemoteQueuesRequest;
import io.tern.proto.sqs.GetQueueAttributesRequest;
import io.tern.proto.sqs.GetQueueAttributesResult;
import io.tern.support.rpc.AccountLinks;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.RpcLimits;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Finds the queues that a command on many links covers, and those that it would leave behind. */
record LinkableQueues(Session session, LinkChoice choice) {
  /** How a cluster names the buffer queue of a topic's link, which has that link for good. */
  private static final Predicate<String> BUFFER =
      Pattern.compile("link-[\\w-]+-[0-9a-f]{12}(\\.fifo)?").asMatchPredicate();

  /** The name at the end of a redrive policy's ARN. */
  private static final Pattern TARGET = Pattern.compile("\"arn:[^\"]*:([\\w.-]+)\"");

  List<String> local() {
    return matching(prefix ->
        QueueNames.urls(session, prefix, RpcLimits.LISTED).stream().map(QueueNames::of).toList());
  }

  List<String> at(String remote) {
    return matching(prefix ->
        session
            .links()
            .listRemoteQueues(
                ListRemoteQueuesRequest.newBuilder().setRemote(remote).setPrefix(prefix).build())
            .getNamesList());
  }

  private List<String> matching(Function<String, List<String>> list) {
    return choice.prefixes().stream()
        .flatMap(prefix -> list.apply(prefix).stream())
        .filter(name -> choice.matches(name, name) && !BUFFER.test(name))
        .distinct()
        .sorted()
        .toList();
  }

  /** The local queues that a prefix selects, and that have no link. */
  List<String> unlinked() {
    return choice.prefixes().isEmpty() ? List.of() : withoutLinks(this::local);
  }

  /** Names the queues that a prefix selects at the remotes of pull links, and that have no link. */
  void noteUnpulled(LinkJob job) {
    if (choice.prefixes().isEmpty()) {
      return;
    }
    List<Link> links = AccountLinks.list(session);
    links.stream()
        .filter(link -> link.getKind() == Link.Kind.PULL)
        .map(Link::getRemote)
        .distinct()
        .forEach(remote -> {
          try {
            List<String> left = new ArrayList<>(at(remote));
            links.stream()
                .filter(link -> link.getRemote().equals(remote))
                .forEach(link -> left.remove(QueueNames.of(link.getRemoteQueue())));
            job.note(
                "these queues of " + remote + " have no link, so their messages stay there", left);
          } catch (StatusRuntimeException _) {
            job.note("queues without a link could not be looked for at", List.of(remote));
          }
        });
  }

  /** The dead-letter queues of these local queues that have no link. */
  List<String> unlinkedDeadLetterQueues(List<String> queues) {
    return withoutLinks(() ->
        session.each(queues, this::redrivePolicy).stream()
            .flatMap(Optional::stream)
            .flatMap(result ->
                TARGET.matcher(result.getAttributesOrDefault("RedrivePolicy", "")).results())
            .map(found -> found.group(1))
            .toList());
  }

  private ListenableFuture<GetQueueAttributesResult> redrivePolicy(String queue) {
    return session
        .sqsAtOnce()
        .getQueueAttributes(
            GetQueueAttributesRequest.newBuilder()
                .setQueueUrl(queue)
                .addAttributeNames("RedrivePolicy")
                .build());
  }

  /** It is only advice, so a caller who may not look gets none. */
  private List<String> withoutLinks(Supplier<List<String>> queues) {
    try {
      Set<String> left = new TreeSet<>(queues.get());
      AccountLinks.list(session).forEach(link -> left.remove(link.getQueue()));
      return List.copyOf(left);
    } catch (StatusRuntimeException refusal) {
      if (!Failures.isDenied(refusal)) {
        throw refusal;
      }
      return List.of();
    }
  }
}

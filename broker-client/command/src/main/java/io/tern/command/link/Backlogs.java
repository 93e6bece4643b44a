package io.tern.command.link;

import io.tern.proto.links.DescribeLinkRequest;
import io.tern.proto.links.DescribeLinkResult;
import io.tern.proto.links.LinkStatus;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Counts the messages in the sources of links. */
final class Backlogs {
  private Backlogs() {}

  /** The status of each link, with a fresh count; empty for a link that does not exist. */
  static List<Optional<LinkStatus>> count(Session session, List<String> names) {
    return session.each(names, name -> session.linksAtOnce().describeLink(question(name))).stream()
        .map(answer -> answer.map(DescribeLinkResult::getStatus))
        .toList();
  }

  /** The same, but a link that is missing is asked for again, for the cluster's own error. */
  static List<LinkStatus> ofExisting(Session session, List<String> names) {
    List<Optional<LinkStatus>> found = count(session, names);
    return IntStream.range(0, names.size())
        .mapToObj(i ->
            found
                .get(i)
                .orElseGet(() -> session.links().describeLink(question(names.get(i))).getStatus()))
        .toList();
  }

  private static DescribeLinkRequest question(String name) {
    return DescribeLinkRequest.newBuilder().setName(name).build();
  }

  static boolean isEmpty(LinkStatus status) {
    return status.hasBacklog() && status.getBacklog() == 0;
  }

  /** A sentence for each source that is not known to be empty. */
  static List<String> problems(List<LinkStatus> links) {
    return links.stream()
        .filter(status -> !isEmpty(status))
        .map(status ->
            "the source of link \"%s\" %s; the link's state is %s%s"
                .formatted(
                    status.getLink().getName(),
                    status.hasBacklog()
                        ? "still has " + status.getBacklog() + " messages"
                        : "cannot be counted",
                    ShownLink.word(status.getState()),
                    status.getProblem().isEmpty() ? "" : ": " + status.getProblem()))
        .toList();
  }
}

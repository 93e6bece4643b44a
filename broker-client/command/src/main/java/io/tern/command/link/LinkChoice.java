package io.tern.command.link;

import io.tern.proto.links.Link;
import io.tern.support.CommandFailure;
import io.tern.support.Printable;
import io.tern.support.rpc.AccountLinks;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The queues or links that a command works on: some names, or all that begin with a prefix. */
final class LinkChoice {
  enum Type {
    STANDARD,
    FIFO
  }

  @CommandLine.Parameters(
      paramLabel = "NAME",
      arity = "1..*",
      description =
          "One or more names, 'PREFIX*' for all that begin with it, or '*' for all of the account.")
  private List<String> names = List.of();

  @CommandLine.Option(
      names = "--only",
      paramLabel = "TYPE",
      description = "Makes * match only standard or only fifo queues.")
  private @Nullable Type only;

  @CommandLine.Option(
      names = "--except",
      paramLabel = "NAME",
      split = ",",
      description = "Names or prefixes with * that are left out of what * matches.")
  private List<String> exceptions = List.of();

  /** Whether just one name was given, whose answer is not a list. */
  boolean isSingle() {
    return names.size() == 1 && prefixes().isEmpty();
  }

  List<String> prefixes() {
    return names.stream().flatMap(name -> prefix(name).stream()).toList();
  }

  /** Whether a prefix selects the queue or link of that name, which is or has that queue. */
  boolean matches(String name, String queue) {
    return prefixes().stream().anyMatch(name::startsWith)
        && (only == null || (only == Type.FIFO) == queue.endsWith(".fifo"))
        && exceptions.stream()
            .noneMatch(each -> prefix(each).map(name::startsWith).orElse(each.equals(name)));
  }

  /** The names that were given in full, and then these matches. */
  List<String> with(List<String> matches) {
    return Stream.concat(names.stream().filter(name -> prefix(name).isEmpty()), matches.stream())
        .distinct()
        .toList();
  }

  /** The same, but a prefix without a match is a mistake, which would leave messages behind. */
  List<String> withSome(List<String> matches, String what) {
    for (String prefix : prefixes()) {
      if (matches.stream().noneMatch(name -> name.startsWith(prefix))) {
        throw CommandFailure.refused("no %s matches '%s*'".formatted(what, Printable.cell(prefix)));
      }
    }
    return with(matches);
  }

  /**
   * The account's pull and push links that a prefix selects. Those of topics follow subscriptions.
   */
  List<String> matchingLinks(Session session) {
    return prefixes().isEmpty()
        ? List.of()
        : AccountLinks.list(session).stream()
            .filter(link ->
                link.getKind() != Link.Kind.TOPIC && matches(link.getName(), link.getQueue()))
            .map(Link::getName)
            .toList();
  }

  List<String> links(Session session) {
    return withSome(matchingLinks(session), "link");
  }

  private static Optional<String> prefix(String name) {
    return name.endsWith("*")
        ? Optional.of(name.substring(0, name.length() - 1))
        : Optional.empty();
  }
}

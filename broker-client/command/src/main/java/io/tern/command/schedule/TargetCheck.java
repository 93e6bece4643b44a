package io.tern.command.schedule;

import io.grpc.StatusRuntimeException;
import io.tern.definitions.setup.ShortArns;
import io.tern.proto.console.ListResourcesRequest;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds targets that cannot work. The APIs accept them, as AWS does, and fail only on delivery. */
public final class TargetCheck {
  private TargetCheck() {}

  /**
   * Empty if no problem is known. Only resources of the caller's account and region are checked.
   *
   * @param targets ARNs, which may be short
   */
  public static String problem(Session session, List<String> targets) {
    return check(session, targets, target -> deduplicationProblem(session, target));
  }

  /** Like {@link #problem}, for resources that need only exist. */
  public static String missing(Session session, List<String> resources) {
    return check(session, resources, _ -> Optional.empty());
  }

  private static String check(
      Session session, List<String> targets, Function<String, Optional<String>> ifFound) {
    try {
      ShortArns arns = ShortArns.of(session);
      return targets.stream()
          .map(arns::shortened)
          .filter(target -> target.matches("(queue|topic|stream|firehose):.*"))
          .flatMap(target ->
              exists(session, arns.expanded(target))
                  ? ifFound.apply(target).stream()
                  : Stream.of(target + " was not found."))
          .collect(Collectors.joining(" "));
    } catch (StatusRuntimeException _) {
      // Naming a target needs no permission to read it.
      return "";
    }
  }

  private static boolean exists(Session session, String arn) {
    return session
            .console()
            .listResources(
                ListResourcesRequest.newBuilder().setArn(arn).setWithoutStatus(true).build())
            .getResourcesCount()
        > 0;
  }

  private static Optional<String> deduplicationProblem(Session session, String target) {
    if (!target.matches("queue:.*\\.fifo")) {
      return Optional.empty();
    }
    String name = QueueNames.of(target);
    return QueueNames.find(session, name)
        .filter(url ->
            !"true".equals(QueueNames.attributes(session, url).get("ContentBasedDeduplication")))
        .map(_ ->
            target
                + " refuses the messages until you run 'tern queue update "
                + name
                + " --content-based-deduplication'.");
  }
}

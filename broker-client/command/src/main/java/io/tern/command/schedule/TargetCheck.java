package io.tern.command.schedule;

import io.grpc.StatusRuntimeException;
import io.tern.definitions.setup.ShortArns;
import io.tern.proto.console.ListResourcesRequest;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds targets that cannot work. The APIs accept them, as AWS does, and fail only on delivery. */
public final class TargetCheck {
  private TargetCheck() {}

  /**
   * Empty if no problem is known. Only resources of the caller's account and region are checked.
   *
   * @param targets ARNs, which may be short
   */
  public static String problem(Session session, List<String> targets) {
    try {
      ShortArns arns = ShortArns.of(session);
      return targets.stream()
          .map(arns::shortened)
          .filter(target -> target.matches("(queue|topic|stream|firehose):.*"))
          .flatMap(target -> problem(session, target, arns.expanded(target)).stream())
          .collect(Collectors.joining(" "));
    } catch (StatusRuntimeException _) {
      // Naming a target needs no permission to read it.
      return "";
    }
  }

  private static Optional<String> problem(Session session, String target, String arn) {
    if (session
            .console()
            .listResources(
                ListResourcesRequest.newBuilder().setArn(arn).setWithoutStatus(true).build())
            .getResourcesCount()
        == 0) {
      return Optional.of(target + " was not found.");
    }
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

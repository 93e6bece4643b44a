package io.tern.node.sqs;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.service.Resource;
import io.tern.node.service.Routes;
import io.tern.proto.console.ResourceRoute;
import io.tern.state.Arn;
import io.tern.state.Attributed;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.RedrivePolicy;
import io.tern.state.limits.TopologyLimits;
import java.util.Optional;
import java.util.stream.Stream;

/** The redrive policies of queues as routes. */
public record RedriveRoutes(CatalogueMirror mirror) implements Routes<Resource.WithTraffic> {
  /** Empty for a queue without a dead-letter queue. */
  public static Optional<ResourceRoute> of(String region, QueueDefinition queue) {
    RedrivePolicy policy = RedrivePolicy.of(queue.attributes());
    QueueName target = policy == null ? null : policy.target();
    if (policy == null || target == null) {
      return Optional.empty();
    }
    int count = policy.maxReceiveCount();
    return Optional.of(
        Routes.between(Arn.of(region, queue.name()), "")
            .setCondition("after " + count + (count == 1 ? " receive" : " receives"))
            .setDeadLetterQueue(Arn.of(region, target))
            .build());
  }

  static Resource.WithTraffic resource(String region, QueueDefinition queue) {
    return new Resource.WithTraffic(
        Arn.of(region, queue.name()), queue.tags(), Attributed.Source.of(queue.queue()));
  }

  @Override
  public Stream<Entry<Resource.WithTraffic>> to(String arn) {
    String region = Arn.split(arn).map(Arn::region).orElse("");
    return Arn.queue(arn).stream()
        .flatMap(target -> mirror.deadLetterSources(target, "", TopologyLimits.LOOKED_AT).stream())
        .flatMap(name -> mirror.find(name).stream())
        .flatMap(queue ->
            of(region, queue).stream().map(route -> new Entry<>(resource(region, queue), route)));
  }

  /** A queue delivers nothing, and the mirror has an index of the dead-letter queues of queues. */
  @Override
  public Stream<Entry<Resource.WithTraffic>> withDeadLetters() {
    return Stream.empty();
  }
}

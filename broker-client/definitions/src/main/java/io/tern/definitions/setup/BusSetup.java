package io.tern.definitions.setup;

import io.tern.proto.events.CreateEventBusRequest;
import io.tern.proto.events.DescribeEventBusRequest;
import io.tern.proto.events.DescribeEventBusResult;
import io.tern.proto.events.EventBus;
import io.tern.proto.events.ListEventBusesRequest;
import io.tern.proto.events.ListEventBusesResult;
import io.tern.proto.events.ListTagsForResourceRequest;
import io.tern.proto.events.PutPermissionRequest;
import io.tern.proto.events.Tag;
import io.tern.proto.events.TagResourceRequest;
import io.tern.proto.events.UpdateEventBusRequest;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** An event bus that a definitions file asks for. What is empty stays as it is. */
public record BusSetup(String name, String description, String policy, Map<String, String> tags)
    implements Setup {
  public static Optional<DescribeEventBusResult> find(Session session, String name) {
    return Failures.unlessMissing(() ->
        session
            .events()
            .describeEventBus(DescribeEventBusRequest.newBuilder().setName(name).build()));
  }

  public static List<EventBus> list(Session session) {
    ListEventBusesRequest.Builder request = ListEventBusesRequest.newBuilder();
    return TokenPages.all(
        token ->
            session
                .events()
                .listEventBuses((token.isEmpty() ? request : request.setNextToken(token)).build()),
        ListEventBusesResult::getNextToken,
        ListEventBusesResult::getEventBusesList);
  }

  /** Of a bus or a rule. */
  public static Map<String, String> tagsOf(Session session, String arn) {
    return session
        .events()
        .listTagsForResource(ListTagsForResourceRequest.newBuilder().setResourceArn(arn).build())
        .getTagsList()
        .stream()
        .collect(Collectors.toMap(Tag::getKey, Tag::getValue));
  }

  /** Returns whether the bus or rule lacked any of the tags. */
  static boolean tag(Session session, String arn, Map<String, String> tags, boolean dryRun) {
    boolean differs =
        !tags.isEmpty() && !tagsOf(session, arn).entrySet().containsAll(tags.entrySet());
    if (differs && !dryRun) {
      TagResourceRequest.Builder request = TagResourceRequest.newBuilder().setResourceArn(arn);
      tags.forEach((key, value) -> request.addTagsBuilder().setKey(key).setValue(value));
      session.events().tagResource(request.build());
    }
    return differs;
  }

  @Override
  public Kind kind() {
    return Kind.BUS;
  }

  @Override
  public Found apply(Session session, boolean dryRun) {
    Optional<DescribeEventBusResult> found = find(session, name);
    if (found.isEmpty() && !dryRun) {
      String arn =
          session
              .events()
              .createEventBus(CreateEventBusRequest.newBuilder().setName(name).build())
              .getEventBusArn();
      var _ = update(session, DescribeEventBusResult.newBuilder().setArn(arn).build(), dryRun);
    }
    return found.map(bus -> Found.differing(update(session, bus, dryRun))).orElse(Found.NOTHING);
  }

  private boolean update(Session session, DescribeEventBusResult bus, boolean dryRun) {
    boolean describes = !description.isEmpty() && !description.equals(bus.getDescription());
    boolean permits = !policy.isEmpty() && !policy.equals(bus.getPolicy());
    if (describes && !dryRun) {
      session
          .events()
          .updateEventBus(
              UpdateEventBusRequest.newBuilder().setName(name).setDescription(description).build());
    }
    if (permits && !dryRun) {
      session
          .events()
          .putPermission(
              PutPermissionRequest.newBuilder().setEventBusName(name).setPolicy(policy).build());
    }
    return tag(session, bus.getArn(), tags, dryRun) || describes || permits;
  }
}

package io.tern.node.scheduler;

import io.tern.node.api.Replies;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.DeadLetter;
import io.tern.node.targets.Event;
import io.tern.node.targets.RawJson;
import io.tern.node.targets.TargetKind;
import io.tern.node.targets.TargetRequests;
import io.tern.proto.schedules.ScheduleRead;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Destination;
import io.tern.proto.timers.Route;
import io.tern.state.Arn;
import java.util.Optional;

/** Finds the route for a schedule's dead letter, also when the schedule has been deleted. */
record ScheduleRedrive(NodeContext node, Groups groups, ScheduleStore store) {

  /** It blocks, and throws the reason if the letter cannot be delivered. */
  Delivery redelivery(DeadLetter letter) {
    Arn arn =
        Arn.split(letter.attribute("SCHEDULE_ARN"))
            .filter(parts -> parts.resource().matches("schedule(/[\\w.-]{1,64}){2}"))
            .orElseThrow(DeadLetter::unrecognized);
    String[] path = arn.resource().split("/", -1);
    GroupName groupName = new GroupName(arn.region(), arn.account(), path[1]);
    String name = path[2];
    Optional<Group> group = groups.known(groupName).filter(Group::isStored);
    Route.Builder route =
        group
            .flatMap(known -> currentRoute(known, name))
            .map(Route::toBuilder)
            .orElseGet(() ->
                Route.newBuilder()
                    .setSourceArn(groupName.arn())
                    .setTarget(Destination.newBuilder().setArn(letter.targetArn())))
            .setUniversal(letter.isUniversal());
    String target = route.getTarget().getArn();
    TargetKind kind =
        TargetRequests.isDirectPublish(route.build()) ? TargetKind.TOPIC : TargetKind.check(target);
    String body = letter.body();
    if (kind != TargetKind.of(letter.targetArn())) {
      if (route.getUniversal()) {
        throw Replies.invalid(
            "it is a request for another kind of target than its schedule has now");
      } else if (kind == TargetKind.BUS && RawJson.isObject(body)) {
        body =
            Event.about(
                    arn.text(),
                    route.getDetailType(),
                    route.getEventSource(),
                    node.clock().wallMillis(),
                    RawJson.compact(body))
                .toJson();
      }
    } else if (route.getKey().isEmpty()) {
      letter.key().ifPresent(route::setKey);
    }
    if (route.getKey().isEmpty() && (kind == TargetKind.STREAM || Arn.isFifo(target))) {
      route.setKey(name);
    }
    return Delivery.newBuilder()
        .setOwner(group.map(Group::id).orElse(0L))
        .setRoute(route)
        .setSender(name)
        .setBody(body)
        .putAttributes("SCHEDULE_ARN", arn.text())
        .build();
  }

  private Optional<Route> currentRoute(Group group, String name) {
    ScheduleRead question = ScheduleRead.newBuilder().setGroup(group.id()).setName(name).build();
    return node
        .router()
        .ask(group.partitionOf(name), store.read, question)
        .join()
        .getTimersList()
        .stream()
        .findFirst()
        .map(timer -> Schedule.stored(timer).getRoute());
  }
}

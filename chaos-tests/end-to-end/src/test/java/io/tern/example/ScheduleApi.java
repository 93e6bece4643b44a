package io.tern.example;

import io.tern.node.api.Caller;
import io.tern.node.api.ConnectorNeeds;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Replies;
import io.tern.node.api.Tags;
import io.tern.node.config.RandomIds;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.example.CreateScheduleRequest;
import io.tern.proto.example.DeleteScheduleRequest;
import io.tern.proto.example.DescribeScheduleRequest;
import io.tern.proto.example.ScheduleDescription;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The operations on schedules. */
record ScheduleApi(NodeContext node, Definitions<Schedule> schedules) {
  private static final Tags TAGS =
      new Tags(
          key -> Replies.invalid("The tag key " + key + " is reserved."),
          () -> Replies.invalid("A schedule can have at most 50 tags."));

  void addTo(OperationHandlers handlers) {
    handlers.add("CreateSchedule", CreateScheduleRequest.class, this::create);
    handlers.add(
        "DescribeSchedule",
        DescribeScheduleRequest.class,
        (caller, request) ->
            schedules
                .fresh(ScheduleName.of(caller, request.getSchedule()), caller.home())
                .thenApply(Schedule::description));
    handlers.add(
        "DeleteSchedule",
        DeleteScheduleRequest.class,
        (caller, request) ->
            schedules
                .delete(caller, ScheduleName.of(caller, request.getSchedule()), _ -> {})
                .thenApply(Schedule::description));
  }

  private CompletableFuture<ScheduleDescription> create(
      Caller caller, CreateScheduleRequest request) {
    ScheduleName name = ScheduleName.of(caller, request.getSchedule());
    ScheduleDescription description =
        ScheduleDescription.newBuilder()
            .setArn(name.arn())
            .setCounterArn(CounterService.checked(request.getCounterArn()))
            .putAllTags(TAGS.after(Map.of(), request))
            .build();
    ConnectorNeeds needs = Schedule.needs(description, ConnectorGrant.getDefaultInstance());
    ConnectorGrant grant =
        node.connectors().grant(caller, request, needs, CounterError.INVALID_ARN);
    long id = RandomIds.next().getLeastSignificantBits();
    return schedules
        .create(caller, name, new Schedule(id, description, grant, request::getToken))
        .thenApply(Schedule::description);
  }
}

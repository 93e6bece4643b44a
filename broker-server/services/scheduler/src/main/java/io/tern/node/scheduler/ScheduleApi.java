package io.tern.node.scheduler;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Protections;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.Members;
import io.tern.node.timers.Timers;
import io.tern.proto.scheduler.CreateScheduleRequest;
import io.tern.proto.scheduler.CreateScheduleResult;
import io.tern.proto.scheduler.DeleteScheduleRequest;
import io.tern.proto.scheduler.EmptyResult;
import io.tern.proto.scheduler.GetScheduleRequest;
import io.tern.proto.scheduler.GetScheduleResult;
import io.tern.proto.scheduler.ResumeSchedulesRequest;
import io.tern.proto.scheduler.UpdateScheduleRequest;
import io.tern.proto.scheduler.UpdateScheduleResult;
import io.tern.proto.schedules.ScheduleRead;
import io.tern.proto.schedules.ScheduleWrite;
import io.tern.protocols.TernException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The operations on single schedules. */
record ScheduleApi(
    NodeContext node, Timers timers, Groups groups, ScheduleStore store, ScheduleChecks checks) {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduleApi.class);

  void addTo(OperationHandlers table) {
    table.add(
        "CreateSchedule",
        CreateScheduleRequest.class,
        (caller, request) ->
            put(caller, request)
                .thenApply(arn -> CreateScheduleResult.newBuilder().setScheduleArn(arn).build()));
    table.add(
        "UpdateSchedule",
        UpdateScheduleRequest.class,
        (caller, request) ->
            put(caller, request)
                .thenApply(arn -> UpdateScheduleResult.newBuilder().setScheduleArn(arn).build()));
    table.add("GetSchedule", GetScheduleRequest.class, this::get);
    table.add(
        "DeleteSchedule",
        DeleteScheduleRequest.class,
        (caller, request) ->
            groupOf(caller, request)
                .thenCompose(group ->
                    write(
                        caller,
                        group,
                        ScheduleWrite.newBuilder()
                            .setName(request.getName())
                            .setDeleteToken(request.getClientToken()))));
    table.add(
        "ResumeSchedules",
        ResumeSchedulesRequest.class,
        (caller, _) ->
            caller.bringHome(timers.resume()).thenApply(_ -> EmptyResult.getDefaultInstance()));
  }

  /** Returns the schedule's ARN. */
  private CompletableFuture<String> put(Caller caller, Message request) {
    GroupName name = GroupName.of(caller, request);
    GetScheduleResult settings = ScheduleChecks.settings(name, request);
    ScheduleWrite.Builder write =
        ScheduleWrite.newBuilder()
            .setName(settings.getName())
            .setCreates(request instanceof CreateScheduleRequest)
            .setAllowsPastStart(
                request instanceof CreateScheduleRequest create && create.getAllowsPastStart());
    return checkZone(caller, request, settings)
        .thenCompose(_ -> checkKey(caller, settings, write.getCreates()))
        .thenCompose(_ -> caller.bringHome(timers.upToDate()))
        .thenCompose(_ -> {
          write
              .getScheduleBuilder()
              .setSettings(settings)
              .setRoute(checks.route(caller, name, settings, request))
              .setClientToken(Members.text(request, "client_token"));
          return write.getCreates() ? groups.requireStored(caller, name) : groupOf(caller, request);
        })
        .thenCompose(group -> write(caller, group, write))
        .thenApply(_ -> settings.getArn());
  }

  /** A zone without an IANA name stays valid in an update that leaves it as it is. */
  private CompletableFuture<Void> checkZone(
      Caller caller, Message request, GetScheduleResult settings) {
    String zone = settings.getScheduleExpressionTimezone();
    if (ScheduleChecks.isIanaZone(zone)) {
      return CompletableFuture.completedFuture(null);
    }
    if (request instanceof CreateScheduleRequest) {
      throw ScheduleChecks.invalidZone(zone);
    }
    return get(
            caller,
            GetScheduleRequest.newBuilder()
                .setGroupName(settings.getGroupName())
                .setName(settings.getName())
                .build())
        .thenAccept(stored -> {
          if (!stored.getScheduleExpressionTimezone().equals(zone)) {
            throw ScheduleChecks.invalidZone(zone);
          }
          LOG.warn(
              "a schedule keeps a time zone without an IANA name schedule={} zone={}",
              settings.getArn(),
              zone);
        });
  }

  private CompletableFuture<EmptyResult> write(
      Caller caller, Group group, ScheduleWrite.Builder write) {
    return caller
        .bringHome(
            node.router()
                .ask(
                    group.partitionOf(write.getName()),
                    ScheduleStore.WRITE,
                    write.setGroup(group.id()).build()))
        .thenApply(written -> {
          if (!written.getError().isEmpty()) {
            throw SchedulerError.valueOf(written.getError()).with(written.getMessage());
          }
          return EmptyResult.getDefaultInstance();
        });
  }

  /** The stored schedule is read only if its key would otherwise be refused. */
  private CompletableFuture<Void> checkKey(
      Caller caller, GetScheduleResult settings, boolean isNew) {
    Protections protections = node.directory().protections();
    String wanted = settings.getKmsKeyArn();
    CompletableFuture<String> stored =
        isNew || wanted.isEmpty() || protections.reportsEncryption()
            ? CompletableFuture.completedFuture("")
            : get(
                    caller,
                    GetScheduleRequest.newBuilder()
                        .setGroupName(settings.getGroupName())
                        .setName(settings.getName())
                        .build())
                .thenApply(GetScheduleResult::getKmsKeyArn);
    return stored.thenAccept(key ->
        protections.checkEncryption(
            "KmsKeyArn", key, wanted, why -> new TernException(SchedulerError.VALIDATION, why)));
  }

  private CompletableFuture<GetScheduleResult> get(Caller caller, GetScheduleRequest request) {
    String name = request.getName();
    return groupOf(caller, request)
        .thenCompose(group ->
            caller.bringHome(
                node.router()
                    .ask(
                        group.partitionOf(name),
                        store.read,
                        ScheduleRead.newBuilder().setGroup(group.id()).setName(name).build())))
        .thenApply(page ->
            Schedule.stored(
                    page.getTimersList().stream().findFirst().orElseThrow(() -> missing(request)))
                .getSettings());
  }

  /** The group of a schedule that must exist. */
  private CompletableFuture<Group> groupOf(Caller caller, Message request) {
    return caller
        .bringHome(timers.upToDate())
        .thenApply(_ ->
            Optional.of(groups.require(GroupName.of(caller, request)))
                .filter(Group::isStored)
                .orElseThrow(() -> missing(request)));
  }

  private static TernException missing(Message request) {
    return SchedulerError.NOT_FOUND.with(ScheduleStore.missing(Members.text(request, "name")));
  }
}

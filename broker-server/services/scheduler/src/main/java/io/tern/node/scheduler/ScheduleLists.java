package io.tern.node.scheduler;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.outbound.Quotes;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.Members;
import io.tern.node.timers.TimerBatch;
import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.scheduler.GetScheduleResult;
import io.tern.proto.scheduler.ListOccurrencesRequest;
import io.tern.proto.scheduler.ListOccurrencesResult;
import io.tern.proto.scheduler.ListSchedulesRequest;
import io.tern.proto.scheduler.ListSchedulesResult;
import io.tern.proto.scheduler.Occurrences;
import io.tern.proto.schedules.SchedulePage;
import io.tern.proto.schedules.ScheduleRead;
import io.tern.proto.timers.Timer;
import io.tern.support.rpc.SameFields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists schedules by group and name, by merging the pages of the partitions. */
record ScheduleLists(
    NodeContext node, Groups groups, ScheduleStore store, RequestAuthorizer authorizer) {
  /** A position is a group, a slash and a name. It is empty at the end of the list. */
  private record Found(List<Row> rows, String position) {}

  private record Row(Timer timer, GetScheduleResult settings, List<DeliveryFailure> failures) {}

  void addTo(OperationHandlers table) {
    table.add(
        "ListSchedules",
        ListSchedulesRequest.class,
        (caller, request) -> aside(caller, () -> schedules(caller, request)));
    table.add(
        "ListOccurrences",
        ListOccurrencesRequest.class,
        (caller, request) -> aside(caller, () -> occurrences(caller, request)));
  }

  private CompletableFuture<Message> aside(Caller caller, Supplier<Message> blocking) {
    return caller.bringHome(
        node.upToDate().thenApplyAsync(_ -> blocking.get(), Thread::startVirtualThread));
  }

  private ListSchedulesResult schedules(Caller caller, ListSchedulesRequest request) {
    Found found =
        find(
            caller,
            request,
            request.hasMaxResults() ? request.getMaxResults() : SchedulerLimits.PAGE,
            each -> !request.hasState() || request.getState().equals(each.getState()));
    ListSchedulesResult.Builder result = ListSchedulesResult.newBuilder();
    for (Row row : found.rows()) {
      GetScheduleResult settings = row.settings();
      SameFields.copy(settings, result.addSchedulesBuilder())
          .getTargetBuilder()
          .setArn(settings.getTarget().getArn());
    }
    return (found.position().isEmpty()
            ? result
            : result.setNextToken(Members.token(found.position())))
        .build();
  }

  private ListOccurrencesResult occurrences(Caller caller, ListOccurrencesRequest request) {
    Found found =
        find(
            caller,
            request,
            SchedulerLimits.PAGE,
            each -> authorizer.allows(caller, "scheduler:GetSchedule", each.getArn()));
    ListOccurrencesResult.Builder result = ListOccurrencesResult.newBuilder();
    for (Row each : found.rows()) {
      Timer timer = each.timer();
      Schedule schedule = Schedule.of(timer);
      GetScheduleResult settings = schedule.settings();
      Occurrences.Builder row =
          result
              .addSchedulesBuilder()
              .setGroupName(settings.getGroupName())
              .setName(settings.getName())
              .setExpression(settings.getScheduleExpression())
              .setTimeZone(settings.getScheduleExpressionTimezone())
              .setTargetArn(schedule.route().getTarget().getArn())
              .setState(
                  timer.hasDueMillis()
                      ? "Enabled"
                      : schedule.isEnabled() ? "Finished" : "Disabled");
      each.failures().forEach(failure -> row.addFailures(Quotes.removed(failure)));
      Stream.iterate(
              TimerBatch.dueMillis(timer),
              OptionalLong::isPresent,
              due -> schedule.nextDueMillis(due.orElseThrow()))
          .limit(SchedulerLimits.OCCURRENCES)
          .forEach(due -> row.addNextMillis(due.orElseThrow()));
    }
    return result
        .setNextToken(found.position().isEmpty() ? "" : Members.token(found.position()))
        .build();
  }

  private Found find(
      Caller caller, Message request, int most, Predicate<GetScheduleResult> filter) {
    String[] start = (Members.position(Members.text(request, "next_token")) + "/").split("/", -1);
    List<Group> searched =
        Members.text(request, "group_name").isEmpty()
            ? groups.list(caller)
            : List.of(groups.require(GroupName.of(caller, request)));
    List<Row> found = new ArrayList<>();
    int reads = 0;
    for (Group group : searched) {
      String name = group.name().name();
      ScheduleRead.Builder question =
          ScheduleRead.newBuilder()
              .setGroup(group.id())
              .setFailingOnly(
                  request instanceof ListOccurrencesRequest list && list.getFailingOnly())
              .setPrefix(Members.text(request, "name_prefix"))
              .setAfter(name.equals(start[0]) ? start[1] : "");
      for (boolean hasMore = name.compareTo(start[0]) >= 0; hasMore; ) {
        SchedulePage page = merged(group, question.build());
        for (Timer timer : page.getTimersList()) {
          List<DeliveryFailure> failures =
              page.getFailuresList().stream()
                  .filter(each -> each.getSender().equals(timer.getName()))
                  .toList();
          GetScheduleResult settings = Schedule.stored(timer).getSettings();
          if (filter.test(settings)) {
            if (found.size() == most) {
              return new Found(found, name + "/" + question.getAfter());
            }
            found.add(new Row(timer, settings, failures));
          }
          question.setAfter(timer.getName());
        }
        hasMore = page.getHasMore();
        if (page.getTimersCount() > 0 && ++reads > SchedulerLimits.PAGE_READS) {
          return new Found(found, name + "/" + question.getAfter());
        }
      }
    }
    return new Found(found, "");
  }

  /** It ends where the first partition's page does, because that one may have further names. */
  private SchedulePage merged(Group group, ScheduleRead question) {
    List<CompletableFuture<SchedulePage>> asked =
        group.partitions().map(each -> node.router().ask(each, store.read, question)).toList();
    List<SchedulePage> pages = asked.stream().map(CompletableFuture::join).toList();
    Optional<String> last =
        pages.stream()
            .filter(SchedulePage::getHasMore)
            .map(page -> page.getTimersList().getLast().getName())
            .min(Comparator.naturalOrder());
    return SchedulePage.newBuilder()
        .setHasMore(last.isPresent())
        .addAllFailures(pages.stream().flatMap(page -> page.getFailuresList().stream()).toList())
        .addAllTimers(
            pages.stream()
                .flatMap(page -> page.getTimersList().stream())
                .filter(timer -> timer.getName().compareTo(last.orElse(timer.getName())) <= 0)
                .sorted(Comparator.comparing(Timer::getName))
                .toList())
        .build();
  }
}

package io.tern.node.scheduler;

import io.tern.disk.ServiceRows;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.node.targets.RowCipher;
import io.tern.node.timers.RecentFailures;
import io.tern.node.timers.Recurrence;
import io.tern.node.timers.TimerBatch;
import io.tern.node.timers.Timers;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.scheduler.GetScheduleResult;
import io.tern.proto.schedules.SchedulePage;
import io.tern.proto.schedules.ScheduleRead;
import io.tern.proto.schedules.ScheduleWrite;
import io.tern.proto.schedules.ScheduleWritten;
import io.tern.proto.schedules.StoredSchedule;
import io.tern.proto.timers.Timer;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes schedules at the leader of their partition. */
final class ScheduleStore implements LeaderComponent {
  static final LeaderCall<ScheduleWrite, ScheduleWritten> WRITE =
      LeaderCall.of(
          "schedules.write",
          Codec.of(ScheduleWrite.parser()),
          Codec.of(ScheduleWritten.parser()),
          (term, write, _) -> edit(term, write).exceptionally(ScheduleStore::refused));

  final LeaderCall<ScheduleRead, SchedulePage> read;

  ScheduleStore(Timers timers) {
    read =
        LeaderCall.of(
            "schedules.read",
            Codec.of(ScheduleRead.parser()),
            Codec.of(SchedulePage.parser()),
            (term, question, _) ->
                timers.readRows(
                    term,
                    rows ->
                        withFailures(
                            question, rows, timers.targets().cipher(), Timers.failures(term))));
  }

  @Override
  public void join(LeaderTerm term) {}

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(WRITE, read);
  }

  static String missing(String name) {
    return "Schedule " + name + " does not exist.";
  }

  /** A full partition cannot store the token of a deletion, but must still delete. */
  private static CompletableFuture<ScheduleWritten> edit(LeaderTerm term, ScheduleWrite write) {
    return Timers.edit(term, batch -> write(write, batch))
        .exceptionallyCompose(failure ->
            RaftFailure.causeOf(failure) instanceof TernException
                    && !write.getDeleteToken().isEmpty()
                ? edit(term, write.toBuilder().clearDeleteToken().build())
                : CompletableFuture.failedFuture(failure));
  }

  /** The name of the record that remembers a deletion. */
  private static String deletion(ScheduleWrite write) {
    return Schedule.COMPLETED + write.getName() + "/" + write.getDeleteToken();
  }

  private static void delete(ScheduleWrite write, Timer old, TimerBatch batch) {
    batch.remove(old);
    batch.report(failures -> failures.changed(write.getGroup(), write.getName(), null));
    if (!write.getDeleteToken().isEmpty()) {
      // Older versions parse the expression before they remove the record.
      StoredSchedule rest =
          StoredSchedule.newBuilder()
              .setSettings(Schedule.stored(old).getSettings().toBuilder().clearTarget())
              .build();
      batch.put(
          old.toBuilder()
              .setName(deletion(write))
              .setDefinition(rest.toByteString())
              .setRecord(true)
              .build(),
          OptionalLong.of(batch.nowMillis() + SchedulerLimits.TOKEN_MILLIS));
    }
  }

  private static ScheduleWritten write(ScheduleWrite write, TimerBatch batch) {
    if (!write.hasSchedule() && batch.find(write.getGroup(), deletion(write)).isPresent()) {
      return ScheduleWritten.getDefaultInstance();
    }
    Timer old = batch.find(write.getGroup(), write.getName()).orElse(null);
    String token = write.getSchedule().getClientToken();
    if (write.getCreates()
        && !token.isEmpty()
        && Optional.ofNullable(old)
            .or(() -> batch.find(write.getGroup(), Schedule.COMPLETED + write.getName()))
            .filter(each -> token.equals(Schedule.stored(each).getClientToken()))
            .isPresent()) {
      return ScheduleWritten.getDefaultInstance();
    }
    if (old == null) {
      return write.getCreates()
          ? put(write, null, batch)
          : error(SchedulerError.NOT_FOUND, missing(write.getName()));
    }
    if (!write.hasSchedule()) {
      delete(write, old, batch);
    } else if (!write.getCreates()) {
      return put(write, old, batch);
    } else {
      return error(SchedulerError.CONFLICT, "Schedule " + write.getName() + " already exists.");
    }
    return ScheduleWritten.getDefaultInstance();
  }

  /**
   * An update that leaves the times as they are keeps the next occurrence, so it may be repeated.
   */
  private static ScheduleWritten put(ScheduleWrite write, @Nullable Timer old, TimerBatch batch) {
    long nowMillis = batch.nowMillis();
    Schedule next = Schedule.of(write.getSchedule());
    GetScheduleResult before =
        old == null
            ? GetScheduleResult.newBuilder()
                .setCreationDate(nowMillis)
                .setStartDate(nowMillis)
                .build()
            : Schedule.stored(old).getSettings();
    long startMillis = next.settings().getStartDate();
    if (next.settings().hasStartDate()
        && !write.getAllowsPastStart()
        && startMillis != before.getStartDate()
        && startMillis < nowMillis - SchedulerLimits.PAST_START_MILLIS
        && !(next.recurrence() instanceof Recurrence.Once)) {
      return error(
          SchedulerError.VALIDATION,
          "The StartDate you specify cannot be earlier than 5 minutes ago.");
    }
    if (!batch.hasRoom()
        && (old == null || write.getSchedule().getSerializedSize() > old.getDefinition().size())) {
      return error(
          SchedulerError.QUOTA,
          "A partition can have at most %d schedules, with %d GiB in all."
              .formatted(TimerLimits.TIMERS, TimerLimits.TIMER_BYTES >> 30));
    }
    StoredSchedule.Builder stored = write.getSchedule().toBuilder();
    stored
        .getSettingsBuilder()
        .setCreationDate(before.getCreationDate())
        .setLastModificationDate(nowMillis);
    Timer timer =
        Timer.newBuilder()
            .setOwner(write.getGroup())
            .setName(write.getName())
            .setDefinition(stored.build().toByteString())
            .build();
    batch.report(failures ->
        failures.changed(
            write.getGroup(), write.getName(), next.isEnabled() ? next.route() : null));
    next.store(
        timer,
        old == null
            ? next.firstDueMillis(nowMillis, !write.getAllowsPastStart())
            : next.dueMillisAfter(old, nowMillis),
        batch);
    return ScheduleWritten.getDefaultInstance();
  }

  /** The partition's reason, such as a full disk, would not reach another node as an exception. */
  private static ScheduleWritten refused(Throwable failure) {
    if (RaftFailure.causeOf(failure) instanceof TernException refusal) {
      return error(SchedulerError.THROTTLED, String.valueOf(refusal.getMessage()));
    }
    throw new CompletionException(RaftFailure.causeOf(failure));
  }

  private static ScheduleWritten error(SchedulerError error, String message) {
    return ScheduleWritten.newBuilder().setError(error.name()).setMessage(message).build();
  }

  private static SchedulePage withFailures(
      ScheduleRead question, ServiceRows rows, RowCipher cipher, RecentFailures recent) {
    Function<String, Stream<Timer>> byName =
        name -> {
          Bytes key = TimerKeys.timer(question.getGroup(), name);
          return rows.get(key).stream().map(row -> cipher.timer(key, row));
        };
    if (!question.getName().isEmpty()) {
      return SchedulePage.newBuilder()
          .addAllTimers(byName.apply(question.getName()).toList())
          .build();
    }
    NavigableMap<String, List<DeliveryFailure>> failures = recent.bySender(question.getGroup());
    SchedulePage.Builder page = SchedulePage.newBuilder();
    if (question.getFailingOnly()) {
      failures.tailMap(question.getAfter(), false).entrySet().stream()
          .filter(each ->
              each.getKey().startsWith(question.getPrefix())
                  && !each.getValue().getFirst().getResolved())
          .flatMap(each -> byName.apply(each.getKey()))
          .limit(SchedulerLimits.PAGE)
          .map(ScheduleStore::withoutInput)
          .forEach(page::addTimers);
      page.setHasMore(page.getTimersCount() == SchedulerLimits.PAGE);
    } else {
      page.mergeFrom(page(question, rows, cipher));
    }
    page.getTimersList().stream()
        .flatMap(timer ->
            failures.getOrDefault(timer.getName(), List.of()).stream()
                .limit(TimerLimits.FAILED_OCCURRENCES))
        .forEach(page::addFailures);
    return page.build();
  }

  private static Timer withoutInput(Timer timer) {
    StoredSchedule stored = Schedule.stored(timer);
    if (stored.getSettings().getTarget().getInput().isEmpty()) {
      return timer;
    }
    StoredSchedule.Builder shown = stored.toBuilder();
    shown.getSettingsBuilder().getTargetBuilder().clearInput();
    return timer.toBuilder().setDefinition(shown.build().toByteString()).build();
  }

  private static SchedulePage page(ScheduleRead question, ServiceRows rows, RowCipher cipher) {
    SchedulePage.Builder page = SchedulePage.newBuilder();
    long group = question.getGroup();
    String prefix = question.getPrefix();
    Bytes end =
        TimerKeys.min(
            TimerKeys.after(TimerKeys.timer(group, prefix)),
            TimerKeys.timer(group, Schedule.COMPLETED));
    String from = question.getAfter().compareTo(prefix) < 0 ? prefix : question.getAfter() + '\0';
    for (ServiceRows.Row row :
        rows.scan(
            TimerKeys.timer(group, from), end, SchedulerLimits.PAGE, TimerLimits.COMMIT_BYTES)) {
      Timer timer = cipher.timer(row.key(), row.value());
      page.addTimers(withoutInput(timer));
      from = timer.getName() + '\0';
    }
    return page.setHasMore(
            page.getTimersCount() > 0
                && !rows.scan(TimerKeys.timer(group, from), end, 1, 0).isEmpty())
        .build();
  }
}

package io.tern.definitions;

import com.google.common.collect.Maps;
import io.grpc.StatusRuntimeException;
import io.tern.definitions.PlanCalls.Entry;
import io.tern.definitions.setup.AlarmSetup;
import io.tern.definitions.setup.ScheduleSetup;
import io.tern.definitions.setup.Selection;
import io.tern.definitions.setup.Setup;
import io.tern.proto.messaging.Applied;
import io.tern.proto.messaging.ReadAppliedResult.State;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Applies to a cluster what has changed in a {@link Plan} since it was last applied, or says what
 * that would do. For the command and the node.
 *
 * <p>It first compares the plan with the cluster, and records each resource that no import has
 * seen: an existing one as applied, and a missing one as pending. Only then does it create
 * anything. An import that runs at the same time, or after this one has failed, can therefore tell
 * what the file has begun from what was there before.
 */
public final class Importing {
  /** What became of one thing of the plan. */
  public enum Outcome {
    CREATED,
    EXISTS,
    CHANGED,
    WOULD_CREATE,
    WOULD_CHANGE,
    SKIPPED,
    /** It differs from the file in settings that have not changed there. */
    KEPT,
    STAYS_DELETED;

    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** One resource, and what became of it. */
  public record Step(Setup.Kind kind, String name, Outcome outcome) {}

  private final Session session;
  private final Plan plan;
  private final ImportOptions options;
  private final Progress progress;
  private final long file;
  private final Skipping skipping;
  private final PlanCalls calls;
  private final ImportMemory memory;
  private final List<Step> steps = new ArrayList<>();

  /** How each resource compared with the whole file before anything was changed, by its key. */
  private final Map<Long, Setup.Found> before = new ConcurrentHashMap<>();

  /**
   * The first records of resources that a dry run has not written, or that the cluster cannot
   * store, by their keys.
   */
  private final Map<Long, Applied> firstRecords = new HashMap<>();

  /** The settings that are to be remembered as applied, by the keys of their resources. */
  private final Map<Long, Selection> done = new ConcurrentHashMap<>();

  /** By the titles of the resources. */
  private final Map<String, Outcome> outcomes = new ConcurrentSkipListMap<>();

  public Importing(Session session, Plan plan, ImportOptions options, Progress progress) {
    this.session = session;
    this.plan = plan;
    this.options = options;
    this.progress = progress;
    this.file = Selection.digest(options.source());
    this.skipping = new Skipping(session, plan);
    this.calls = new PlanCalls(session, plan, options, skipping);
    this.memory = new ImportMemory(session, /* isOfRecipients= */ false);
  }

  /**
   * Creates and changes the resources in stages: each after those that it refers to.
   *
   * @throws CommandFailure before anything is created, if a resource that others need is nowhere
   */
  public List<Step> run() {
    calls.findOutside();
    skipping.requireBusesOfDenies();
    List<List<Entry>> stages = calls.stages();
    compareAll(stages);
    Concurrently applying = concurrently(options.isDryRun() ? "compared" : "imported");
    try {
      stages.forEach(stage -> runTogether(applying, stage, this::apply, steps::add));
    } catch (RuntimeException failure) {
      try {
        remember();
      } catch (StatusRuntimeException | CommandFailure too) {
        failure.addSuppressed(too);
      }
      throw failure;
    }
    remember();
    steps.sort(Comparator.comparing(Step::kind));
    return steps;
  }

  /**
   * Only records the resources that no import has seen, so that later changes of the file count.
   */
  void record() {
    calls.findOutside();
    compareAll(calls.stages());
  }

  private void compareAll(List<List<Entry>> stages) {
    for (int attempt = 1; !compare(stages); attempt++) {
      if (attempt == ImportLimits.ATTEMPTS) {
        throw ImportMemory.contended();
      }
    }
  }

  /** A sentence for what was skipped or left as it is, and for each alarm that has a problem. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(skipping.notes());
    notes.addAll(calls.notes());
    note(
            Outcome.KEPT,
            "these resources differ from the file and were kept, because only changes of the file are applied")
        .ifPresent(notes::add);
    note(
            Outcome.STAYS_DELETED,
            "these resources were not created, because they were deleted after an earlier import, or may have been")
        .ifPresent(notes::add);
    if (memory.state() == State.UPGRADING
        && !options.overwrites()
        && outcomes.containsValue(Outcome.KEPT)) {
      notes.add(
          "the cluster cannot tell what has changed in a file until its upgrade is finalized");
    }
    List<Setup> alarms =
        plan.setups().stream().filter(each -> each.kind() == Setup.Kind.ALARM).toList();
    Map<String, String> problems =
        options.isDryRun() || alarms.isEmpty() ? Map.of() : AlarmSetup.problems(session);
    for (Setup each : alarms) {
      String problem = problems.get(each.name());
      if (problem != null) {
        notes.add(plan.at(each.title()) + AlarmSetup.warning(each.name(), problem));
      }
    }
    return notes.stream().map(UrlQueries::hidden).toList();
  }

  private Optional<String> note(Outcome outcome, String sentence) {
    List<String> titles =
        outcomes.keySet().stream().filter(each -> outcomes.get(each) == outcome).toList();
    int named = Math.min(titles.size(), ImportLimits.NAMED_RESOURCES);
    String more = titles.size() > named ? " and " + (titles.size() - named) + " more" : "";
    return titles.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s: %s%s. 'tern import --overwrite' applies the whole file"
                .formatted(sentence, String.join(", ", titles.subList(0, named)), more));
  }

  /** Returns false if another import has recorded one of the resources meanwhile. */
  private boolean compare(List<List<Entry>> stages) {
    List<Entry> entries = stages.stream().flatMap(List::stream).toList();
    memory.read(entries.stream().map(Importing::key).toList());
    before.clear();
    firstRecords.clear();
    Concurrently comparing = concurrently("compared");
    for (List<Entry> stage : stages) {
      runTogether(comparing, stage, this::compare, _ -> {});
    }
    List<Entry> roots =
        entries.stream()
            .filter(each -> each.setup() == null && each.kind() != Setup.Kind.SUBSCRIPTION)
            .toList();
    List<Remembered> existing =
        roots.stream().filter(each -> !isMissing(each)).map(this::remembered).toList();
    boolean mayHaveFired =
        roots.isEmpty()
            || existing.stream().anyMatch(each -> !each.knowsFile() && !each.record().getPending());
    boolean mayBeRevoked =
        !roots.isEmpty() && existing.stream().filter(Remembered::isUnknown).count() == roots.size();
    Map<Long, Applied> first = new HashMap<>();
    for (Entry each : entries) {
      if (remembered(each).isUnknown() && before.containsKey(key(each))) {
        first.put(key(each), firstRecord(each, mayHaveFired, mayBeRevoked));
      }
    }
    // The roots come last, because their records decide what another import makes of the rest.
    Set<Long> last = roots.stream().map(Importing::key).collect(Collectors.toSet());
    try {
      if (!options.isDryRun()
          && !(memory.write(Maps.filterKeys(first, key -> !last.contains(key)).values()).isEmpty()
              && memory.write(Maps.filterKeys(first, last::contains).values()).isEmpty())) {
        return false;
      }
    } catch (StatusRuntimeException refusal) {
      unlessFull(refusal);
    }
    first.keySet().removeIf(key -> memory.find(key).isPresent());
    firstRecords.putAll(first);
    return true;
  }

  private Entry compare(Entry entry) {
    Selection all = Selection.all(entry.title());
    try {
      entry
          .calls()
          .apply(all)
          .run(/* dryRun= */ true)
          .map(found -> all.hasWithheld() ? Setup.Found.DIFFERENT : found)
          .ifPresent(found -> before.put(key(entry), found));
    } catch (CommandFailure cannotBeChanged) {
      if (cannotBeChanged.getCause() != null) {
        throw cannotBeChanged;
      }
      before.put(key(entry), Setup.Found.DIFFERENT);
    }
    return entry;
  }

  /**
   * A file whose queues, topics and streams exist may have been applied before the cluster
   * remembered anything. What it creates only once is then taken to have been deleted. The record
   * is the same with {@code --overwrite}, so that the option does not outlast an import that fails.
   */
  private Applied firstRecord(Entry entry, boolean mayHaveFired, boolean mayBeRevoked) {
    Selection all = Selection.all(entry.title());
    var _ = entry.calls().apply(all);
    // A subscription that is here already has yet to get the ID that programs know it by.
    all.withhold(Attributes.SUBSCRIPTION_ID);
    Setup setup = entry.setup();
    boolean isLeft;
    if (!isMissing(entry)) {
      isLeft = setup == null || !setup.onlyAdds(session);
    } else if (setup instanceof ScheduleSetup schedule) {
      isLeft = schedule.isDue(memory.now()) && mayHaveFired;
    } else {
      isLeft = !all.onceDigests().isEmpty() && mayBeRevoked;
    }
    Remembered nothing = remembered(entry);
    return isLeft ? nothing.applied(all) : nothing.record().toBuilder().setPending(true).build();
  }

  private Step apply(Entry entry) {
    Outcome outcome = decide(entry);
    outcomes.put(entry.title(), outcome);
    return new Step(entry.kind(), UrlQueries.hidden(entry.name()), outcome);
  }

  private Outcome decide(Entry entry) {
    if (!before.containsKey(key(entry))) {
      return Outcome.SKIPPED;
    }
    Remembered remembered = remembered(entry);
    Selection chosen = remembered.changes(entry.title());
    PlanCalls.Calls changes = entry.calls().apply(chosen);
    if (options.overwrites() || remembered.record().getPending()) {
      return applyWhole(entry);
    }
    if (isMissing(entry)) {
      boolean isAsked =
          chosen.hasChosen()
              || !remembered.knowsFile()
              || hasParent(entry, Outcome.CREATED)
              || hasParent(entry, Outcome.WOULD_CREATE);
      return isAsked && !remembered.isSpent(chosen) ? applyWhole(entry) : Outcome.STAYS_DELETED;
    }
    // Going back to a time that has passed would fire the schedule for it again.
    if (entry.setup() instanceof ScheduleSetup schedule
        && schedule.only(chosen).isOneTime()
        && schedule.isDue(memory.now())
        && remembered.isSpent(chosen)) {
      return Outcome.KEPT;
    }
    Optional<Setup.Found> found =
        chosen.hasChosen() ? changes.run(options.isDryRun()) : Optional.of(Setup.Found.SAME);
    Outcome outcome = finish(entry, chosen, found);
    Setup setup = entry.setup();
    boolean differs =
        before.get(key(entry)) == Setup.Found.DIFFERENT && (setup == null || setup.isComparable());
    return outcome == Outcome.EXISTS && differs ? Outcome.KEPT : outcome;
  }

  private Outcome applyWhole(Entry entry) {
    Selection all = Selection.all(entry.title());
    PlanCalls.Calls whole = entry.calls().apply(all);
    if (isMissing(entry) && hasParent(entry, Outcome.STAYS_DELETED)) {
      return Outcome.STAYS_DELETED;
    }
    if (options.isDryRun()
        || options.overwrites()
        || !isMissing(entry)
        || !(entry.setup() instanceof ScheduleSetup schedule && schedule.isOneTime())) {
      return finish(entry, all, whole.run(options.isDryRun()));
    }
    // The schedule can fire and delete itself before another node looks for it, so only the import
    // that records it first creates it.
    Applied unclaimed = memory.get(key(entry));
    if (!memory.write(List.of(remembered(entry).applied(all))).isEmpty()) {
      memory.read(List.of(key(entry)));
      return Outcome.EXISTS;
    }
    Optional<Setup.Found> found = Optional.empty();
    try {
      found = whole.run(/* dryRun= */ false);
      return finish(entry, all, found);
    } finally {
      if (found.isEmpty()) {
        memory.update(List.of(key(entry)), _ -> unclaimed);
      }
    }
  }

  private Outcome finish(Entry entry, Selection chosen, Optional<Setup.Found> found) {
    if (found.isEmpty()) {
      return Outcome.SKIPPED;
    }
    calls.applied(entry, chosen);
    done.put(key(entry), chosen);
    return switch (found.get()) {
      case NOTHING -> options.isDryRun() ? Outcome.WOULD_CREATE : Outcome.CREATED;
      case DIFFERENT -> options.isDryRun() ? Outcome.WOULD_CHANGE : Outcome.CHANGED;
      case SAME -> Outcome.EXISTS;
    };
  }

  private void remember() {
    if (options.isDryRun()) {
      return;
    }
    try {
      memory.update(
          done.keySet(),
          record ->
              new Remembered(record, file)
                  .applied(Objects.requireNonNull(done.get(record.getKey()))));
    } catch (StatusRuntimeException refusal) {
      unlessFull(refusal);
    }
  }

  /**
   * A cluster whose memory or disks are full stores no new record, but its nodes must still start.
   */
  private static void unlessFull(StatusRuntimeException refusal) {
    if (!Failures.code(refusal).orElse("").contains("Throttl")) {
      throw refusal;
    }
  }

  private static long key(Entry entry) {
    return Selection.digest(entry.title());
  }

  private Remembered remembered(Entry entry) {
    long key = key(entry);
    return new Remembered(firstRecords.getOrDefault(key, memory.get(key)), file);
  }

  private boolean isMissing(Entry entry) {
    return before.get(key(entry)) == Setup.Found.NOTHING;
  }

  private boolean hasParent(Entry entry, Outcome outcome) {
    return entry.parents().stream().anyMatch(title -> outcomes.get(title) == outcome);
  }

  private Concurrently concurrently(String verb) {
    Concurrently all = new Concurrently(ImportLimits.CONCURRENT_STEPS, progress, verb);
    all.expect(plan.size());
    return all;
  }

  /** A refusal names the resource, and says how many others are there already. */
  private <R> void runTogether(
      Concurrently concurrently,
      List<Entry> entries,
      Function<Entry, R> work,
      Consumer<R> results) {
    List<Future<R>> begun = concurrently.run(entries, work);
    begun.stream()
        .filter(each -> each.state() == Future.State.SUCCESS)
        .forEach(each -> results.accept(each.resultNow()));
    for (int i = 0; i < begun.size(); i++) {
      if (begun.get(i).state() == Future.State.FAILED) {
        throw failure(entries.get(i).title(), begun.get(i).exceptionNow());
      }
    }
  }

  private RuntimeException failure(String title, Throwable cause) {
    long created = steps.stream().filter(step -> step.outcome() == Outcome.CREATED).count();
    String others = created == 0 ? "" : ", after " + created + " others were created";
    return switch (cause) {
      case StatusRuntimeException refusal ->
          Failures.at(plan.at(title) + UrlQueries.hidden(title) + others, refusal);
      case RuntimeException other -> other;
      default -> new IllegalStateException(cause);
    };
  }
}

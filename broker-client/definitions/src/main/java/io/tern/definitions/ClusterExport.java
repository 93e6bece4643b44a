package io.tern.definitions;

import com.google.common.base.Suppliers;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.tern.definitions.setup.AlarmSetup;
import io.tern.definitions.setup.BusSetup;
import io.tern.definitions.setup.NestedName;
import io.tern.definitions.setup.RuleSetup;
import io.tern.definitions.setup.ScheduleGroupSetup;
import io.tern.definitions.setup.Setup.Kind;
import io.tern.proto.cloudwatch.MetricAlarm;
import io.tern.proto.events.EventBus;
import io.tern.proto.links.Link;
import io.tern.proto.links.Remote;
import io.tern.proto.scheduler.ScheduleGroupSummary;
import io.tern.support.rpc.AccountLinks;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.OtherRegions;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exports the resources of a cluster whose names have a prefix, and those that they refer to. It
 * names each one that it leaves out, so that the rest can be imported.
 */
public final class ClusterExport {
  /** The declared resource types that a definitions file can hold. */
  private static final Set<String> TYPES =
      Stream.of(Kind.values()).map(Kind::type).collect(Collectors.toUnmodifiableSet());

  private final Session session;
  private final String prefix;
  private final Supplier<References> references;
  private final Concurrently reading;
  private final Map<Kind, List<ExportedEntry>> sections = new EnumMap<>(Kind.class);
  private final Set<String> notes = new ConcurrentSkipListSet<>();

  /** The titles of the resources that others refer to, and of those in the file. */
  private final Set<String> needed = new HashSet<>();

  private final Set<String> written = new HashSet<>();

  private volatile boolean isRefused;

  private ClusterExport(Session session, String prefix, Progress progress) {
    this.session = session;
    this.prefix = prefix;
    this.references = Suppliers.memoize(() -> new References(Account.of(session)))::get;
    this.reading = new Concurrently(ImportLimits.CONCURRENT_READS, progress, "read");
  }

  /**
   * Fails if the queues or topics cannot be read.
   *
   * @param hasChosenRegion whether the user expects only the resources of one region
   */
  public static ExportedFile read(
      Session session, String prefix, boolean hasChosenRegion, Progress progress) {
    try {
      return new ClusterExport(session, prefix, progress).read(hasChosenRegion);
    } finally {
      progress.end();
    }
  }

  private ExportedFile read(boolean hasChosenRegion) {
    ClusterLists lists = new ClusterLists(session);
    EntryWriter writer = new EntryWriter(session);
    collect(Kind.LINK, this::links, Link::getName, EntryWriter::link);
    collect(Kind.REMOTE, () -> RemotePlan.list(session), Remote::getName, EntryWriter::remote);
    collect(Kind.TABLE, lists::tables, name -> name, writer::table);
    collect(Kind.WEBHOOK, lists::webhooks, name -> name, writer::webhook);
    collect(
        Kind.ALARM,
        () -> AlarmSetup.list(session),
        MetricAlarm::getAlarmName,
        (alarm, entry) -> AlarmEntry.write(session, alarm, entry));
    collectEvents();
    collect(Kind.MAPPING, lists::mappings, EntryWriter::name, writer::mapping);
    collect(Kind.DELIVERY_STREAM, lists::deliveryStreams, name -> name, writer::deliveryStream);
    collect(Kind.STREAM, lists::streams, name -> name, writer::stream);
    Export rest = new Export(new ClusterInventory(session), reading);
    rest.collect(this::isWanted);
    written.addAll(rest.titles());
    Map<String, Object> others = new LinkedHashMap<>();
    sections.forEach((section, entries) -> {
      Map<String, Object> kept = complete(entries);
      if (!kept.isEmpty()) {
        others.put(section.key(), section == Kind.MAPPING ? List.copyOf(kept.values()) : kept);
      }
    });
    attempt("any resources of other types are", () -> lists.others(TYPES, prefix))
        .orElse(List.of())
        .forEach(arn -> notes.add(arn + " is left out: a definitions file cannot hold its type"));
    Optional<String> elsewhere = OtherRegions.note(session);
    elsewhere.ifPresent(notes::add);
    if (written.isEmpty() && !prefix.isEmpty()) {
      notes.add("nothing with the prefix \"" + prefix + "\" was exported");
    }
    ExportedFile file =
        rest.file(others.isEmpty() ? null : Account.of(session), others, /* keepsIds= */ false);
    notes.forEach(file::note);
    if (isRefused || (elsewhere.isPresent() && !hasChosenRegion)) {
      file.markPartial();
    }
    return file;
  }

  private void collectEvents() {
    EventEntries.Writer writer = new EventEntries.Writer(session);
    collect(
        Kind.SCHEDULE, () -> writer.schedules(notes::add), NestedName::toString, writer::schedule);
    collect(
        Kind.SCHEDULE_GROUP,
        () -> ScheduleGroupSetup.list(session),
        ScheduleGroupSummary::getName,
        writer::group);
    collect(Kind.RULE, () -> RuleSetup.list(session), NestedName::toString, writer::rule);
    collect(Kind.BUS, () -> BusSetup.list(session), EventBus::getName, writer::bus);
    // Every account has the default bus and the default group.
    for (Kind section : List.of(Kind.BUS, Kind.SCHEDULE_GROUP)) {
      sections.computeIfPresent(
          section,
          (_, all) ->
              all.stream()
                  .filter(
                      each -> !each.name().equals(NestedName.DEFAULT) || !each.fields().isEmpty())
                  .toList());
    }
  }

  private boolean isWanted(String noun, String name) {
    return name.startsWith(prefix) || needed.contains(ExportedEntry.title(noun, name));
  }

  private List<Link> links() {
    List<Link> links = new ArrayList<>();
    for (Link link : AccountLinks.list(session)) {
      if (link.getKind() != Link.Kind.TOPIC) {
        links.add(link);
      } else if (prefix.isEmpty()) {
        notes.add(
            "the link to %s has no entry: a subscription of that queue creates it%s"
                .formatted(link.getName(), link.getPaused() ? ", but not paused" : ""));
      }
    }
    return links;
  }

  private <T> void collect(
      Kind section,
      Supplier<List<T>> list,
      Function<T, String> nameOf,
      BiConsumer<T, ExportedEntry> write) {
    List<T> wanted =
        attempt("any " + section.words() + (section == Kind.BUS ? "es are" : "s are"), list)
            .orElse(List.of())
            .stream()
            .filter(each -> isWanted(section.words(), nameOf.apply(each)))
            .toList();
    reading.expect(wanted.size());
    List<Optional<ExportedEntry>> read =
        reading.results(
            wanted,
            each -> {
              ExportedEntry entry = new ExportedEntry(section.words(), nameOf.apply(each));
              return attempt(
                  entry.title() + " is",
                  () -> {
                    write.accept(each, entry);
                    return entry;
                  });
            });
    List<ExportedEntry> entries = read.stream().flatMap(Optional::stream).toList();
    entries.forEach(entry -> needed.addAll(entry.needs()));
    entries.forEach(entry -> needed.addAll(references.get().of(entry)));
    sections.put(section, entries);
  }

  /** Those whose sources and targets are in the file, by name. */
  private Map<String, Object> complete(List<ExportedEntry> entries) {
    Map<String, Object> kept = new TreeMap<>();
    for (ExportedEntry entry : entries) {
      Optional<String> missing =
          entry.needs().stream().filter(each -> !written.contains(each)).findFirst();
      if (missing.isPresent()) {
        notes.add(
            "%s is left out: %s does not exist, or is left out"
                .formatted(entry.title(), missing.get()));
        continue;
      }
      // A queue and a stream with one name can both have a mapping to the same function.
      kept.put(
          entry.fields().containsKey("function") ? entry.name() + entry.needs() : entry.name(),
          entry.fields());
      written.add(entry.title());
      written.addAll(entry.parts());
      notes.addAll(entry.notes());
      references.get().of(entry).stream()
          .filter(each -> !written.contains(each))
          .forEach(each ->
              notes.add(
                  "%s refers to %s, which does not exist, or is left out"
                      .formatted(entry.title(), each)));
    }
    return kept;
  }

  private <T> Optional<T> attempt(String subject, Supplier<T> calls) {
    try {
      return Optional.of(calls.get());
    } catch (StatusRuntimeException refusal) {
      notes.add(subject + " left out: " + reason(refusal));
      if (Failures.isDenied(refusal)) {
        isRefused = true;
      }
      return Optional.empty();
    }
  }

  /**
   * Why something is left out. Any other failure is thrown: an outage must not shorten the file.
   */
  static String reason(StatusRuntimeException refusal) {
    if (Failures.isDenied(refusal)
        || Failures.isMissing(refusal)
        || refusal.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
      return Failures.of(refusal).line();
    }
    throw refusal;
  }
}

package io.tern.node.events;

import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import io.tern.node.api.Replies;
import io.tern.node.metrics.AwsMetric;
import io.tern.node.metrics.Connector;
import io.tern.node.secrets.EncryptedDefinitions;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.node.targets.Event;
import io.tern.node.timers.Recurrence;
import io.tern.node.timers.TimerBatch;
import io.tern.node.timers.TimerOwner;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.buses.StoredRule;
import io.tern.proto.buses.StoredTargets;
import io.tern.proto.events.DescribeRuleResult;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Route;
import io.tern.proto.timers.Timer;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.topics.filter.FilterDescription;
import io.tern.topics.filter.FilterPolicy;
import io.tern.topics.filter.ParsedPolicy;
import io.tern.topics.filter.PolicyRefusal;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One revision of a rule. Its pattern and its encrypted targets are parsed when they are needed.
 */
final class EventRule implements TimerOwner {
  /** The first occurrence of a new rule is not missed if its timer is stored within this time. */
  private static final long SETUP_MILLIS = 60_000;

  private final RuleName name;
  private final StoredRule stored;
  private final Supplier<List<RuleTarget>> targets;
  private final Supplier<FilterPolicy> pattern;
  private final Supplier<String> condition =
      Suppliers.memoize(() -> FilterDescription.ofPattern(pattern()))::get;

  EventRule(StoredRule stored, Supplier<List<RuleTarget>> targets) {
    this.name = RuleName.ofArn(stored.getSettings().getArn()).orElseThrow();
    this.stored = stored;
    this.targets = Suppliers.memoize(targets::get)::get;
    this.pattern =
        Suppliers.memoize(() -> parsePattern(stored.getSettings().getEventPattern()))::get;
  }

  static EventRule parse(ResourceDefinition resource, Keyring keyring) {
    return new EventRule(
        Definition.parse(StoredRule.parser(), resource),
        () ->
            Definition.decode(StoredTargets.parser(), keyring.definitions().decryptSecret(resource))
                .getTargetsList()
                .stream()
                .map(RuleTarget::new)
                .toList());
  }

  /** Throws AWS's error if the pattern is not valid. */
  static FilterPolicy parsePattern(String text) {
    ParsedPolicy parsed = FilterPolicy.parseEventPattern(text);
    if (parsed instanceof FilterPolicy valid && !valid.text().equals("{}")) {
      return valid;
    }
    throw PatternError.of(
        text,
        parsed instanceof PolicyRefusal.Malformed malformed
            ? malformed.text()
            : "Empty objects are not allowed");
  }

  /** The same for a schedule. Rules are stricter than Scheduler about the unit of a rate. */
  static Recurrence parseSchedule(String text) {
    return Recurrence.parse(text, ZoneOffset.UTC)
        .filter(_ ->
            text.matches("cron.*|rate\\((1 (minute|hour|day)|(?!1 )\\d+ (minute|hour|day)s)\\)"))
        .orElseThrow(() -> Replies.invalid("Parameter ScheduleExpression is not valid."));
  }

  RuleName name() {
    return name;
  }

  StoredRule stored() {
    return stored;
  }

  DescribeRuleResult settings() {
    return stored.getSettings();
  }

  List<RuleTarget> targets() {
    return targets.get();
  }

  @Override
  public boolean isEnabled() {
    return !settings().getState().equals("DISABLED");
  }

  boolean matchesEvents() {
    return isEnabled() && !settings().getEventPattern().isEmpty();
  }

  FilterPolicy pattern() {
    return pattern.get();
  }

  /** An estimate for its parsed form. It parses the rule. */
  long heapBytes() {
    return (settings().getEventPattern().isEmpty() ? 0 : pattern().heapBytes())
        + targets().stream().mapToLong(RuleTarget::heapBytes).sum();
  }

  /** The same without parsing. Older versions did not store it. */
  long storedHeapBytes() {
    return stored.getHeapBytes() > 0
        ? stored.getHeapBytes()
        : 16L * settings().getEventPattern().length();
  }

  EventRule with(StoredRule.Builder next) {
    return new EventRule(next.build(), targets);
  }

  /** Its schedule starts again if that or its state is another. */
  EventRule with(DescribeRuleResult next, long nowMillis) {
    boolean continues =
        next.getScheduleExpression().equals(settings().getScheduleExpression())
            && next.getState().equals(settings().getState());
    return with(
        stored.toBuilder()
            .setSettings(next)
            .setSinceMillis(continues ? stored.getSinceMillis() : nowMillis));
  }

  /** Its pattern in short words. */
  String condition() {
    return condition.get();
  }

  @Override
  public long id() {
    return stored.getId();
  }

  @Override
  public String arn() {
    return settings().getArn();
  }

  @Override
  public Map<String, String> tags() {
    return stored.getTagsMap();
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    SortedMap<String, String> attributes =
        Definition.attributesOf(stored.toBuilder().setHeapBytes(heapBytes()).build(), id());
    StoredTargets secret =
        StoredTargets.newBuilder()
            .addAllTargets(targets().stream().map(RuleTarget::stored).toList())
            .build();
    attributes.put(
        EncryptedDefinitions.SERVICE_SECRET,
        keyring.definitions().encryptSecret(name.key(), Definition.encode(secret)));
    return attributes;
  }

  @Override
  public List<Long> seriesIds() {
    BusName bus = name.bus();
    return List.of(id(), AwsMetric.idOf(bus.region(), bus.account(), bus.name()));
  }

  @Override
  public Connector connector() {
    return new Connector("rule", name.bus().region(), name.bus().account(), name.path());
  }

  @Override
  public boolean hasTarget(String arn) {
    return targets().stream().anyMatch(each -> each.settings().getArn().equals(arn));
  }

  /** Several targets may have one ARN, and a target may have got another ID. */
  @Override
  public Optional<Route> routeTo(String sender, String target) {
    return targets().stream()
        .filter(each -> each.settings().getArn().equals(target))
        .max(Comparator.comparing(each -> each.settings().getId().equals(sender)))
        .map(each -> each.stored().getRoute());
  }

  @Override
  public Optional<Route> currentRoute(Delivery delivery, Function<String, Optional<Timer>> timers) {
    return routeTo(delivery.getSender(), delivery.getRoute().getTarget().getArn());
  }

  @Override
  public List<String> targetsOf(Timer timer) {
    return targets().stream().map(each -> each.settings().getArn()).toList();
  }

  @Override
  public OptionalLong dueMillisAfter(Timer timer, long nowMillis) {
    return hasOwnTimer()
        ? parseSchedule(settings().getScheduleExpression()).next(timer.getDueMillis(), nowMillis)
        : OptionalLong.empty();
  }

  @Override
  public boolean hasOwnTimer() {
    return isEnabled() && !settings().getScheduleExpression().isEmpty();
  }

  @Override
  public Optional<Timer> ownTimer(long nowMillis) {
    long sinceMillis = Math.clamp(stored.getSinceMillis(), nowMillis - SETUP_MILLIS, nowMillis);
    Timer.Builder timer = Timer.newBuilder().setOwner(id()).setDefinition(timerDefinition());
    parseSchedule(settings().getScheduleExpression())
        .next(sinceMillis, sinceMillis)
        .ifPresent(timer::setDueMillis);
    return Optional.of(timer.build());
  }

  private ByteString timerDefinition() {
    return ByteString.copyFromUtf8(
        stored.getSinceMillis() + " " + settings().getScheduleExpression());
  }

  @Override
  public void fire(Timer timer, TimerBatch batch) {
    if (!hasOwnTimer() || !timer.getDefinition().equals(timerDefinition())) {
      batch.remove(timer);
      return;
    }
    Recurrence recurrence = parseSchedule(settings().getScheduleExpression());
    long overdueMillis = timer.getDueMillis();
    long dueMillis =
        recurrence.resumeMillis(
            overdueMillis, batch.nowMillis() - 1_000L * TimerLimits.AGE_SECONDS, batch.nowMillis());
    if (dueMillis > overdueMillis) {
      batch.skip(
          timer,
          overdueMillis,
          (long) targets().size() * recurrence.count(overdueMillis, dueMillis - 1),
          "The rule has missed occurrences that are older than a day.");
    }
    Arrival arrival =
        new Arrival(
            Event.about(arn(), Event.SCHEDULED, "aws.events", dueMillis, "{}"),
            batch.nowMillis(),
            "");
    batch.trigger(id());
    targets().forEach(target -> batch.deliver(target.delivery(this, arrival)));
    batch.put(timer, recurrence.next(dueMillis, dueMillis));
  }
}

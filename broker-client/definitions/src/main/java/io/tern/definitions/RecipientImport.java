package io.tern.definitions;

import com.google.common.base.Suppliers;
import io.grpc.StatusRuntimeException;
import io.tern.definitions.AwsClient.Refusal;
import io.tern.definitions.CopiedList.Action;
import io.tern.definitions.Inventory.Mobile;
import io.tern.definitions.Inventory.Subscription;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.OptOuts;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * Copies what can be too much for a definitions file: opt-outs, platform applications with their
 * devices, and the subscriptions of devices and phones. It holds one page at a time, and runs after
 * the topics have been imported.
 */
public final class RecipientImport {

  static final Set<String> PROTOCOLS = Set.of("application", "sms");

  private static final String OPT_OUTS = "ListPhoneNumbersOptedOut";

  private static final String APPLICATION_SETTINGS =
      "Event(Endpoint(Created|Deleted|Updated)|DeliveryFailure)"
          + "|(Success|Failure)Feedback(RoleArn|SampleRate)|ApplePlatform(Team|Bundle)ID";

  /** A line of the import's report. */
  public record Row(String kind, String name, String result) {}

  /** What has become of one item of a list. */
  private sealed interface Result {}

  private record Copied() implements Result {}

  /** It was changed or deleted here after an earlier import. */
  private record Kept() implements Result {}

  private record LeftOut(String reason) implements Result {}

  /**
   * A list of the source.
   *
   * @param item what the report calls one of its items
   */
  private record Listing(String action, String parameter, String arn, String field, String item) {

    String items(long count) {
      return count == 1 ? item : item + "s";
    }

    /** A key that was made for importing queues and topics cannot read it. */
    boolean isOptional() {
      return !field.equals("Subscriptions");
    }
  }

  private final AwsInventory source;
  private final RecipientWriter target;
  private final Account account;
  private final ProgressFile positions;
  private final Progress progress;
  private final String prefix;
  private final ImportOptions options;
  private final boolean isDryRun;
  private final Concurrently reading =
      new Concurrently(ImportLimits.CONCURRENT_READS, (_, _, _) -> {}, "");
  private final Concurrently writing =
      new Concurrently(ImportLimits.CONCURRENT_STEPS, (_, _, _) -> {}, "");

  /** The source's applications that are still to be copied, by ARN, with their attributes. */
  private final Map<String, Map<String, String>> applications = new TreeMap<>();

  private final List<Row> rows = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();

  public RecipientImport(
      AwsInventory source,
      Session session,
      ProgressFile positions,
      Progress progress,
      String prefix,
      ImportOptions options) {
    this.prefix = prefix;
    this.source = source;
    this.target = new RecipientWriter(session);
    this.account = Account.of(session);
    this.positions = positions;
    this.progress = progress;
    this.options = options;
    this.isDryRun = options.isDryRun();
  }

  /** Copies the applications whose names have the prefix, and those with subscribed devices. */
  public List<Row> run() {
    if (has(Mobile.OPT_OUTS)) {
      copyOptOuts();
    }
    if (has(Mobile.SMS_SETTINGS)) {
      copySmsSettings();
      source
          .smsSpendLimit()
          .ifPresent(limit ->
              notes.add(
                  "the MonthlySpendLimit of "
                      + limit
                      + " is left out, because Tern cannot enforce it; set a limit at your SMS provider"));
    }
    if (has(Mobile.APPLICATIONS)) {
      listApplications();
    }
    List.copyOf(applications.keySet()).stream()
        .filter(arn -> arn.substring(arn.lastIndexOf('/') + 1).startsWith(prefix))
        .forEach(this::copyApplication);
    source.topicsWithRecipients().forEach(this::copySubscriptions);
    positions.delete();
    return rows;
  }

  public List<String> notes() {
    return List.copyOf(notes);
  }

  private boolean has(Mobile part) {
    Optional<Boolean> has = source.has(part);
    if (has.isEmpty()) {
      notes.add("any " + part.words() + " are left out: the source refuses to list them");
    }
    return has.orElse(false);
  }

  private void copyOptOuts() {
    copy(
        new Listing(OPT_OUTS, "", "", "phoneNumbers", "number"),
        "opt-outs",
        "SMS",
        (copied, page) -> {
          List<String> numbers = page.stream().map(each -> each.text().strip()).toList();
          // A number that was copied before may have opted in since.
          List<String> added =
              numbers.stream()
                  .filter(each ->
                      each.matches(OptOuts.NUMBER)
                          && (options.overwrites() || copied.last(each).isEmpty()))
                  .toList();
          Result result = write(() -> target.optOut(added));
          if (result instanceof Copied) {
            added.forEach(each -> copied.remember(each, Map.of(), Action.CREATE));
          }
          return numbers.stream()
              .map(each ->
                  each.matches(OptOuts.NUMBER) ? result : new LeftOut("it is not in E.164 format"))
              .toList();
        });
  }

  private void copySmsSettings() {
    Map<String, String> settings = source.smsSettings();
    if (copySettings("SMS", settings, target::smsSettings, target::setSmsSettings)
        instanceof LeftOut(String reason)) {
      notes.add("the SMS settings are left out: " + reason);
    } else {
      rows.add(new Row("settings", "SMS", isDryRun ? "would copy" : "copied"));
    }
  }

  private Result copySettings(
      String owner,
      Map<String, String> settings,
      Supplier<Map<String, String>> read,
      Consumer<Map<String, String>> set) {
    CopiedList copied = new CopiedList(target.session(), "settings of " + owner, options);
    return write(() -> {
      Map<String, String> present = read.get();
      Map<String, String> chosen = new TreeMap<>();
      settings.forEach((name, value) -> {
        Optional<Map<String, String>> here =
            Optional.ofNullable(present.get(name))
                .filter(each -> !each.isEmpty())
                .map(each -> Map.of(name, each));
        Action action = copied.decide(name, Map.of(name, value), () -> here);
        if (action == Action.SET || (action == Action.CREATE && here.isEmpty())) {
          chosen.put(name, value);
        }
        copied.remember(name, Map.of(name, value), action);
      });
      if (!chosen.isEmpty()) {
        set.accept(chosen);
      }
      copied.save(/* isAtEnd= */ true);
    });
  }

  private void listApplications() {
    walk(
        new Listing("ListPlatformApplications", "", "", "PlatformApplications", ""),
        "",
        () -> {},
        (page, _) -> {
          page.forEach(each ->
              applications.put(
                  each.get("PlatformApplicationArn").text(),
                  each.get("Attributes").entries("entry")));
          Export.requireFew(applications.size());
        });
  }

  private void copyApplication(String arn) {
    Map<String, String> settings = applications.remove(arn);
    if (settings == null) {
      return;
    }
    String own = moved(arn);
    String name = arn.substring(arn.indexOf('/') + 1);
    if (write(() -> target.createApplication(own)) instanceof LeftOut(String reason)) {
      notes.add("the application " + name + " is left out: " + reason);
      return;
    }
    notes.add(
        "the source does not reveal the keys of applications: set them here before the first push");
    if (!own.equals(arn)) {
      notes.add(
          "the endpoints keep their IDs, but their ARNs now have this cluster's account and region");
    }
    copy(
        new Listing(
            "ListEndpointsByPlatformApplication",
            "PlatformApplicationArn",
            arn,
            "Endpoints",
            "device"),
        "application",
        name,
        (copied, page) -> {
          copied.begin(() ->
              writing
                  .results(page, each -> target.endpoint(arnOf(each)).isPresent())
                  .contains(true));
          return writing.results(page, each -> copyEndpoint(copied, own, each));
        });
    // The event topics come last, so that they do not hear of every device that has moved.
    settings
        .entrySet()
        .removeIf(
            each -> !each.getKey().matches(APPLICATION_SETTINGS) || each.getValue().isEmpty());
    Map.copyOf(settings)
        .forEach((setting, topic) -> {
          // The cluster would refuse all the settings for one missing topic.
          if (setting.startsWith("Event")
              && !(isDryRun && topic.substring(topic.lastIndexOf(':') + 1).startsWith(prefix))
              && !target.hasTopic(moved(topic))) {
            settings.remove(setting);
            notes.add(
                "the event topic "
                    + topic
                    + " of "
                    + name
                    + " is left out: the cluster has no such topic");
          }
        });
    settings.replaceAll((setting, value) -> setting.startsWith("Event") ? moved(value) : value);
    if (!settings.isEmpty()
        && copySettings(
                own,
                settings,
                () -> target.applicationAttributes(own),
                some -> target.setApplication(own, some))
            instanceof LeftOut(String reason)) {
      notes.add("the attributes of the application " + name + " are left out: " + reason);
    }
  }

  private String arnOf(AwsReply endpoint) {
    return moved(endpoint.get("EndpointArn").text());
  }

  private Result copyEndpoint(CopiedList copied, String application, AwsReply endpoint) {
    String arn = arnOf(endpoint);
    Map<String, String> attributes = ofEndpoint(endpoint.get("Attributes").entries("entry"));
    Supplier<Optional<Map<String, String>>> present =
        Suppliers.memoize(() -> target.endpoint(arn).map(RecipientImport::ofEndpoint))::get;
    Action action = copied.decide(arn, attributes, present);
    // That the old token has died here is no reason to go without the source's new one.
    if (action == Action.LEAVE) {
      action =
          copied.decide(
              arn,
              attributes,
              () ->
                  present
                      .get()
                      .filter(here -> !Objects.equals(here.get("Token"), attributes.get("Token")))
                      .map(RecipientImport::enabled));
    }
    return copyItem(
        copied,
        arn,
        attributes,
        action,
        mayChange -> target.putEndpoint(application, arn, attributes, mayChange));
  }

  private static Map<String, String> enabled(Map<String, String> endpoint) {
    Map<String, String> attributes = new HashMap<>(endpoint);
    attributes.put("Enabled", "true");
    return attributes;
  }

  private static Map<String, String> ofEndpoint(Map<String, String> reported) {
    Map<String, String> attributes = new HashMap<>(reported);
    attributes.keySet().retainAll(Set.of("Token", "Enabled", "CustomUserData"));
    attributes.values().removeIf(String::isEmpty);
    return attributes;
  }

  /**
   * @param put is told whether it may change an existing item, and says whether it has stored it
   */
  private Result copyItem(
      CopiedList copied,
      String item,
      Map<String, String> attributes,
      Action action,
      Predicate<Boolean> put) {
    AtomicBoolean isKept = new AtomicBoolean(action == Action.LEAVE);
    if ((action == Action.CREATE || action == Action.SET)
        && write(() -> isKept.set(!put.test(action == Action.SET))) instanceof LeftOut refused) {
      return refused;
    }
    copied.remember(item, attributes, action);
    return isKept.get() ? new Kept() : new Copied();
  }

  private void copySubscriptions(String topic, Set<String> protocols) {
    Supplier<Map<String, String>> existing =
        Suppliers.memoize(() -> target.subscriptions(moved(topic)))::get;
    copy(
        new Listing("ListSubscriptionsByTopic", "TopicArn", topic, "Subscriptions", "subscription"),
        "subscribers",
        topic.substring(topic.lastIndexOf(':') + 1),
        (copied, page) -> {
          List<Subscription> wanted =
              page.stream()
                  .map(AwsInventory::subscriptionOf)
                  .filter(each -> protocols.contains(each.protocol()))
                  .toList();
          wanted.forEach(each ->
              copyApplication(each.endpoint().replaceFirst(":endpoint/(.*)/[^/]*$", ":app/$1")));
          if (!wanted.isEmpty()) {
            copied.begin(() ->
                wanted.stream()
                    .anyMatch(each ->
                        existing
                            .get()
                            .containsKey(TopicSubscriptions.comparable(moved(each.endpoint())))));
          }
          List<Map.Entry<Subscription, Optional<Map<String, String>>>> read =
              reading.results(wanted, each -> Map.entry(each, attributes(copied, each)));
          return writing.results(
              read,
              each ->
                  subscribe(copied, existing, topic, each.getKey(), each.getValue().orElse(null)));
        });
  }

  private Optional<Map<String, String>> attributes(CopiedList copied, Subscription subscription) {
    return (isDryRun && copied.last(moved(subscription.endpoint())).isEmpty())
            || obstacle(subscription).isPresent()
        ? Optional.of(Map.of())
        : source.subscription(subscription.arn());
  }

  private static Optional<String> obstacle(Subscription subscription) {
    return ExportedFile.obstacle(subscription)
        .filter(reason -> !reason.equals(ExportedFile.DEVICE));
  }

  private Result subscribe(
      CopiedList copied,
      Supplier<Map<String, String>> existing,
      String topic,
      Subscription subscription,
      @Nullable Map<String, String> reported) {
    if (reported == null || obstacle(subscription).isPresent()) {
      return new LeftOut(obstacle(subscription).orElse("it was deleted meanwhile"));
    }
    String endpoint = moved(subscription.endpoint());
    Map<String, String> attributes =
        Attributes.withIdOf(subscription.arn(), ofSubscription(reported));
    Supplier<Optional<String>> here =
        () -> Optional.ofNullable(existing.get().get(TopicSubscriptions.comparable(endpoint)));
    // One that is here and was never copied gets the source's ID, even if it keeps its attributes.
    boolean getsId = copied.last(endpoint).isEmpty();
    boolean comparesId = !getsId && attributes.containsKey(Attributes.SUBSCRIPTION_ID);
    Action action =
        copied.decide(
            endpoint,
            attributes,
            () ->
                here.get()
                    .flatMap(arn ->
                        target
                            .subscription(arn)
                            .map(found ->
                                Attributes.withIdOf(
                                    comparesId ? arn : subscription.arn(),
                                    ofSubscription(found)))));
    if (getsId
        && (action == Action.NONE || action == Action.LEAVE)
        && write(() -> here.get().ifPresent(arn -> target.giveId(arn, attributes)))
            instanceof LeftOut refused) {
      return refused;
    }
    return copyItem(
        copied,
        endpoint,
        attributes,
        action,
        mayChange ->
            target.subscribe(
                moved(topic), subscription.protocol(), endpoint, attributes, mayChange));
  }

  private Map<String, String> ofSubscription(Map<String, String> reported) {
    Map<String, String> attributes = new HashMap<>(reported);
    attributes
        .keySet()
        .retainAll(
            reported.getOrDefault("FilterPolicy", "").isEmpty()
                ? Set.of(Attributes.REDRIVE_POLICY)
                : Set.of(Attributes.REDRIVE_POLICY, "FilterPolicy", "FilterPolicyScope"));
    attributes.values().removeIf(String::isEmpty);
    attributes.computeIfPresent(
        Attributes.REDRIVE_POLICY,
        (_, _) ->
            "{%s:%s}"
                .formatted(
                    Element.quoted(ExportedFile.TARGET),
                    Element.quoted(moved(ExportedFile.redrive(reported, ExportedFile.TARGET)))));
    return attributes;
  }

  /** Copies a list from where it stands. */
  private void copy(
      Listing listing,
      String kind,
      String name,
      BiFunction<CopiedList, List<AwsReply>, List<Result>> copyPage) {
    String key = listing.action() + " " + listing.arn();
    String start = positions.position(key);
    CopiedList copied = new CopiedList(target.session(), key, options);
    Tally tally = new Tally(positions, key);
    walk(
        listing,
        start,
        tally::clear,
        (page, next) -> {
          copyPage.apply(copied, page).forEach(tally::add);
          copied.save(next.equals(ProgressFile.END));
          tally.note();
          positions.save(key, next);
          progress.count(listing.item() + "s of " + name, tally.copied);
        });
    progress.end();
    String verb = isDryRun ? "would copy" : "copied";
    rows.add(
        new Row(
            kind,
            name,
            "%s %d %s%s"
                .formatted(
                    verb,
                    tally.copied,
                    start.isEmpty() ? "" : "more ",
                    listing.items(tally.copied))));
    if (tally.kept > 0) {
      boolean isOne = tally.kept == 1;
      notes.add(
          "%d %s of %s %s changed or deleted here after an earlier import, or may have been; --overwrite copies %s"
              .formatted(
                  tally.kept,
                  listing.items(tally.kept),
                  name,
                  isOne ? "was not copied, because it was" : "were not copied, because they were",
                  isOne ? "it" : "them"));
    }
    if (tally.leftOut > 0) {
      notes.add(
          "%d %s of %s %s because: %s"
              .formatted(
                  tally.leftOut,
                  listing.items(tally.leftOut),
                  name,
                  tally.leftOut == 1 ? "is left out," : "are left out, the first",
                  tally.firstReason));
    }
  }

  /**
   * Gives each page from that position on, with the position after it.
   *
   * @param onRestart runs if the position has expired, and the list is read from its beginning
   */
  private void walk(
      Listing listing,
      String start,
      Runnable onRestart,
      BiConsumer<List<AwsReply>, String> onPage) {
    String token = start;
    for (int number = 1; !token.equals(ProgressFile.END); number++) {
      AwsInventory.requireEnd(number, listing.action());
      AwsReply page;
      try {
        page = page(listing, token);
      } catch (Refusal refusal) {
        if (refusal.isMissing()
            || (token.isEmpty()
                && listing.isOptional()
                && (refusal.isDenied() || refusal.isUnsupported()))) {
          notes.add(
              "some of %s is left out: %s"
                  .formatted(
                      listing.arn().isEmpty() ? "a list" : listing.arn(), refusal.getMessage()));
          return;
        }
        if (number > 1 || token.isEmpty() || !refusal.isInvalid()) {
          throw refusal;
        }
        // The saved token has expired.
        onRestart.run();
        page = page(listing, "");
        token = "";
      }
      String next = page.get("NextToken", "nextToken").text().strip();
      if (!next.isEmpty() && next.equals(token)) {
        throw CommandFailure.refused(
            "the source answers " + listing.action() + " with the same page again");
      }
      token = next.isEmpty() ? ProgressFile.END : next;
      onPage.accept(page.get(listing.field()).all("member"), token);
    }
  }

  private AwsReply page(Listing listing, String token) {
    Map<String, String> request = new HashMap<>();
    request.put(listing.parameter(), listing.arn());
    request.put(listing.action().equals(OPT_OUTS) ? "nextToken" : "NextToken", token);
    request.values().removeIf(String::isEmpty);
    return source.callSns(listing.action(), request);
  }

  /** A refusal that is about this one item leaves it out. Any other ends the import. */
  private Result write(Runnable call) {
    try {
      if (!isDryRun) {
        call.run();
      }
      return new Copied();
    } catch (StatusRuntimeException refusal) {
      if (!Failures.isDenied(refusal)
          && Failures.code(refusal)
              .filter(code -> code.matches("InvalidParameter.*|.*NotFound"))
              .isEmpty()) {
        throw refusal;
      }
      return new LeftOut(Failures.of(refusal).line());
    }
  }

  /** The same resource in the cluster's account and region. Other text stays. */
  private String moved(String arn) {
    return arn.replaceFirst(
        "^arn:aws[a-z-]*:(sns|sqs):[^:]*:[^:]*:",
        "arn:aws:$1:" + Matcher.quoteReplacement(account.region() + ":" + account.id() + ":"));
  }

  /** What was not copied is saved with the list's position, so that a later run reports it too. */
  private static final class Tally {
    private final ProgressFile file;
    private final String list;
    private long copied;
    private long kept;
    private long leftOut;
    private String firstReason;

    Tally(ProgressFile file, String list) {
      this.file = file;
      this.list = list;
      this.kept = file.count("kept of " + list);
      this.leftOut = file.count("left out of " + list);
      this.firstReason = file.text("reason of " + list);
    }

    void note() {
      file.note("kept of " + list, Long.toString(kept));
      file.note("left out of " + list, Long.toString(leftOut));
      file.note("reason of " + list, firstReason);
    }

    void clear() {
      kept = 0;
      leftOut = 0;
    }

    void add(Result result) {
      switch (result) {
        case Copied _ -> copied++;
        case Kept _ -> kept++;
        case LeftOut(String reason) -> {
          if (leftOut++ == 0) {
            firstReason = reason;
          }
        }
      }
    }
  }
}

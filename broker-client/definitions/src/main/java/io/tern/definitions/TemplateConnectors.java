package io.tern.definitions;

import io.tern.definitions.Element.UnknownValue;
import io.tern.definitions.setup.BusSetup;
import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.definitions.setup.MappingSettings;
import io.tern.definitions.setup.MappingSetup;
import io.tern.definitions.setup.Named;
import io.tern.definitions.setup.Setup;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Reads the mappings, delivery streams, rules and schedules of a template. One that cannot be read
 * is skipped with a note, because the template's queues and topics are useful without it.
 */
final class TemplateConnectors {
  private static final String MAPPING = "aws::lambda::eventsourcemapping";
  private static final String DELIVERY_STREAM = "aws::kinesisfirehose::deliverystream";

  /** The properties of a mapping that are members of the API as they are. */
  private static final List<String> MEMBERS =
      List.of(
          "Enabled",
          "BatchSize",
          "MaximumBatchingWindowInSeconds",
          "ScalingConfig",
          "ParallelizationFactor",
          "MaximumRetryAttempts",
          "MaximumRecordAgeInSeconds",
          "BisectBatchOnFunctionError",
          "MetricsConfig",
          "ProvisionedPollerConfig");

  private static final List<String> CONVERTED =
      List.of(
          "FunctionName",
          "StartingPosition",
          "StartingPositionTimestamp",
          "FilterCriteria",
          "FunctionResponseTypes",
          "DestinationConfig",
          "TumblingWindowInSeconds",
          "Tags");

  /** A delivery stream stores these, but delivers the same without them. */
  private static final List<String> WITHOUT_EFFECT =
      List.of("CloudWatchLoggingOptions", "DeliveryStreamEncryptionConfigurationInput");

  private final TemplateReferences references;
  private final Account account;
  private final PlanDraft draft;
  private final TemplateEvents events;
  private final TemplatePolicies policies;
  private final TemplateBusPolicies busPolicies;
  private final Set<String> titles = new HashSet<>();

  TemplateConnectors(
      TemplateReferences references,
      Account account,
      PlanDraft draft,
      TemplateBusPolicies busPolicies) {
    this.references = references;
    this.account = account;
    this.draft = draft;
    this.events = new TemplateEvents(references, account);
    this.policies = new TemplatePolicies(draft);
    this.busPolicies = busPolicies;
  }

  static boolean isConnector(Element resource) {
    return Set.of(MAPPING, DELIVERY_STREAM, TemplateBusPolicies.TYPE)
            .contains(TemplateReferences.type(resource))
        || TemplateEvents.TYPES.contains(TemplateReferences.type(resource));
  }

  /** Must precede the reading of all buses, also those of other templates. */
  void readBusPolicies(Collection<Element> resources) {
    for (Element each : resources) {
      if (TemplateReferences.type(each).equals(TemplateBusPolicies.TYPE)) {
        orSkip(
            each,
            each.name(),
            () -> {
              Element given = properties(each, each);
              busPolicies.add(each, events.name(each).parent(), given);
            },
            policies::skipped);
      }
    }
  }

  /**
   * Adds the connectors that the resource is or implies.
   *
   * @param others is told of a delivery stream
   */
  void read(Element resource, TemplateReferences others) {
    String id = resource.name();
    switch (TemplateReferences.type(resource)) {
      case MAPPING ->
          orSkip(
              resource,
              id,
              () -> {
                Element given = properties(resource, resource);
                add(
                    resource,
                    mapping(id, given, "EventSourceArn", given.require("FunctionName", id).text()));
              });
      case DELIVERY_STREAM ->
          orSkip(
              resource,
              id,
              () -> {
                Setup stream = deliveryStream(resource);
                add(resource, stream);
                others.addDeliveryStream(id, stream.name());
              });
      case "aws::serverless::function" ->
          orSkip(
              resource,
              "Events of " + id,
              () ->
                  references
                      .evaluate(
                          resource
                              .get("Properties")
                              .get("Events")
                              .filtered(each -> !SamEvents.isExpanded(each)))
                      .fields()
                      .values()
                      .forEach(each -> event(resource, each)));
      case TemplateEvents.BUS -> orSkip(resource, id, () -> addBus(resource), policies::skipped);
      case TemplateEvents.RULE,
          TemplateEvents.GROUP,
          TemplateEvents.SCHEDULE,
          TemplateEvents.ALARM ->
          orSkip(
              resource, id, () -> add(resource, setup(resource, properties(resource, resource))));
      default -> {}
    }
  }

  private void addBus(Element resource) {
    Element given = properties(resource, resource);
    String name = events.name(resource).name();
    BusSetup bus = (BusSetup) setup(resource, busPolicies.join(resource.name(), name, given));
    add(
        resource,
        given.has("Policy") || bus.policy().isEmpty()
            ? bus
            : new BusStatements(bus, /* mustExist= */ false));
    busPolicies.planned(name);
  }

  private Setup setup(Element resource, Element given) {
    return events.read(
        resource,
        given,
        tags(resource.name(), given.get("Tags")),
        new TemplateParts(resource.name(), account, draft));
  }

  private void event(Element function, Element event) {
    String id = "event " + event.name() + " of " + function.name();
    orSkip(
        event,
        id,
        () -> {
          String type = event.require("Type", "it").text();

          String source =
              switch (type.toLowerCase(Locale.ROOT)) {
                case "sqs" -> "Queue";
                case "kinesis" -> "Stream";
                default ->
                    throw event.mistake("Tern does not import events of the type \"" + type + "\"");
              };
          add(
              event,
              mapping(id, properties(function, event), source, references.published(function)));
        });
  }

  private Element properties(Element resource, Element owner) {
    references.checkCondition(resource);
    return references.evaluate(owner.get("Properties"));
  }

  private void add(Element at, Setup setup) {
    if (!titles.add(setup.title())) {
      throw at.mistake(setup.title() + " is defined twice");
    }
    draft.setup(at, setup);
  }

  private void orSkip(Element at, String what, Runnable reading) {
    draft.orSkip(at, what, reading);
  }

  private void orSkip(
      Element at, String what, Runnable reading, BiConsumer<Element, UnknownValue> skipped) {
    draft.orSkip(at, what, reading).ifPresent(cause -> skipped.accept(at, cause));
  }

  private MappingSetup mapping(String id, Element given, String sourceKey, String function) {
    Named source = local(given.require(sourceKey, id), Named.Kind.QUEUE, Named.Kind.STREAM);
    if (given.has("TumblingWindowInSeconds") && given.get("TumblingWindowInSeconds").number() > 0) {
      throw given.mistake("TumblingWindowInSeconds is not supported");
    }
    given.get("FilterCriteria").allowOnly("FilterCriteria", "Filters");
    given.get("DestinationConfig").allowOnly("DestinationConfig", "OnFailure");
    MappingSettings settings = new MappingSettings();
    ApiMembers.setAll(
        settings.values(), new TemplateParts(id, account, draft).withoutUnknown(given), MEMBERS);
    if (given.has("FilterCriteria")) {
      settings.filters(
          given.get("FilterCriteria").get("Filters").items().stream()
              .map(each -> MappingEntry.pattern(each.require("Pattern", "a filter")))
              .toList());
    }
    if (given.has("FunctionResponseTypes")) {
      settings
          .values()
          .getFunctionResponseTypesBuilder()
          .addAllValues(given.get("FunctionResponseTypes").itemTexts());
    }
    Element onFailure = given.get("DestinationConfig").get("OnFailure");
    if (!onFailure.fields().isEmpty()) {
      settings.onFailure(
          local(
              onFailure.require("Destination", "OnFailure"),
              Named.Kind.QUEUE,
              Named.Kind.TOPIC,
              Named.Kind.BUCKET));
    }
    settings.tags().putAll(tags(id, given.get("Tags")));
    for (Element each : given.fields().values()) {
      if (Stream.of(MEMBERS, CONVERTED, List.of(sourceKey))
          .allMatch(known -> Element.spelling(each.name(), known).isEmpty())) {
        draft.skipped(each, each.name() + " of " + id, "Tern does not apply this property");
      }
    }
    String own = account.arn("lambda", "function:");
    return new MappingSetup(
        source,
        function.startsWith(own) ? function.substring(own.length()) : function,
        source.kind() == Named.Kind.STREAM ? start(id, given) : "",
        settings);
  }

  private static String start(String id, Element given) {
    Element position = given.require("StartingPosition", id);
    return switch (position.text().toUpperCase(Locale.ROOT)) {
      case "TRIM_HORIZON" -> "start";
      case "LATEST" -> "latest";
      case "AT_TIMESTAMP" -> {
        Element seconds = given.require("StartingPositionTimestamp", id);
        if (!seconds.text().matches("\\d{1,11}(\\.\\d{1,9})?")) {
          throw seconds.mistake(seconds.name() + " must be in seconds since 1970");
        }
        yield Instant.ofEpochMilli(Math.round(1_000 * Double.parseDouble(seconds.text())))
            .toString();
      }
      default ->
          throw position.mistake("StartingPosition must be TRIM_HORIZON, LATEST or AT_TIMESTAMP");
    };
  }

  private Named local(Element arn, Named.Kind... kinds) {
    String text = arn.text();
    return Named.ofArn(text)
        .filter(named -> List.of(kinds).contains(named.kind()))
        .filter(named ->
            named.kind() == Named.Kind.BUCKET || Account.of(text).equals(Optional.of(account)))
        .orElseThrow(() ->
            new UnknownValue(
                arn.place(),
                "%s is not a %s of this account and region"
                    .formatted(
                        text,
                        String.join(" or ", Stream.of(kinds).map(Named.Kind::word).toList()))));
  }

  private Map<String, String> tags(String id, Element given) {
    Map<String, String> tags = new LinkedHashMap<>();
    List<Element> items = new ArrayList<>();
    orSkip(given, "Tags of " + id, () -> items.addAll(given.items()));
    for (Element tag : items) {
      orSkip(
          tag,
          "a tag of " + id,
          () -> tags.put(tag.require("Key", "it").text(), tag.get("Value").text()));
    }
    return tags;
  }

  private DeliveryStreamSetup deliveryStream(Element resource) {
    Element given = properties(resource, resource);
    CreateDeliveryStreamRequest.Builder request = CreateDeliveryStreamRequest.newBuilder();
    var _ = ApiMembers.read(usable(resource.name(), given), request);
    request.setDeliveryStreamName(references.name(resource, "DeliveryStreamName", "", 64));
    tags(resource.name(), given.get("Tags"))
        .forEach((key, value) -> request.addTagsBuilder().setKey(key).setValue(value));
    Element source = given.get("KinesisStreamSourceConfiguration").get("KinesisStreamARN");
    return new DeliveryStreamSetup(
        request.build(), source.isPresent() ? local(source, Named.Kind.STREAM).name() : "");
  }

  /**
   * Without tags, with placeholders for unknown roles, and without unknown values that do not
   * matter.
   */
  private Element usable(String id, Element value) {
    if (value.content() instanceof Element.Items) {
      return value.with(
          new Element.Items(value.items().stream().map(each -> usable(id, each)).toList()));
    }
    if (!(value.content() instanceof Element.Fields)) {
      return value;
    }
    Map<String, Element> kept = new LinkedHashMap<>();
    boolean isRoleParameter = value.get("ParameterName").text().equals("RoleArn");
    for (Element each : value.fields().values()) {
      String key = each.name();
      if (each.content() instanceof Element.Unknown
          && (isRoleParameter || key.equalsIgnoreCase("RoleARN"))) {
        kept.put(key, each.withText(DeliveryStreamSetup.ANY_ROLE));
      } else if (Element.spelling(key, WITHOUT_EFFECT).isPresent()) {
        orSkip(
            each,
            key + " of " + id,
            () -> kept.put(key, Element.of(key, each.place(), each.plain())));
      } else if (!key.equalsIgnoreCase("Tags")) {
        kept.put(key, usable(id, each));
      }
    }
    return value.with(new Element.Fields(kept));
  }
}

package io.tern.node.events;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.PolicyChecks;
import io.tern.node.api.Replies;
import io.tern.node.api.Tags;
import io.tern.node.service.DefinitionName;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.Members;
import io.tern.proto.buses.StoredBus;
import io.tern.proto.events.CreateEventBusRequest;
import io.tern.proto.events.CreateEventBusResult;
import io.tern.proto.events.DeleteEventBusRequest;
import io.tern.proto.events.DescribeEventBusRequest;
import io.tern.proto.events.DescribeEventBusResult;
import io.tern.proto.events.EmptyResult;
import io.tern.proto.events.EventBus;
import io.tern.proto.events.ListEventBusesRequest;
import io.tern.proto.events.ListEventBusesResult;
import io.tern.proto.events.ListTagsForResourceRequest;
import io.tern.proto.events.ListTagsForResourceResult;
import io.tern.proto.events.PutPermissionRequest;
import io.tern.proto.events.RemovePermissionRequest;
import io.tern.proto.events.TagResourceRequest;
import io.tern.proto.events.UntagResourceRequest;
import io.tern.proto.events.UpdateEventBusRequest;
import io.tern.proto.events.UpdateEventBusResult;
import io.tern.protocols.TernException;
import io.tern.state.limits.Limits;
import io.tern.support.rpc.SameFields;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** The operations on buses and their policies, and those on the tags of buses and rules. */
record BusApi(NodeContext node, Buses buses, Rules rules, PolicyChecks policies) {
  static final Tags TAGS =
      new Tags(
          key -> Replies.invalid("The tag key " + key + " must not begin with aws:."),
          () -> Replies.invalid("A resource can have at most " + Limits.TAGS + " tags."));

  void addTo(OperationHandlers table) {
    table.add("CreateEventBus", CreateEventBusRequest.class, this::create);
    table.add("UpdateEventBus", UpdateEventBusRequest.class, this::update);
    table.add("DeleteEventBus", DeleteEventBusRequest.class, this::delete);
    table.add(
        "DescribeEventBus",
        DescribeEventBusRequest.class,
        (caller, request) ->
            buses
                .upToDate(caller.home())
                .thenApply(_ -> buses.require(BusName.of(caller, request.getName())).settings()));
    table.add(
        "ListEventBuses",
        ListEventBusesRequest.class,
        (caller, request) -> buses.upToDate(caller.home()).thenApply(_ -> list(caller, request)));
    table.add(
        "PutPermission",
        PutPermissionRequest.class,
        (caller, request) ->
            setPolicy(
                caller,
                request.getEventBusName(),
                bus -> BusPolicies.with(bus.getPolicy(), bus.getArn(), request)));
    table.add(
        "RemovePermission",
        RemovePermissionRequest.class,
        (caller, request) ->
            setPolicy(
                caller,
                request.getEventBusName(),
                bus -> BusPolicies.without(bus.getPolicy(), request)));
    table.add("TagResource", TagResourceRequest.class, this::tag);
    table.add("UntagResource", UntagResourceRequest.class, this::tag);
    table.add("ListTagsForResource", ListTagsForResourceRequest.class, this::listTags);
  }

  private CompletableFuture<CreateEventBusResult> create(
      Caller caller, CreateEventBusRequest request) {
    BusName name = BusName.of(caller, request.getName());
    if (request.hasEventSourceName()) {
      throw Replies.invalid("Tern does not support partner event sources.");
    }
    if (name.name().contains("/")) {
      throw Replies.invalid("Event bus name must not contain '/'.");
    }
    if (name.isDefault()) {
      throw name.alreadyExists();
    }
    checkKey("", request.getKmsKeyIdentifier());
    StoredBus.Builder bus =
        Bus.create(name, node.clock().wallMillis()).putAllTags(TAGS.after(Map.of(), request));
    bus.setSettings(SameFields.copy(request, bus.getSettings().toBuilder()));
    return buses
        .create(caller, name, new Bus(bus.build()))
        .thenApply(_ ->
            SameFields.copy(request, CreateEventBusResult.newBuilder())
                .setEventBusArn(name.arn())
                .build());
  }

  private CompletableFuture<UpdateEventBusResult> update(
      Caller caller, UpdateEventBusRequest request) {
    return buses
        .change(
            caller,
            BusName.of(caller, request.getName()),
            bus -> {
              checkKey(bus.getSettings().getKmsKeyIdentifier(), request.getKmsKeyIdentifier());
              SameFields.copy(
                      request,
                      bus.getSettingsBuilder()
                          .clearDescription()
                          .clearKmsKeyIdentifier()
                          .clearDeadLetterConfig())
                  .setLastModifiedTime(node.clock().wallMillis());
            })
        .thenApply(
            bus -> SameFields.copy(bus.settings(), UpdateEventBusResult.newBuilder()).build());
  }

  private void checkKey(String stored, String wanted) {
    node.directory()
        .protections()
        .checkEncryption("KmsKeyIdentifier", stored, wanted, Replies::invalid);
  }

  private CompletableFuture<EmptyResult> delete(Caller caller, DeleteEventBusRequest request) {
    BusName name = BusName.of(caller, request.getName());
    if (name.isDefault()) {
      throw Replies.invalid("Cannot delete event bus default.");
    }
    return buses.decide(
        caller,
        () -> {
          if (!rules.of(name).isEmpty()) {
            throw Replies.invalid(
                "Event bus " + name.name() + " can't be deleted since it has rules.");
          }
          return new Edit<>(
              buses.stored(name.key()).map(bus -> buses.removal(bus).command()).orElse(null),
              EmptyResult.getDefaultInstance());
        });
  }

  private ListEventBusesResult list(Caller caller, ListEventBusesRequest request) {
    ListEventBusesResult.Builder result = ListEventBusesResult.newBuilder();
    Stream<Bus> all =
        Stream.concat(buses.list(caller).stream(), Stream.of(buses.require(BusName.of(caller, ""))))
            .distinct();
    Members.page(all, Bus::displayName, request, request.getLimit(), result::setNextToken)
        .forEach(
            bus -> result.addEventBuses(SameFields.copy(bus.settings(), EventBus.newBuilder())));
    return result.build();
  }

  private CompletableFuture<EmptyResult> setPolicy(
      Caller caller, String name, Function<DescribeEventBusResult, String> edit) {
    return buses
        .change(
            caller,
            BusName.of(caller, name),
            bus -> {
              DescribeEventBusResult before = bus.getSettings();
              String policy = edit.apply(before);
              if (policy.length() > EventsLimits.POLICY_CHARACTERS) {
                throw new TernException(EventsError.POLICY_LENGTH);
              }
              policies.check(before.getArn(), before.getPolicy(), policy, Replies::invalid);
              DescribeEventBusResult.Builder next =
                  before.toBuilder().setLastModifiedTime(node.clock().wallMillis());
              bus.setSettings(policy.isEmpty() ? next.clearPolicy() : next.setPolicy(policy));
            })
        .thenApply(_ -> EmptyResult.getDefaultInstance());
  }

  private CompletableFuture<EmptyResult> tag(Caller caller, Message request) {
    DefinitionName name = EventsResolver.named(caller, request);
    if (name instanceof RuleName ofRule) {
      return rules.change(
          caller,
          ofRule,
          rule ->
              rule.with(
                  rule.stored().toBuilder()
                      .clearTags()
                      .putAllTags(TAGS.after(rule.tags(), request))));
    }
    return buses
        .change(
            caller,
            (BusName) name,
            bus -> {
              Map<String, String> tags = TAGS.after(bus.getTagsMap(), request);
              bus.clearTags().putAllTags(tags);
            })
        .thenApply(_ -> EmptyResult.getDefaultInstance());
  }

  private CompletableFuture<Message> listTags(Caller caller, Message request) {
    DefinitionName name = EventsResolver.named(caller, request);
    return buses
        .upToDate(caller.home())
        .thenApply(_ ->
            Tags.list(
                ListTagsForResourceResult.newBuilder(),
                name instanceof RuleName rule
                    ? rules.require(rule).definition().tags()
                    : buses.require((BusName) name).tags()));
  }
}

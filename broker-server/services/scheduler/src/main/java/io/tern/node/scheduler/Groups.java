package io.tern.node.scheduler;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Tags;
import io.tern.node.config.RandomIds;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.Members;
import io.tern.proto.scheduler.CreateScheduleGroupRequest;
import io.tern.proto.scheduler.CreateScheduleGroupResult;
import io.tern.proto.scheduler.DeleteScheduleGroupRequest;
import io.tern.proto.scheduler.EmptyResult;
import io.tern.proto.scheduler.GetScheduleGroupRequest;
import io.tern.proto.scheduler.GetScheduleGroupResult;
import io.tern.proto.scheduler.ListScheduleGroupsRequest;
import io.tern.proto.scheduler.ListScheduleGroupsResult;
import io.tern.proto.scheduler.ListTagsForResourceRequest;
import io.tern.proto.scheduler.ListTagsForResourceResult;
import io.tern.proto.scheduler.ScheduleGroupSummary;
import io.tern.proto.scheduler.TagResourceRequest;
import io.tern.proto.scheduler.UntagResourceRequest;
import io.tern.proto.schedules.StoredGroup;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.limits.Limits;
import io.tern.support.rpc.SameFields;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The schedule groups, and their operations. The default group is stored when it is first used. */
final class Groups extends Definitions<Group> {
  private static final Tags TAGS =
      new Tags(
          key ->
              SchedulerError.VALIDATION.with("The tag key " + key + " must not begin with aws:."),
          () ->
              SchedulerError.VALIDATION.with(
                  "A schedule group can have at most " + Limits.TAGS + " tags."));

  private final NodeContext node;

  Groups(NodeContext node) {
    super(
        node,
        new Storage(
            ServiceDefinitions.prefix(SchedulerService.NUMBER),
            "this schedule group",
            new Quota(
                SchedulerLimits.GROUPS,
                false,
                SchedulerError.QUOTA,
                "An account can have at most %d schedule groups in a region.")),
        Group::parse);
    this.node = node;
  }

  void addTo(OperationHandlers table) {
    table.add("CreateScheduleGroup", CreateScheduleGroupRequest.class, this::createGroup);
    table.add("DeleteScheduleGroup", DeleteScheduleGroupRequest.class, this::deleteGroup);
    table.add(
        "GetScheduleGroup",
        GetScheduleGroupRequest.class,
        (caller, request) ->
            current(caller, request)
                .thenApply(group ->
                    SameFields.copy(summary(group), GetScheduleGroupResult.newBuilder()).build()));
    table.add(
        "ListScheduleGroups",
        ListScheduleGroupsRequest.class,
        (caller, request) -> upToDate(caller.home()).thenApply(_ -> page(caller, request)));
    table.add("TagResource", TagResourceRequest.class, this::tag);
    table.add("UntagResource", UntagResourceRequest.class, this::tag);
    table.add(
        "ListTagsForResource",
        ListTagsForResourceRequest.class,
        (caller, request) ->
            current(caller, request)
                .thenApply(
                    group -> Tags.list(ListTagsForResourceResult.newBuilder(), group.tags())));
  }

  /** By the mirror. */
  Group require(GroupName name) {
    return known(name)
        .or(() ->
            Optional.of(new Group(name, StoredGroup.getDefaultInstance()))
                .filter(_ -> name.isDefault()))
        .orElseThrow(name::notFound);
  }

  /** The same for a group that is about to be used. */
  CompletableFuture<Group> requireStored(Caller caller, GroupName name) {
    Group group = require(name);
    return group.isStored()
        ? CompletableFuture.completedFuture(group)
        : decide(
            caller,
            () ->
                known(name)
                    .map(Edit::none)
                    .orElseGet(() -> creation(name.key(), new Group(name, newGroup().build()))));
  }

  @Override
  public void requireRoom(ResourceKey key) {
    if (!ServiceDefinitions.name(key).equals(GroupName.DEFAULT)) {
      super.requireRoom(key);
    }
  }

  private StoredGroup.Builder newGroup() {
    return StoredGroup.newBuilder()
        .setId(RandomIds.next().getMostSignificantBits())
        .setPartitions(node.mirror().cluster().lastExisting())
        .setCreatedMillis(node.clock().wallMillis());
  }

  private CompletableFuture<Group> current(Caller caller, Message request) {
    return upToDate(caller.home()).thenApply(_ -> require(GroupName.of(caller, request)));
  }

  private CompletableFuture<CreateScheduleGroupResult> createGroup(
      Caller caller, CreateScheduleGroupRequest request) {
    GroupName name = GroupName.of(caller, request);
    if (name.isDefault()) {
      throw name.alreadyExists();
    }
    Map<String, String> tags = TAGS.after(Map.of(), request);
    String token = request.getClientToken();
    return decide(
            caller,
            () ->
                known(name)
                    .filter(
                        group -> !token.isEmpty() && token.equals(group.stored().getClientToken()))
                    .map(Edit::none)
                    .orElseGet(() ->
                        creation(
                            name,
                            new Group(
                                name, newGroup().setClientToken(token).putAllTags(tags).build()))))
        .thenApply(
            _ -> CreateScheduleGroupResult.newBuilder().setScheduleGroupArn(name.arn()).build());
  }

  private CompletableFuture<EmptyResult> deleteGroup(
      Caller caller, DeleteScheduleGroupRequest request) {
    GroupName name = GroupName.of(caller, request);
    if (name.isDefault()) {
      throw SchedulerError.VALIDATION.with("The default schedule group cannot be deleted.");
    }
    return delete(caller, name, _ -> {}).thenApply(_ -> EmptyResult.getDefaultInstance());
  }

  private CompletableFuture<EmptyResult> tag(Caller caller, Message request) {
    GroupName name = GroupName.of(caller, request);
    return upToDate(caller.home())
        .thenCompose(_ -> requireStored(caller, name))
        .thenCompose(_ ->
            edit(
                caller,
                name,
                group ->
                    CompletableFuture.completedFuture(
                        new Group(
                            name,
                            group.stored().toBuilder()
                                .clearTags()
                                .putAllTags(TAGS.after(group.tags(), request))
                                .build()))))
        .thenApply(_ -> EmptyResult.getDefaultInstance());
  }

  private ListScheduleGroupsResult page(Caller caller, ListScheduleGroupsRequest request) {
    ListScheduleGroupsResult.Builder result = ListScheduleGroupsResult.newBuilder();
    Stream<Group> all =
        Stream.concat(list(caller).stream(), Stream.of(require(GroupName.of(caller, ""))))
            .distinct();
    Members.page(all, Group::displayName, request, request.getMaxResults(), result::setNextToken)
        .forEach(group -> result.addScheduleGroups(summary(group)));
    return result.build();
  }

  private static ScheduleGroupSummary summary(Group group) {
    long createdMillis = group.stored().getCreatedMillis();
    return ScheduleGroupSummary.newBuilder()
        .setArn(group.arn())
        .setName(group.name().name())
        .setState("ACTIVE")
        .setCreationDate(createdMillis)
        .setLastModificationDate(createdMillis)
        .build();
  }
}

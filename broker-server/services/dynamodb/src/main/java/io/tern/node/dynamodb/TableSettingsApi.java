package io.tern.node.dynamodb;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Tags;
import io.tern.node.expressions.DynamoError;
import io.tern.node.tables.Table;
import io.tern.node.tables.TableDirectory;
import io.tern.node.tables.TableName;
import io.tern.proto.dynamodb.ContinuousBackupsDescription;
import io.tern.proto.dynamodb.ContinuousBackupsResult;
import io.tern.proto.dynamodb.DescribeContinuousBackupsRequest;
import io.tern.proto.dynamodb.DescribeTimeToLiveRequest;
import io.tern.proto.dynamodb.DescribeTimeToLiveResult;
import io.tern.proto.dynamodb.ListTagsOfResourceRequest;
import io.tern.proto.dynamodb.ListTagsOfResourceResult;
import io.tern.proto.dynamodb.NoResult;
import io.tern.proto.dynamodb.PointInTimeRecoveryDescription;
import io.tern.proto.dynamodb.TagResourceRequest;
import io.tern.proto.dynamodb.TimeToLiveDescription;
import io.tern.proto.dynamodb.TimeToLiveSpecification;
import io.tern.proto.dynamodb.UntagResourceRequest;
import io.tern.proto.dynamodb.UpdateContinuousBackupsRequest;
import io.tern.proto.dynamodb.UpdateTimeToLiveRequest;
import io.tern.proto.dynamodb.UpdateTimeToLiveResult;
import io.tern.state.limits.Limits;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Time to live, continuous backups and tags. */
record TableSettingsApi(TableDirectory directory) {

  private static final int DEFAULT_RECOVERY_DAYS = 35;

  static final Tags TAGS =
      new Tags(
          key -> DynamoError.invalidParameter("Tag Key cannot be prefixed with aws:, Key: " + key),
          () ->
              DynamoError.invalidParameter(
                  "Number of Tags exceed the current limit of %d for the provided ResourceArn"
                      .formatted(Limits.TAGS)));

  void addTo(OperationHandlers handlers) {
    handlers.add("UpdateTimeToLive", UpdateTimeToLiveRequest.class, this::updateTimeToLive);
    handlers.add("DescribeTimeToLive", DescribeTimeToLiveRequest.class, this::describeTimeToLive);
    handlers.add(
        "DescribeContinuousBackups",
        DescribeContinuousBackupsRequest.class,
        (caller, request) -> backups(caller, request.getTableName()));
    handlers.add(
        "UpdateContinuousBackups", UpdateContinuousBackupsRequest.class, this::updateBackups);
    handlers.add(
        "TagResource",
        TagResourceRequest.class,
        (caller, request) -> editTags(caller, request.getResourceArn(), request));
    handlers.add(
        "UntagResource",
        UntagResourceRequest.class,
        (caller, request) -> editTags(caller, request.getResourceArn(), request));
    handlers.add("ListTagsOfResource", ListTagsOfResourceRequest.class, this::listTags);
  }

  private CompletableFuture<UpdateTimeToLiveResult> updateTimeToLive(
      Caller caller, UpdateTimeToLiveRequest request) {
    TimeToLiveSpecification wanted = request.getTimeToLiveSpecification();
    return directory
        .change(
            caller,
            TableName.of(caller, request.getTableName()),
            table -> {
              String current = table.getExpiryAttribute();
              if (!current.isEmpty() && !current.equals(wanted.getAttributeName())) {
                throw DynamoError.invalid(
                    "TimeToLive is active on a different AttributeName: current AttributeName is "
                        + current);
              }
              if (wanted.getEnabled() != current.isEmpty()) {
                throw DynamoError.invalid(
                    "TimeToLive is already " + (wanted.getEnabled() ? "enabled" : "disabled"));
              }
              table.setExpiryAttribute(wanted.getEnabled() ? wanted.getAttributeName() : "");
            })
        .thenApply(
            _ -> UpdateTimeToLiveResult.newBuilder().setTimeToLiveSpecification(wanted).build());
  }

  private CompletableFuture<DescribeTimeToLiveResult> describeTimeToLive(
      Caller caller, DescribeTimeToLiveRequest request) {
    return directory
        .fresh(TableName.of(caller, request.getTableName()), caller.home())
        .thenApply(table -> {
          String attribute = table.definition().getExpiryAttribute();
          TimeToLiveDescription.Builder description =
              TimeToLiveDescription.newBuilder().setTimeToLiveStatus("DISABLED");
          if (!attribute.isEmpty()) {
            description.setTimeToLiveStatus("ENABLED").setAttributeName(attribute);
          }
          return DescribeTimeToLiveResult.newBuilder()
              .setTimeToLiveDescription(description)
              .build();
        });
  }

  private CompletableFuture<ContinuousBackupsResult> updateBackups(
      Caller caller, UpdateContinuousBackupsRequest request) {
    var wanted = request.getPointInTimeRecoverySpecification();
    int days =
        wanted.hasRecoveryPeriodInDays() ? wanted.getRecoveryPeriodInDays() : DEFAULT_RECOVERY_DAYS;
    return backups(caller, request.getTableName())
        .thenCompose(_ ->
            directory.change(
                caller,
                TableName.of(caller, request.getTableName()),
                table -> table.setRecoveryDays(wanted.getPointInTimeRecoveryEnabled() ? days : 0)))
        .thenApply(TableSettingsApi::describeBackups);
  }

  /** The setting has no effect: tables are in the backups and the log archive of the cluster. */
  private static ContinuousBackupsResult describeBackups(Table table) {
    int days = table.definition().getRecoveryDays();
    PointInTimeRecoveryDescription.Builder recovery =
        PointInTimeRecoveryDescription.newBuilder().setPointInTimeRecoveryStatus("DISABLED");
    if (days > 0) {
      recovery.setPointInTimeRecoveryStatus("ENABLED").setRecoveryPeriodInDays(days);
    }
    return ContinuousBackupsResult.newBuilder()
        .setContinuousBackupsDescription(
            ContinuousBackupsDescription.newBuilder()
                .setContinuousBackupsStatus("ENABLED")
                .setPointInTimeRecoveryDescription(recovery))
        .build();
  }

  private CompletableFuture<ContinuousBackupsResult> backups(Caller caller, String table) {
    TableName name = TableName.of(caller, table);
    return directory
        .upToDate(caller.home())
        .thenApply(_ ->
            directory
                .known(name)
                .map(TableSettingsApi::describeBackups)
                .orElseThrow(
                    () -> DynamoError.TABLE_NOT_FOUND.with("Table not found: " + name.name())));
  }

  private CompletableFuture<NoResult> editTags(Caller caller, String arn, Message request) {
    return directory
        .change(
            caller,
            tagged(arn),
            table -> {
              Map<String, String> tags = TAGS.after(table.getTagsMap(), request);
              table.clearTags().putAllTags(tags);
            })
        .thenApply(_ -> NoResult.getDefaultInstance());
  }

  private CompletableFuture<Message> listTags(Caller caller, ListTagsOfResourceRequest request) {
    return directory
        .fresh(tagged(request.getResourceArn()), caller.home())
        .thenApply(table -> Tags.list(ListTagsOfResourceResult.newBuilder(), table.tags()));
  }

  private static TableName tagged(String arn) {
    return TableName.ofArn(arn)
        .orElseThrow(() ->
            DynamoError.invalid("Invalid TableArn: Invalid ResourceArn provided as input " + arn));
  }
}

package io.tern.node.applications;

import com.google.protobuf.Message;
import io.tern.node.api.AuditLog;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.applications.ApplicationFinder.Match;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamName;
import io.tern.node.tables.Table;
import io.tern.proto.console.GetStreamLagRequest;
import io.tern.proto.console.GetStreamLagResult;
import io.tern.proto.console.PreviewResetRequest;
import io.tern.proto.console.PreviewResetResult;
import io.tern.proto.console.ResetApplicationRequest;
import io.tern.proto.console.ResetApplicationResult;
import io.tern.proto.console.ResetPosition;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/** GetStreamLag, PreviewReset and ResetApplication, for the console and {@code tern stream}. */
final class ApplicationApi {
  private final ApplicationFinder finder;
  private final RequestAuthorizer authorizer;
  private final Semaphore requests = new Semaphore(LagLimits.REQUESTS);

  ApplicationApi(ApplicationFinder finder, RequestAuthorizer authorizer) {
    this.finder = finder;
    this.authorizer = authorizer;
  }

  OperationHandlers handlers() {
    OperationHandlers handlers = new OperationHandlers(OperationTable.TERN);
    handlers.add("GetStreamLag", GetStreamLagRequest.class, limited(this::lag));
    handlers.add("PreviewReset", PreviewResetRequest.class, limited(this::preview));
    handlers.add("ResetApplication", ResetApplicationRequest.class, limited(this::reset));
    return handlers;
  }

  private <Q extends Message> OperationHandlers.Handler<Q, Message> limited(
      OperationHandlers.Handler<Q, Message> handler) {
    return (caller, request) -> {
      if (!requests.tryAcquire()) {
        throw new TernException(
            ErrorCode.THROTTLING,
            "This node is already answering %d requests about consumer lag. Please try again."
                .formatted(LagLimits.REQUESTS));
      }
      return CompletableFuture.completedFuture(request)
          .thenCompose(_ -> handler.handle(caller, request))
          .whenComplete((_, _) -> requests.release());
    };
  }

  private CompletableFuture<GetStreamLagResult> lag(Caller caller, GetStreamLagRequest request) {
    return stream(caller, request.getStreamName())
        .thenCompose(stream -> {
          List<Table> tables =
              tables(caller).stream()
                  .filter(table -> authorizer.allows(caller, "dynamodb:Scan", table.name().arn()))
                  .toList();
          return finder
              .inAvailable(tables, caller.home())
              .thenCompose(found ->
                  measure(caller, stream, request.getApplication(), found)
                      .thenApply(result -> {
                        tables.stream()
                            .filter(table -> !found.containsKey(table))
                            .forEach(table -> result.addUnavailableTables(table.name().name()));
                        return result.setStreamArn(stream.name().arn()).build();
                      }));
        });
  }

  private CompletableFuture<GetStreamLagResult.Builder> measure(
      Caller caller, KinesisStream stream, String only, Map<Table, List<Match>> found) {
    Predicate<String> wanted = name -> only.isEmpty() || only.equals(name);
    List<Match> matches =
        found.values().stream()
            .flatMap(List::stream)
            .filter(match -> wanted.test(match.application().name()))
            .toList();
    boolean seesConsumers =
        authorizer.allows(caller, "kinesis:ListStreamConsumers", stream.name().arn());
    return StreamLag.of(finder.streams(), stream, caller.home())
        .thenCompose(lag -> lag.measureAll(matches, wanted.and(_ -> seesConsumers)));
  }

  private CompletableFuture<PreviewResetResult> preview(
      Caller caller, PreviewResetRequest request) {
    return plan(caller, request.getStreamName(), request.getTableName(), request.getPosition())
        .thenCompose(ApplicationReset::preview);
  }

  private CompletableFuture<ResetApplicationResult> reset(
      Caller caller, ResetApplicationRequest request) {
    return plan(caller, request.getStreamName(), request.getTableName(), request.getPosition())
        .thenCompose(reset -> {
          if (!request.getForce()) {
            reset.requireStopped(request.getLeaseCountersMap());
          }
          // Before the first write, so that a reset that fails halfway is in the log too.
          AuditLog.applicationReset(
              caller, request, reset.stream().name().arn(), reset.table().name().arn());
          return reset.write(request.getForce()).thenCompose(_ -> reset.preview());
        })
        .thenApply(lag ->
            ResetApplicationResult.newBuilder()
                .setBefore(lag.getBefore())
                .setAfter(lag.getAfter())
                .build());
  }

  private CompletableFuture<ApplicationReset> plan(
      Caller caller, String streamName, String tableName, ResetPosition position) {
    return stream(caller, streamName)
        .thenCompose(stream -> {
          Table table =
              tables(caller).stream()
                  .filter(each -> each.name().name().equals(tableName))
                  .findFirst()
                  .orElseThrow(() ->
                      KinesisError.NOT_FOUND.with("There is no lease table " + tableName + "."));
          return ApplicationReset.plan(finder, stream, table, position, caller.home());
        });
  }

  private CompletableFuture<KinesisStream> stream(Caller caller, String name) {
    return finder
        .streams()
        .directory()
        .fresh(new StreamName(caller.region(), caller.account(), name), caller.home());
  }

  private List<Table> tables(Caller caller) {
    return finder.checkpointTables().stream()
        .filter(table -> table.name().account().equals(caller.account()))
        .filter(table -> table.name().region().equals(caller.region()))
        .toList();
  }
}

package io.tern.node.stats;

import io.tern.node.accounts.AccountLimit;
import io.tern.node.accounts.AccountUsage;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.stats.Problems.Problem;
import io.tern.proto.accounts.CallReport;
import io.tern.proto.console.AccountFigures;
import io.tern.proto.console.ListAccountsRequest;
import io.tern.proto.console.ListAccountsResult;
import io.tern.proto.console.Place;
import io.tern.proto.console.Severity;
import io.tern.protocols.TernException;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** ListAccounts: the usage of each account, with the conditions of its resources. */
public final class AccountsApi {
  private final StatsApi stats;
  private final ResourceApi resources;
  private final AccountUsage usage;
  private final RequestAuthorizer authorizer;

  public AccountsApi(StatsApi stats, ResourceApi resources, AccountUsage usage) {
    this.resources = resources;
    this.stats = stats;
    this.usage = usage;
    this.authorizer = stats.ports().authorizer();
  }

  public void addTo(OperationHandlers table) {
    table.add("ListAccounts", ListAccountsRequest.class, this::list);
  }

  private CompletableFuture<ListAccountsResult> list(Caller caller, ListAccountsRequest request) {
    if (!caller.signed() && authorizer.isClosed()) {
      throw new TernException(ErrorCode.MISSING_AUTHENTICATION_TOKEN);
    }
    boolean seesAll = authorizer.seesAllAccounts(caller);
    if (!seesAll && !authorizer.allows(caller, "sqs:ListQueues")) {
      throw new TernException(
          ErrorCode.ACCESS_DENIED,
          "Listing all accounts needs tern:DescribeCluster, and seeing your own sqs:ListQueues.");
    }
    return stats.view(
        caller,
        viewer ->
            usage
                .counters()
                .thenCombineAsync(
                    deliveries(caller),
                    (calls, found) -> page(viewer, seesAll, request.getAfter(), calls, found),
                    stats.thread()));
  }

  private CompletableFuture<DeliverySurvey.Result> deliveries(Caller caller) {
    return resources
        .ofOtherAccounts(caller)
        .thenCombine(
            resources.deliveryProblems(caller),
            (others, own) ->
                new DeliverySurvey.Result(
                    Stream.concat(own.stream(), others.problems().stream()).toList(),
                    others.isComplete()));
  }

  private ListAccountsResult page(
      CallerView viewer,
      boolean seesAll,
      String after,
      Optional<CallReport> calls,
      DeliverySurvey.Result deliveries) {
    Map<String, List<Problem>> problems =
        deliveries.problems().stream()
            .collect(
                Collectors.groupingBy(each ->
                    each.place().getAccount().isEmpty()
                        ? viewer.caller().account()
                        : each.place().getAccount()));
    List<AccountFigures.Builder> rest =
        usage
            .accounts(calls.orElse(CallReport.getDefaultInstance()))
            .tailMap(after, false)
            .values()
            .stream()
            .filter(each -> seesAll || each.getAccount().getId().equals(viewer.caller().account()))
            .toList();
    List<AccountFigures.Builder> page =
        rest.subList(0, Math.min(rest.size(), AccessLimits.METERED_ACCOUNTS));
    return ListAccountsResult.newBuilder()
        .addAllAccounts(
            page.stream()
                .map(each ->
                    judged(
                        viewer, each, problems.getOrDefault(each.getAccount().getId(), List.of())))
                .toList())
        .setNext(page.size() < rest.size() ? page.getLast().getAccount().getId() : "")
        .setCountsCalls(authorizer.isClosed())
        .setIncomplete(calls.isEmpty() || !deliveries.isComplete() || viewer.table().isIncomplete())
        .build();
  }

  private static AccountFigures judged(
      CallerView viewer, AccountFigures.Builder figures, List<Problem> ofDeliveries) {
    String id = figures.getAccount().getId();
    List<QueueRow> rows =
        id.equals(viewer.caller().account()) ? viewer.rows() : viewer.table().rows(id);
    List<QueueRow> care = rows.stream().filter(row -> row.severity() != Severity.WELL).toList();
    figures
        .setQueues(viewer.definitions().mirror().queuesOf(id))
        .setMessages(rows.stream().mapToLong(row -> PartStats.messages(row.reading())).sum())
        .setCareTotal(care.size())
        .setSeverityValue(
            care.stream().mapToInt(row -> row.severity().getNumber()).max().orElse(0));
    AccountLimit nearest = AccountLimit.nearest(figures);
    if (nearest.ratio(figures) >= 1 && figures.getSeverity() != Severity.BAD) {
      figures.setSeverity(Severity.LOOK).setSentence("It has reached " + nearest.text() + ".");
    } else {
      care.stream()
          .min(Overview.WORST)
          .ifPresent(row -> figures.setSentence(Problems.headline(viewer.figures(row).build())));
    }
    for (Problem problem : ofDeliveries.stream().sorted(Problems.ORDER).toList()) {
      Place place = problem.place();
      if (place.getSeverityValue() > figures.getSeverityValue()) {
        // For another account, the note is the headline without the account's name.
        figures
            .setSeverity(place.getSeverity())
            .setSentence(place.getAccount().isEmpty() ? problem.headline() : place.getNote());
      }
    }
    return figures.build();
  }
}

package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.access.Account;
import io.tern.proto.console.AccountFigures;
import io.tern.proto.console.ListAccountsRequest;
import io.tern.proto.console.ListAccountsResult;
import io.tern.support.Printable;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern account list}. */
@CommandLine.Command(
    name = "list",
    description = {
      "Lists the accounts with what they use of their limits, and their most urgent problems.",
      "With tern:DescribeCluster you see all accounts, and otherwise your own. Rates are averages"
          + " of the last minute. Requests and throttled requests are totals that never restart."
    },
    footer = {"  tern account list", "  tern account list --output json"})
public final class ListAccounts implements Callable<Integer> {
  private static final List<String> COLUMNS =
      List.of(
          "ACCOUNT",
          "NAME",
          "STATE",
          "RESOURCES",
          "QUEUE BYTES",
          "STREAM BYTES",
          "CALLS/S",
          "BYTES/S",
          "REQUESTS",
          "THROTTLED");

  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListAccounts(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, ListAccounts::list);
  }

  private static Answer list(Session session) {
    ListAccountsResult.Builder all = ListAccountsResult.newBuilder();
    do {
      ListAccountsResult page =
          session
              .console()
              .listAccounts(ListAccountsRequest.newBuilder().setAfter(all.getNext()).build());
      all.mergeFrom(page).setNext(page.getNext());
    } while (!all.getNext().isEmpty());
    List<AccountFigures> accounts = all.getAccountsList();
    List<String> lines =
        new ArrayList<>(
            new Table(COLUMNS, accounts.stream().map(ListAccounts::row).toList()).lines());
    accounts.stream()
        .filter(each -> !each.getSentence().isEmpty())
        .forEach(each -> lines.add(Printable.cell(label(each) + ": " + each.getSentence())));
    if (!all.getCountsCalls()) {
      lines.add("calls are counted and limited only while authentication is required");
    }
    if (all.getIncomplete()) {
      lines.add("some figures or conditions are missing; ask again in a moment");
    }
    return new Answer(
        lines,
        Value.fields()
            .with("accounts", accounts.stream().map(ListAccounts::document).toList())
            .with("countsCalls", all.getCountsCalls())
            .with("incomplete", all.getIncomplete()));
  }

  private static String label(AccountFigures used) {
    Account account = used.getAccount();
    return account.getName().isEmpty() ? account.getId() : account.getName();
  }

  private static List<String> row(AccountFigures used) {
    Account account = used.getAccount();
    String remark = used.getOwn() ? " (the cluster's own)" : used.getRemoved() ? " (removed)" : "";
    return List.of(
        account.getId(),
        (account.getName() + remark).strip(),
        ShowOverview.state(used.getSeverity()),
        against(used.getResources(), account.getMaxResources()),
        against(used.getQueueBytes(), account.getMaxBytes()),
        against(used.getStreamBytes(), account.getMaxStreamBytes()),
        against(Math.round(used.getRecentRequests() / 60.0), account.getCallsPerSecond()),
        against(used.getRecentRequestBytes() / 60, account.getBytesPerSecond()),
        Long.toString(used.getRequests()),
        Long.toString(used.getThrottled()));
  }

  private static String against(long used, long limit) {
    return used + (limit == 0 ? "" : " of " + limit);
  }

  private static Value document(AccountFigures used) {
    Account account = used.getAccount();
    return Value.fields()
        .with("id", account.getId())
        .with("name", account.getName())
        .with("own", used.getOwn())
        .with("removed", used.getRemoved())
        .with("severity", ShowOverview.word(used.getSeverity()))
        .with("sentence", used.getSentence())
        .with("queues", used.getQueues())
        .with("messages", used.getMessages())
        .with("resources", used.getResources())
        .with("queueBytes", used.getQueueBytes())
        .with("streamBytes", used.getStreamBytes())
        .with("total", calls(used.getRequests(), used.getRequestBytes(), used.getThrottled()))
        .with(
            "lastMinute",
            calls(
                used.getRecentRequests(), used.getRecentRequestBytes(), used.getRecentThrottled()))
        .with(
            "limits",
            Value.fields()
                .with("callsPerSecond", account.getCallsPerSecond())
                .with("bytesPerSecond", account.getBytesPerSecond())
                .with("maxBytes", account.getMaxBytes())
                .with("maxStreamBytes", account.getMaxStreamBytes())
                .with("maxResources", account.getMaxResources()));
  }

  private static Value calls(long requests, long bytes, long throttled) {
    return Value.fields()
        .with("requests", requests)
        .with("requestBytes", bytes)
        .with("throttled", throttled);
  }
}

package io.tern.node.accounts;

import io.tern.node.access.DeclaredAccount;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.accounts.CallReport;
import io.tern.proto.console.AccountFigures;
import io.tern.state.catalogue.AccountResources;
import io.tern.state.catalogue.ResourceKind;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Puts together what each account uses. It may read all definitions, so not on an event loop. */
final class AccountTable {
  private record Counted(long changes, Map<String, Integer> resources) {}

  private final CatalogueMirror mirror;
  private final String ownAccount;
  private final Supplier<Map<String, Long>> queueBytes;
  private final Supplier<Map<String, Long>> streamBytes;
  private volatile Counted counted = new Counted(-1, Map.of());

  AccountTable(
      CatalogueMirror mirror,
      String ownAccount,
      Supplier<Map<String, Long>> queueBytes,
      Supplier<Map<String, Long>> streamBytes) {
    this.mirror = mirror;
    this.ownAccount = ownAccount;
    this.queueBytes = queueBytes;
    this.streamBytes = streamBytes;
  }

  /** By ID, every account that is declared, owns something, or has made calls. */
  NavigableMap<String, AccountFigures.Builder> with(CallReport calls) {
    NavigableMap<String, AccountFigures.Builder> all = new TreeMap<>();
    Function<String, AccountFigures.Builder> row = id -> all.computeIfAbsent(id, this::undeclared);
    var _ = row.apply(ownAccount);
    DeclaredAccount.all(mirror)
        .forEach(each -> row.apply(each.id()).setAccount(each.asDeclared()).setRemoved(false));
    resources().forEach((id, count) -> row.apply(id).setResources(count));
    queueBytes.get().forEach((id, bytes) -> row.apply(id).setQueueBytes(bytes));
    streamBytes.get().forEach((id, bytes) -> row.apply(id).setStreamBytes(bytes));
    calls
        .getTotalsList()
        .forEach(total ->
            row.apply(total.getAccount())
                .setRequests(total.getRequests())
                .setRequestBytes(total.getRequestBytes())
                .setThrottled(total.getThrottled()));
    calls
        .getRecentList()
        .forEach(minute ->
            row.apply(minute.getAccount())
                .setRecentRequests(minute.getRequests())
                .setRecentRequestBytes(minute.getRequestBytes())
                .setRecentThrottled(minute.getThrottled())
                .setRecentOverRate(minute.getOverRate()));
    // The backlog of a deleted topic's delivery queue belongs to no account.
    all.remove("");
    return all;
  }

  private AccountFigures.Builder undeclared(String id) {
    AccountFigures.Builder row = AccountFigures.newBuilder();
    row.getAccountBuilder().setId(id);
    return row.setOwn(id.equals(ownAccount)).setRemoved(!id.equals(ownAccount));
  }

  private Map<String, Integer> resources() {
    // Platform applications have no counter of changes, and are few.
    long changes =
        mirror.queueChanges()
            + mirror.topics().changes()
            + mirror.resources().serviceChanges()
            + (mirror.resources().all(ResourceKind.PLATFORM_APPLICATION).count() << 40);
    Counted known = counted;
    if (known.changes() != changes) {
      AccountResources all = new AccountResources();
      mirror.allQueues().forEach(each -> all.count(each, 1));
      mirror.topics().all().forEach(each -> all.count(each, 1));
      mirror.subscriptions().all().forEach(each -> all.count(each, 1));
      AccountResources.KINDS.forEach(
          kind -> mirror.resources().all(kind).forEach(each -> all.count(each, 1)));
      known = new Counted(changes, all.byAccount());
      counted = known;
    }
    return known.resources();
  }
}

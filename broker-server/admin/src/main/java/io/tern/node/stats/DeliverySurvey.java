package io.tern.node.stats;

import io.tern.node.access.DeclaredAccount;
import io.tern.node.access.ServiceIdentities;
import io.tern.node.api.Caller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.outbound.WebAddress;
import io.tern.node.stats.Problems.Problem;
import io.tern.proto.console.Place;
import io.tern.state.Arn;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.StatsLimits;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the failing topics and connectors of the teams' accounts, one account after the other. All
 * operators share the result. It is asked on the thread of {@link StatsApi}.
 */
final class DeliverySurvey {
  /** A survey is repeated after so many times its duration, so that it takes little of a core. */
  private static final int REST = 10;

  private record Home(String account, String region) {}

  private record Finding(long nanos, List<Problem> problems) {}

  /**
   * @param isComplete whether every account has been looked at recently
   */
  record Result(List<Problem> problems, boolean isComplete) {
    static final Result NONE = new Result(List.of(), true);
  }

  private final StatsApi stats;
  private final Function<Caller, CompletableFuture<List<Problem>>> problemsOf;
  private final Map<Home, Finding> findings = new ConcurrentHashMap<>();
  private Set<Home> homes = Set.of();

  /** Ends with the time at which the next one may begin. */
  private CompletableFuture<Long> running;

  DeliverySurvey(StatsApi stats, Function<Caller, CompletableFuture<List<Problem>>> problemsOf) {
    this.stats = stats;
    this.problemsOf = problemsOf;
    this.running = CompletableFuture.completedFuture(nanos());
  }

  /** It waits only briefly; a longer survey goes on for the next caller. */
  CompletableFuture<Result> recent() {
    if (running.isDone() && nanos() - running.join() >= 0) {
      running = survey();
    }
    return StatsCollector.within(StatsLimits.COUNTS_MILLIS, running)
        .thenApplyAsync(_ -> result(), stats.thread());
  }

  private Result result() {
    long oldest = nanos() - TimeUnit.MILLISECONDS.toNanos(StatsLimits.ACCOUNT_FINDING_MILLIS);
    findings
        .entrySet()
        .removeIf(each -> !homes.contains(each.getKey()) || each.getValue().nanos() - oldest < 0);
    return new Result(
        findings.values().stream().flatMap(each -> each.problems().stream()).toList(),
        findings.size() == homes.size());
  }

  private CompletableFuture<Long> survey() {
    long began = nanos();
    homes = homes();
    CompletableFuture<?> all = CompletableFuture.completedFuture(null);
    for (Home home : homes) {
      all = all.thenComposeAsync(_ -> look(home), stats.thread()).exceptionally(_ -> null);
    }
    return all.thenApply(_ -> nanos() + REST * (nanos() - began));
  }

  private Set<Home> homes() {
    CatalogueMirror mirror = stats.ports().directory().mirror();
    String ownRegion = stats.ports().directory().region();
    Set<Home> found = new HashSet<>();
    Stream.concat(
            mirror.topics().all().stream()
                .map(each -> new Home(each.name().account(), each.name().region())),
            mirror
                .resources()
                .all(ResourceKind.SERVICE_DEFINITION)
                .map(each -> new Home(each.key().account(), each.key().region())))
        .forEach(each ->
            found.add(each.region().isEmpty() ? new Home(each.account(), ownRegion) : each));
    // The key of a link has no account.
    DeclaredAccount.all(mirror)
        .filter(each -> mirror.queuesOf(each.id()) > 0)
        .forEach(each -> found.add(new Home(each.id(), ownRegion)));
    found.removeIf(each -> each.account().isEmpty() || each.account().equals(ownAccount()));
    return found;
  }

  private CompletableFuture<Void> look(Home home) {
    Caller root =
        Caller.inside(ServiceIdentities.root(ownAccount(), home.region()).actingIn(home.account()));
    DeclaredAccount account =
        DeclaredAccount.of(stats.ports().directory().mirror(), home.account());
    return problemsOf
        .apply(root)
        .thenAccept(found -> {
          List<Problem> worst =
              found.stream()
                  .sorted(Problems.ORDER)
                  .limit(StatsLimits.OVERVIEW_ROWS)
                  .map(each -> forOperator(each, account))
                  .toList();
          findings.put(home, new Finding(nanos(), worst));
        });
  }

  /** Without the details, because an address may be a secret and an error may quote a message. */
  private static Problem forOperator(Problem problem, DeclaredAccount account) {
    Place whole = problem.place();
    String name =
        whole.getKind() == Place.Kind.ENDPOINT
            ? Arn.split(whole.getArn()).map(Arn::resource).orElse("")
            : WebAddress.withoutPath(whole.getName());
    Place place =
        whole.toBuilder()
            .setKind(whole.getKind() == Place.Kind.ENDPOINT ? Place.Kind.TOPIC : whole.getKind())
            .setName(name)
            .setNote(problem.headline())
            .setAccount(account.id())
            .setAccountName(account.name())
            .build();
    return new Problem(
        place, problem.rank(), "In the account " + account.label() + ": " + problem.headline());
  }

  private String ownAccount() {
    return stats.ports().directory().ownAccount();
  }

  private long nanos() {
    return stats.ports().clock().monotonicNanos();
  }
}

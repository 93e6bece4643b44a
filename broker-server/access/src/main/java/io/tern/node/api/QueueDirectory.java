package io.tern.node.api;

import io.tern.node.access.AccessNames;
import io.tern.node.access.AccessRequest;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.TernConfig;
import io.tern.node.secrets.Keyring;
import io.tern.protocols.Memo;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueAttributes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the queue that a request means. A queue that this node's mirror lacks may have been made on
 * another node a moment ago, so a miss passes a barrier and looks again.
 */
public final class QueueDirectory {
  /** How long {@link #recent} waits for the catalogue. */
  private static final long RECENT_MILLIS = 2_000;

  private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");
  private static final Pattern QUEUE_ARN =
      Pattern.compile("arn:[a-z-]+:sqs:([\\w-]+):[\\w-]+:[\\w.-]+");

  private record Address(String url, String account) {}

  private final Memo<Address, QueueName> names = new Memo<>(ConnectionLimits.REPEATED_TEXTS);
  private final RecentClients clients = new RecentClients();
  private final CatalogueMirror mirror;
  private final Supplier<CompletableFuture<Void>> barrier;
  private final TernConfig.Identity identity;
  private final Protections protections;
  private volatile Function<QueueDefinition, Optional<Reply>> refusals = _ -> Optional.empty();

  public QueueDirectory(
      CatalogueMirror mirror,
      Supplier<CompletableFuture<Void>> barrier,
      TernConfig.Identity identity) {
    this(mirror, barrier, identity, /* isRelaxed= */ false);
  }

  /**
   * @param isRelaxed whether the node runs with --relaxed
   */
  public QueueDirectory(
      CatalogueMirror mirror,
      Supplier<CompletableFuture<Void>> barrier,
      TernConfig.Identity identity,
      boolean isRelaxed) {
    this.protections = new Protections(mirror.keyring(), isRelaxed);
    this.mirror = mirror;
    this.barrier = barrier;
    this.identity = identity;
  }

  public Keyring keyring() {
    return mirror.keyring();
  }

  public Protections protections() {
    return protections;
  }

  /** The region of callers that name none. */
  public String region() {
    return identity.region();
  }

  /** The account that the cluster belongs to. */
  public String ownAccount() {
    return identity.account();
  }

  /** Whether it is the cluster's own account, or one that is declared. */
  public boolean isAccount(String account) {
    return account.equals(ownAccount())
        || mirror.resource(AccessNames.global(ResourceKind.ACCOUNT, account)).isPresent();
  }

  /** Who has used the queues through this node. */
  public RecentClients clients() {
    return clients;
  }

  public CatalogueMirror mirror() {
    return mirror;
  }

  /** The queue's URL as this caller can reach it. */
  public String url(Caller caller, QueueName queue) {
    return caller.baseUrl() + "/" + queue.account() + "/" + queue.name();
  }

  /** The ARN of a queue, which is in the region that this caller works in. */
  public static String arn(Caller caller, QueueName queue) {
    return Arn.of(caller.region(), queue);
  }

  /**
   * The queue named by the request's QueueUrl, which the codec takes from the path if need be. URLs
   * that were made by another broker have a word or a former account before the name, and then the
   * name decides.
   *
   * @throws TernException if it names none
   */
  public QueueName named(Caller caller, String queueUrl) {
    if (queueUrl.isEmpty()) {
      throw Replies.missing("QueueUrl");
    }
    QueueName named = read(new Address(queueUrl, caller.account()));
    if (named.account().equals(caller.account())
        || mirror.find(named).isPresent()
        || isAccount(named.account())) {
      return named;
    }
    QueueName own = new QueueName(caller.account(), named.name());
    if (protections.isRelaxed()
        || identity.formerAccounts().contains(named.account())
        || !ACCOUNT.matcher(named.account()).matches()) {
      return own;
    }
    if (mirror.find(own).isPresent()) {
      throw new TernException(
          ErrorCode.QUEUE_DOES_NOT_EXIST,
          ("The specified queue does not exist in the account %s. To reach the queue of the account"
                  + " %s, use its own URL, or start the nodes with --former-accounts %s.")
              .formatted(named.account(), own.account(), named.account()));
    }
    return named;
  }

  /**
   * Whether the queue exists for the caller. One that names no region sees those of all regions.
   */
  public static boolean isInRegion(Caller caller, QueueDefinition queue) {
    return !caller.identity().namesRegion()
        || QueueAttributes.isInRegion(queue.attributes(), caller.region());
  }

  /**
   * Refuses an ARN that would lead to the queue of its name in another region. Callers that name no
   * region get all ARNs in the node's, so theirs are not compared.
   *
   * @param text an ARN, or a redrive policy that has one
   */
  public static void requireRegionOfArn(
      CatalogueMirror mirror, Caller caller, String text, Function<String, TernException> refusal) {
    Matcher arn = QUEUE_ARN.matcher(text);
    if (caller.identity().namesRegion() && arn.find()) {
      Arn.queue(arn.group())
          .flatMap(mirror::find)
          .filter(queue -> !QueueAttributes.isInRegion(queue.attributes(), arn.group(1)))
          .ifPresent(queue -> {
            throw refusal.apply(
                "The queue %s does not exist. The queue of this name is in %s."
                    .formatted(arn.group(), queue.attributes().get(QueueAttributes.REGION)));
          });
    }
  }

  private QueueName read(Address address) {
    QueueName name = names.find(address);
    if (name == null) {
      name = QueueAddress.parse(address.url(), address.account());
      if (address.url().length() <= ConnectionLimits.REPEATED_CHARACTERS) {
        names.keep(address, name);
      }
    }
    return name;
  }

  /** The queue's definition; fails with QUEUE_DOES_NOT_EXIST where there is none. */
  public CompletableFuture<QueueDefinition> find(Caller caller, QueueName name) {
    return lookup(caller, name).find();
  }

  /**
   * The partition of the queue that the URL names; empty for one that is spread, which every node
   * serves as well as any other.
   */
  public CompletableFuture<Optional<PartitionId>> locate(Caller caller, String queueUrl) {
    return find(caller, named(caller, queueUrl))
        .thenApply(QueueDefinition::openParts)
        .thenApply(
            open -> open.size() == 1 ? Optional.of(open.getFirst().partition()) : Optional.empty());
  }

  /** Runs an operation on the queue, see {@link NameLookup#use}. */
  public <T> CompletableFuture<T> use(
      Caller caller, QueueName name, Function<QueueDefinition, CompletableFuture<T>> operation) {
    return lookup(caller, name)
        .use(QueueDefinition::queue, ErrorCode.QUEUE_DOES_NOT_EXIST, operation);
  }

  /** The definition, certain to see every change acknowledged before now on any node. */
  public CompletableFuture<QueueDefinition> fresh(Caller caller, QueueName name) {
    return lookup(caller, name).fresh();
  }

  /** The same, but while the catalogue has no leader, this node's mirror has to do. */
  public CompletableFuture<QueueDefinition> recent(Caller caller, QueueName name) {
    CompletableFuture<Boolean> caughtUp =
        upToDate(caller)
            .handle((_, failure) -> failure == null)
            .completeOnTimeout(false, RECENT_MILLIS, TimeUnit.MILLISECONDS);
    return caller.bringHome(caughtUp).thenCompose(_ -> find(caller, name));
  }

  private NameLookup<QueueDefinition> lookup(Caller caller, QueueName name) {
    return new NameLookup<>(
        () -> mirror.find(name).filter(queue -> isInRegion(caller, queue)),
        () -> upToDate(caller),
        () -> new TernException(ErrorCode.QUEUE_DOES_NOT_EXIST, otherRegion(caller, name)));
  }

  /** What to tell a caller whose queue is in another region; empty if there is none. */
  private String otherRegion(Caller caller, QueueName name) {
    return mirror
        .find(name)
        .filter(queue -> !isInRegion(caller, queue))
        .map(queue ->
            "The specified queue does not exist in %s. To use the queue of this name in %s, set the client's region to that."
                .formatted(caller.region(), queue.attributes().get(QueueAttributes.REGION)))
        .orElse("");
  }

  /**
   * A resource of the catalogue for a permission check: at once if the mirror has it, and otherwise
   * when the mirror is up to date.
   */
  public CompletableFuture<Resources> resolve(
      Caller caller, boolean isKnown, Supplier<AccessRequest> resource) {
    return isKnown
        ? Resources.found(resource.get())
        : upToDate(caller).thenApply(_ -> Resources.of(List.of(resource.get())));
  }

  /** Completed when the mirror has everything acknowledged before now on any node. */
  public CompletableFuture<Void> upToDate(Caller caller) {
    return caller.bringHome(barrier.get().orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS));
  }

  /** Sets what gives the refusal for a queue that is throttled for its size. */
  public void throttleWith(Function<QueueDefinition, Optional<Reply>> source) {
    refusals = source;
  }

  /**
   * Throws that refusal, for senders that do not pass the admission control of the queue's leader.
   */
  public void requireUnthrottled(QueueDefinition queue) {
    refusals
        .apply(queue)
        .ifPresent(refusal -> {
          throw Replies.unexpected(refusal);
        });
  }
}

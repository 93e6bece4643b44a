package io.tern.node.users;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessMode;
import io.tern.node.access.AccessNames;
import io.tern.node.access.Authorizer;
import io.tern.node.api.AuditLog;
import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.api.ResourceResolvers;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.partition.CommandSender;
import io.tern.node.secrets.Keyring;
import io.tern.proto.access.AccessChange;
import io.tern.proto.access.AccessChange.Change;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.AccessKind;
import io.tern.proto.access.AccessObject;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.ApplyAccessResult;
import io.tern.proto.access.CheckAccessRequest;
import io.tern.proto.access.CheckAccessResult;
import io.tern.proto.access.DescribeAccessResult;
import io.tern.proto.access.RemoveAccessRequest;
import io.tern.proto.access.RemoveAccessResult;
import io.tern.proto.access.SetAccessModeRequest;
import io.tern.proto.access.SetAccessModeResult;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.Command.CatalogueCommand;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.TopicDefinitionCommand.RemoveResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Changes who may do what. Each object is made by a command of its own: what was done before a
 * failure stays, and doing all again is harmless.
 */
public final class AccessApi {
  /** Objects that are made at the same time. */
  private static final int AT_ONCE = 64;

  private final CatalogueMirror mirror;
  private final Supplier<CompletableFuture<Void>> barrier;
  private final CommandSender sender;
  private final AccessDirectory directory;
  private final Keyring keyring;
  private final WallClock clock;
  private final String ownAccount;
  private final AccessQuestions questions;
  private final LockoutGuard lockout;
  private final AppliedStore store;
  private final AppliedApi applied;

  /**
   * @param barrier ends when the mirror has all that was acknowledged before
   * @param ownAccount the one of what names none
   */
  public AccessApi(
      CatalogueMirror mirror,
      Supplier<CompletableFuture<Void>> barrier,
      CommandSender sender,
      AppliedStore store,
      AccessDirectory directory,
      Authorizer authorizer,
      Keyring keyring,
      WallClock clock,
      String ownAccount,
      List<OperationTable> services,
      ResourceResolvers resolvers) {
    this.mirror = mirror;
    this.barrier = barrier;
    this.sender = sender;
    this.store = store;
    this.applied = new AppliedApi(store, clock);
    this.directory = directory;
    this.keyring = keyring;
    this.clock = clock;
    this.ownAccount = ownAccount;
    this.questions =
        new AccessQuestions(directory, authorizer, mirror, ownAccount, services, resolvers);
    this.lockout = new LockoutGuard(directory, authorizer, mirror, ownAccount);
  }

  /** The memory of imports, which lies beside that of access files. */
  public AppliedApi applied() {
    return applied;
  }

  /** All that is declared, and what is wrong with it. */
  public CompletableFuture<DescribeAccessResult> describe(Caller caller) {
    return upToDate(caller)
        .thenApply(_ ->
            DescribeAccessResult.newBuilder()
                .setMode(words(directory.mode()))
                .setDeclared(AccessExport.all(mirror, ownAccount))
                .addAllWarnings(PolicyWarnings.all(mirror))
                .build());
  }

  /** Makes what is declared true. */
  public CompletableFuture<ApplyAccessResult> apply(Caller caller, ApplyAccessRequest request) {
    List<DeclaredObject> declared = Declarations.read(request.getDeclaration(), ownAccount);
    return upToDate(caller)
        .thenCompose(_ -> {
          if (Declarations.limitsAccountsOrRoles(request.getDeclaration())) {
            Replies.requireLevel(mirror, FeatureLevel.ACCOUNTS);
          }
          References references = new References(mirror, ownAccount);
          String owner = request.getWhole() ? Declarations.owner(request.getFileName()) : "";
          List<ResourceKey> old =
              request.getWhole() ? references.unnamed(owner, declared) : List.of();
          FileChanges file =
              new FileChanges(
                  store,
                  owner,
                  request.getWhole() ? declared : List.of(),
                  old,
                  this::hasSameSecret);
          List<DeclaredObject> wanted =
              request.getWhole() && !request.getOverwrite() ? file.wanted() : declared;
          references.check(wanted, old);
          List<String> advice = PolicyWarnings.check(mirror, wanted);
          List<PlannedChange> planned = plan(wanted, request);
          ApplyAccessResult.Builder result =
              ApplyAccessResult.newBuilder().setKeepsChanges(true).addAllWarnings(file.warnings());
          result.addAllWarnings(ProviderChecks.check(mirror, wanted, old));
          result.addAllWarnings(
              lockout.check(
                  caller,
                  planned.stream().map(PlannedChange::definition).toList(),
                  old,
                  request.getForce(),
                  request.getDryRun()));
          result.addAllWarnings(advice);
          result.addAllWarnings(Declarations.warnings(request.getDeclaration(), ownAccount));

          return caller
              .bringHome(file.announce(request.getDryRun() ? List.of() : planned))
              .thenCompose(_ ->
                  inTurns(
                      planned,
                      each -> each.wanted().kind(),
                      each -> make(caller, each, request.getDryRun(), result)))
              .thenCompose(_ ->
                  inTurns(
                      old,
                      ResourceKey::kind,
                      each -> remove(caller, each, request.getDryRun(), result)))
              .thenCompose(_ ->
                  request.getDryRun() || !request.getWhole()
                      ? CompletableFuture.completedFuture(null)
                      : remember(caller, file, result))
              .thenCompose(_ -> upToDate(caller))
              .thenApply(_ -> result.build());
        });
  }

  /**
   * The changes are made by now, and the answer may hold secrets that nobody can read later. The
   * mirror must first have the pending records that are to be replaced.
   */
  private CompletableFuture<Void> remember(
      Caller caller, FileChanges file, ApplyAccessResult.Builder result) {
    return upToDate(caller)
        .thenCompose(_ -> caller.bringHome(file.remember()))
        .handle((outdated, failure) -> {
          if (failure != null || !outdated.isEmpty()) {
            result.addWarnings(
                "the cluster could not record that the file was applied; apply it again");
          }
          return null;
        });
  }

  /**
   * Does something for each, several of a kind at a time: nobody names a policy that is not there,
   * even for a moment. All on the caller's own executor.
   */
  private static <T> CompletableFuture<Void> inTurns(
      List<T> all, Function<T, ?> kind, Function<T, CompletableFuture<Void>> step) {
    CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    for (List<T> alike :
        all.stream()
            .collect(Collectors.groupingBy(kind, LinkedHashMap::new, Collectors.toList()))
            .values()) {
      for (List<T> turn : alike.stream().gather(Gatherers.windowFixed(AT_ONCE)).toList()) {
        done =
            done.thenCompose(_ ->
                CompletableFuture.allOf(
                    turn.stream().map(step).toArray(CompletableFuture<?>[]::new)));
      }
    }
    return done;
  }

  /** What is to be written, worked out before any of it is. */
  private List<PlannedChange> plan(List<DeclaredObject> wanted, ApplyAccessRequest request) {
    List<PlannedChange> planned =
        wanted.stream().flatMap(each -> plan(each, request).stream()).toList();
    long created = planned.stream().filter(PlannedChange::isNew).count();
    if (created > 0 && mirror.resources().accessObjects() + created > AccessLimits.ACCESS_OBJECTS) {
      throw Declarations.wrong(
          "the cluster has reached the maximum number of users, keys and policies");
    }
    return planned;
  }

  private Optional<PlannedChange> plan(DeclaredObject each, ApplyAccessRequest request) {
    Optional<ResourceDefinition> known = mirror.resource(each.key());
    Map<String, String> before = known.isPresent() ? known.get().attributes() : Map.of();
    TreeMap<String, String> attributes = each.replacing(before);
    boolean isProtected = IamObjects.isProtected(each, before, request.getWhole());
    if (request.getWhole() && !isProtected) {
      attributes.put(AccessNames.OWNER, Declarations.owner(request.getFileName()));
    }
    String made = complete(each, known.isEmpty(), attributes);
    Versions.mark(each.key(), before, attributes, clock.wallMillis() / 1_000);
    if (isProtected) {
      IamObjects.requireUnchanged(each, before, attributes);
    }
    if (isProtected || (known.isPresent() && before.equals(attributes))) {
      return Optional.empty();
    }
    long revision = known.map(ResourceDefinition::revision).orElse(0L);
    return Optional.of(
        new PlannedChange(
            each, known.isEmpty(), new ResourceDefinition(each.key(), revision, attributes), made));
  }

  private CompletableFuture<Void> make(
      Caller caller, PlannedChange each, boolean dryRun, ApplyAccessResult.Builder result) {
    result.addChanges(
        change(each.isNew() ? Change.CREATED : Change.CHANGED, each.wanted().object()));
    if (dryRun) {
      return CompletableFuture.completedFuture(null);
    }
    ResourceDefinition next = each.definition();
    return run(caller, new PutResource(next.key(), next.revision(), next.attributes()))
        .thenRun(() -> {
          AuditLog.accessChanged(caller, each.isNew() ? "created" : "changed", next.key());
          if (!each.madeSecret().isEmpty()) {
            result.addMade(
                AccessKey.newBuilder()
                    .setId(next.key().name())
                    .setUser(next.attributes().getOrDefault(AccessNames.USER, ""))
                    .setSecret(each.madeSecret()));
          }
        });
  }

  /** Adds what the cluster gives out; returns the secret that it made, or nothing. */
  private String complete(DeclaredObject each, boolean isNew, Map<String, String> attributes) {
    if (each.kind() == AccessKind.USER && isNew) {
      attributes.put(AccessNames.ID, SecretKeys.userId());
    }
    if (each.kind() != AccessKind.KEY) {
      return "";
    }
    String id = each.key().name();
    String made = isNew && each.secret().isEmpty() ? SecretKeys.secret() : "";
    String secret = made.isEmpty() ? each.secret() : made;
    if (!secret.isEmpty() && !isSame(id, attributes.get(AccessNames.SECRET), secret)) {
      attributes.put(AccessNames.SECRET, keyring.seal(id, secret));
    }
    if (isNew) {
      attributes.put(AccessNames.MADE, Long.toString(clock.wallMillis() / 1_000));
    }
    return made;
  }

  private boolean hasSameSecret(DeclaredObject key, Map<String, String> stored) {
    return isSame(key.key().name(), stored.get(AccessNames.SECRET), key.secret());
  }

  private boolean isSame(String id, @Nullable String stored, String secret) {
    try {
      return stored != null && keyring.open(id, stored).equals(secret);
    } catch (IllegalArgumentException closed) {
      return false;
    }
  }

  /** Removes one object; of a user his keys too. */
  public CompletableFuture<RemoveAccessResult> remove(Caller caller, RemoveAccessRequest request) {
    ResourceKey key = AccessObjects.key(request.getObject(), ownAccount);
    return upToDate(caller)
        .thenCompose(_ -> {
          if (mirror.resource(key).isEmpty()) {
            throw new TernException(
                ErrorCode.RESOURCE_NOT_FOUND,
                "There is no " + AccessObjects.name(request.getObject()) + ".");
          }
          References references = new References(mirror, ownAccount);
          List<ResourceKey> old = references.withKeys(Set.of(key), Set.of());
          references.check(List.of(), old);
          List<String> warnings = lockout.check(caller, List.of(), old, request.getForce(), false);
          ApplyAccessResult.Builder result = ApplyAccessResult.newBuilder();
          return inTurns(old, ResourceKey::kind, each -> remove(caller, each, false, result))
              .thenCompose(_ -> upToDate(caller))
              .thenApply(_ ->
                  RemoveAccessResult.newBuilder()
                      .addAllChanges(result.getChangesList())
                      .addAllWarnings(warnings)
                      .build());
        });
  }

  private CompletableFuture<Void> remove(
      Caller caller, ResourceKey key, boolean dryRun, ApplyAccessResult.Builder result) {
    // The name of an access key is global, so its account is among its attributes.
    String account =
        mirror
            .resource(key)
            .map(known -> known.attributes().get(AccessNames.ACCOUNT))
            .orElse(key.account());
    result.addChanges(
        change(
            Change.REMOVED,
            AccessObject.newBuilder()
                .setKind(AccessObjects.kind(key.kind()))
                .setAccount(account.equals(ownAccount) ? "" : account)
                .setName(key.name())
                .build()));
    if (dryRun) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> removed =
        run(caller, new RemoveResource(key))
            .thenRun(() -> AuditLog.accessChanged(caller, "removed", key));
    return key.kind() == ResourceKind.ACCESS_KEY
        ? removed.thenCompose(_ -> run(caller, new RemoveResource(AccessNames.useOf(key.name()))))
        : removed;
  }

  /** Opens or closes the cluster. */
  public CompletableFuture<SetAccessModeResult> setMode(
      Caller caller, SetAccessModeRequest request) {
    AccessMode mode =
        AccessMode.of(request.getMode().name())
            .orElseThrow(() -> Declarations.wrong("the access mode must be open, log or closed"));
    return upToDate(caller)
        .thenCompose(_ -> {
          AccessMode before = directory.mode();
          if (mode == AccessMode.CLOSED && !request.getForce()) {
            checkClosing(caller);
          }
          // In its first second, a new cluster writes its mode itself.
          return putMode(caller, mode)
              .exceptionallyCompose(_ -> upToDate(caller).thenCompose(_ -> putMode(caller, mode)))
              .thenCompose(_ -> upToDate(caller))
              .thenApply(_ ->
                  SetAccessModeResult.newBuilder()
                      .setBefore(words(before))
                      .addAllKeys(
                          mode == AccessMode.CLOSED && before != mode
                              ? lockout.enabledKeys(caller)
                              : List.of())
                      .build());
        });
  }

  private CompletableFuture<Void> putMode(Caller caller, AccessMode mode) {
    long revision =
        mirror.resource(AccessNames.SETTINGS).map(ResourceDefinition::revision).orElse(0L);
    return run(
        caller,
        new PutResource(
            AccessNames.SETTINGS, revision, new TreeMap<>(Map.of(AccessNames.MODE, mode.text()))));
  }

  /** Closing a door to which nobody has a key, or that nobody can open any more, is a mistake. */
  private void checkClosing(Caller caller) {
    lockout.checkClosing(caller);
    List<String> unusable = PolicyWarnings.unusable(mirror);
    if (!unusable.isEmpty()) {
      throw Declarations.wrong(
          "some policies cannot be used and would deny access to everyone except the owner: "
              + String.join("; ", unusable));
    }
  }

  /** Says whether somebody may do something. */
  public CompletableFuture<CheckAccessResult> check(Caller caller, CheckAccessRequest request) {
    return upToDate(caller).thenApply(_ -> questions.answer(caller, request));
  }

  private CompletableFuture<Void> run(Caller caller, CatalogueCommand command) {
    return caller
        .bringHome(sender.send(PartitionId.CATALOGUE, command))
        .thenAccept(reply -> {
          switch (reply) {
            case Reply.Done _ -> {}
            case Reply.Outdated _ ->
                throw new TernException(
                    ErrorCode.SERVICE_UNAVAILABLE,
                    "Another request is changing this at the moment. Please try again.");
            case Reply.Rejected rejected ->
                throw new TernException(rejected.code(), rejected.detail());
            default -> throw new TernException(ErrorCode.INTERNAL_FAILURE);
          }
        });
  }

  private CompletableFuture<Void> upToDate(Caller caller) {
    return caller.bringHome(barrier.get());
  }

  private static AccessChange change(Change change, AccessObject object) {
    return AccessChange.newBuilder().setChange(change).setObject(object).build();
  }

  private static io.tern.proto.access.AccessMode words(AccessMode mode) {
    return io.tern.proto.access.AccessMode.valueOf(mode.name());
  }
}

package io.tern.node.access;

import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.ResourceResolvers;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.AccessConfig;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.secrets.Keyring;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.TopicDefinitionChange.ResourceDefined;
import io.tern.state.TopicDefinitionChange.ResourceUndefined;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Access control as a node has it; what the catalogue would say is put in by hand. */
public final class TestAccess {
  public static final String ACCOUNT = "000000000000";
  public static final Bytes SEALING_KEY = Bytes.of(new byte[32]);

  private final CatalogueMirror mirror;
  private final TernConfig.Identity node;
  private final Keyring keyring = new Keyring();
  private final AccessDirectory directory;
  private final StillClock clock = new StillClock();
  private final DenialLog notes = new DenialLog(WallClock.system());

  private TestAccess(CatalogueMirror mirror, TernConfig.Identity node, AccessMode start) {
    this.mirror = mirror;
    this.node = node;
    try {
      this.directory =
          new AccessDirectory(
              mirror,
              keyring,
              new RootKeys(AccessConfig.OPEN, node.account(), WallClock.system()),
              start);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Everybody may do everything. */
  public static TestAccess open(TernConfig.Identity node) {
    return new TestAccess(
            new CatalogueMirror(_ -> number -> new UUID(0, number)), node, AccessMode.OPEN)
        .caughtUp();
  }

  /** A closed cluster in which nobody is declared yet. */
  public static TestAccess closed(CatalogueMirror mirror) {
    return starting(mirror, AccessMode.CLOSED).caughtUp();
  }

  private TestAccess caughtUp() {
    directory.caughtUp();
    return this;
  }

  /** A node that knew this mode when it stopped, and has not heard of the others yet. */
  static TestAccess starting(CatalogueMirror mirror, AccessMode known) {
    return new TestAccess(mirror, new TernConfig.Identity(ACCOUNT, "us-east-1", "", false), known);
  }

  public CatalogueMirror mirror() {
    return mirror;
  }

  public AccessDirectory directory() {
    return directory;
  }

  public Keyring keyring() {
    return keyring;
  }

  public Authenticator authenticator() {
    return authenticator(() -> CompletableFuture.completedFuture(null));
  }

  /** One on a node that catches up at this barrier. */
  Authenticator authenticator(Supplier<CompletableFuture<Void>> barrier) {
    return new Authenticator(
        node,
        directory,
        authorizer(),
        CompletableFuture.completedFuture(new SessionTokens(SEALING_KEY, new Keyring())),
        barrier,
        notes,
        new KeyUsageTracker(mirror.resources(), notes, clock),
        clock);
  }

  public Authorizer authorizer() {
    return new Authorizer(directory, notes, clock, "o-1", () -> 1);
  }

  public StillClock clock() {
    return clock;
  }

  void mode(AccessMode mode) {
    put(AccessNames.SETTINGS, Map.of(AccessNames.MODE, mode.text()));
  }

  /** What checks web identity tokens against these keys. */
  public WebIdentities webIdentities(WebIdentities.KeySource keys) {
    return new WebIdentities(directory, authorizer(), notes, keys, clock);
  }

  /** What operations ask, on a node that learns this at a barrier. */
  public RequestAuthorizer requests(
      Runnable news, Function<QueueDirectory, Map<String, ResourceResolver>> resolvers) {
    QueueDirectory queues =
        new QueueDirectory(mirror, () -> CompletableFuture.runAsync(news, Runnable::run), node);
    return new RequestAuthorizer(
        authorizer(), queues, directory, new ResourceResolvers(resolvers.apply(queues)));
  }

  /** Defines the queue orders. */
  void orders(Map<String, String> attributes) {
    apply(new Change.ClusterInitialized(SEALING_KEY, 1));
    apply(
        new Change.QueueDefined(
            new QueueDefinition(
                new QueueId(1),
                new QueueName(ACCOUNT, "orders"),
                1,
                List.of(new PartitionId(1)),
                new TreeMap<>(attributes),
                new TreeMap<>(),
                0,
                0)));
  }

  /** What operations ask in a cluster that checks no permissions. */
  public RequestAuthorizer authorizer(QueueDirectory queues) {
    return new RequestAuthorizer(authorizer(), queues, directory, new ResourceResolvers(Map.of()));
  }

  /** Says something of an object, as commands to the catalogue would. */
  public TestAccess put(ResourceKey key, Map<String, String> attributes) {
    apply(new ResourceDefined(new ResourceDefinition(key, 1, new TreeMap<>(attributes))));
    return this;
  }

  public void remove(ResourceKey key) {
    apply(new ResourceUndefined(key));
  }

  /** A user with one policy and a key that has his name. */
  public TestAccess user(String name, String policy) {
    put(
        AccessNames.of(ResourceKind.ACCESS_POLICY, ACCOUNT, "of-" + name),
        Map.of(AccessNames.DOCUMENT, policy));
    put(
        AccessNames.of(ResourceKind.USER, ACCOUNT, name),
        Map.of(AccessNames.ID, "AIDA" + name, AccessNames.POLICIES, "of-" + name));
    return key(name, name);
  }

  /** Another key, whose secret is {@code secret-} and its id. */
  public TestAccess key(String id, String user) {
    return put(
        AccessNames.global(ResourceKind.ACCESS_KEY, id),
        Map.of(
            AccessNames.ACCOUNT, ACCOUNT,
            AccessNames.USER, user,
            AccessNames.SECRET, keyring.seal(id, "secret-" + id)));
  }

  private void apply(Change change) {
    mirror.entryApplied(new AppliedEntry(List.of(), List.of(change), List.of()));
  }
}

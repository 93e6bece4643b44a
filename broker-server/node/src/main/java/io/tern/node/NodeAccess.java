package io.tern.node;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessMode;
import io.tern.node.access.Authenticator;
import io.tern.node.access.Authorizer;
import io.tern.node.access.ConsoleSessions;
import io.tern.node.access.DeliveryPermissions;
import io.tern.node.access.DenialLog;
import io.tern.node.access.KeyUsageTracker;
import io.tern.node.access.RootKeys;
import io.tern.node.access.SessionTokens;
import io.tern.node.access.WebIdentities;
import io.tern.node.access.WebhookIdentities;
import io.tern.node.api.ConnectorAccess;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolvers;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.AccessConfig;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.PeriodicTask;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.edge.PageAuthorizer;
import io.tern.node.kubernetes.IssuerKeys;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.CommandSender;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.NodeContext;
import io.tern.node.users.AccessApi;
import io.tern.node.users.AccessEditor;
import io.tern.node.users.AppliedStore;
import io.tern.node.users.PrincipalRemovals;
import io.tern.protocols.OperationTable;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Who may do what on this node: everything that ports and operations ask. {@link TernNode}'s. */
final class NodeAccess {
  private final AccessDirectory directory;
  private final RootKeys roots;
  private final DenialLog notes;
  private final Authorizer authorizer;
  private final KeyUsageTracker uses;
  private final Authenticator authenticator;
  private final WebIdentities identities;
  private final DeliveryPermissions deliveries;
  private final String account;
  private final TernConfig config;
  private final NodeFolder folder;
  private final CatalogueMirror mirror;
  private final Keyring keyring;
  private final PrincipalRemovals removals;
  private final WallClock clock;
  private volatile Runnable compareWithOptions = () -> {};

  /**
   * @throws IOException if the file of the root key cannot be read
   */
  NodeAccess(
      TernConfig config,
      NodeFolder folder,
      CatalogueMirror mirror,
      Supplier<CompletableFuture<Void>> barrier,
      NodeMetrics metrics,
      WallClock clock)
      throws IOException {
    AccessConfig access = config.security().access();
    this.config = config;
    this.folder = folder;
    this.mirror = mirror;
    this.keyring = mirror.keyring();
    this.removals = new PrincipalRemovals(mirror, barrier);
    this.clock = clock;
    this.account = config.identity().account();
    this.roots = new RootKeys(access, account, clock);
    this.directory =
        new AccessDirectory(
            mirror,
            keyring,
            roots,
            ExposureRules.closesItself(config) ? AccessMode.CLOSED : storedMode(folder));
    metrics.gauge(MeterName.ACCESS_MODE, () -> directory.mode().number());
    this.notes = new DenialLog(clock);
    this.authorizer =
        new Authorizer(directory, notes, clock, access.organization(), () -> nodes(mirror));
    this.deliveries =
        new DeliveryPermissions(directory, authorizer, notes, access.strictDeliveries());
    this.uses = new KeyUsageTracker(mirror.resources(), notes, clock);
    this.authenticator =
        new Authenticator(
            config.identity(),
            directory,
            authorizer,
            mirror.sealingKey().thenApply(key -> new SessionTokens(key, mirror.keyring())),
            barrier,
            notes,
            uses,
            clock);
    this.identities = new WebIdentities(directory, authorizer, notes, new IssuerKeys(), clock);
  }

  /**
   * Refuses a start that would leave a reachable port unprotected. Call it before any is opened.
   */
  static void requireProtection(TernConfig config, NodeFolder folder) throws IOException {
    Optional<String> refusal =
        ExposureRules.refusal(config, storedMode(folder), folder.isOpenedByCommand());
    if (refusal.isPresent()) {
      folder.close();
      throw new IOException(refusal.get());
    }
  }

  private static AccessMode storedMode(NodeFolder folder) {
    return AccessMode.of(folder.access()).orElse(AccessMode.OPEN);
  }

  /** Adds what the catalogue's leader does for access. */
  void join(LeaderTerm term) {
    if (!term.partition().isCatalogue()) {
      return;
    }
    term.add(new JoinAudit(mirror.cluster().membership().nodes()));
    if (config.testMode()) {
      term.add(
          new StaysOpen(
              AccessMode.OPEN,
              "A node in test mode cannot require authentication. Start it without --test-mode."));
    } else if (ExposureRules.hasUnprotectedPeerPorts(config)) {
      term.add(
          new StaysOpen(
              AccessMode.LOG,
              "Anybody who reaches the peer port could still join the cluster. First restart the"
                  + " nodes with --cluster-secret-file or --node-certificate, or with --node-tls"
                  + " none to trust the network."));
    }
  }

  private static int nodes(CatalogueMirror mirror) {
    return (int)
        mirror.cluster().membership().nodes().stream()
            .filter(node -> !node.state().isGone())
            .count();
  }

  PrincipalRemovals removals() {
    return removals;
  }

  DenialLog denials() {
    return notes;
  }

  AccessDirectory directory() {
    return directory;
  }

  Authenticator authenticator() {
    return authenticator;
  }

  WebIdentities webIdentities() {
    return identities;
  }

  /** A replica has had all that was acknowledged before this start. */
  void caughtUp(PartitionId partition) {
    if (partition.equals(PartitionId.CATALOGUE)) {
      compareWithOptions.run();
      directory.caughtUp();
    }
  }

  /** Tells the catalogue from now on which keys are used. */
  void tellUses(ScheduledExecutorService timer, CommandSender sender) {
    PeriodicTask.start(
        timer,
        "recording when access keys were last used",
        1_000,
        () -> uses.tell(removals.before(sender)));
  }

  DeliveryPermissions deliveries() {
    return deliveries;
  }

  ConnectorAccess connectors(QueueDirectory queues) {
    DeliveryConfig.Functions functions = config.delivery().functions();
    return new ConnectorAccess(
        directory, authorizer, queues, functions == null ? "" : functions.url(), clock);
  }

  WebhookIdentities webhooks(NodeContext node) {
    return new WebhookIdentities(directory, node.barrier(), notes, config.identity().region());
  }

  PageAuthorizer pages() {
    return new PageAuthorizer(authenticator, authorizer, account);
  }

  ConsoleSessions signIns(Bytes sealingKey) {
    return new ConsoleSessions(authenticator, directory, notes, sealingKey, clock);
  }

  RootKeys roots() {
    return roots;
  }

  /**
   * What changes all this.
   *
   * @param barrier ends when the mirror has all that was acknowledged before
   */
  AccessApi api(
      Supplier<CompletableFuture<Void>> barrier,
      CommandSender sender,
      List<OperationTable> services,
      ResourceResolvers resolvers) {
    return new AccessApi(
        mirror,
        barrier,
        removals.before(sender),
        new AppliedStore(mirror, barrier, sender),
        directory,
        authorizer,
        keyring,
        clock,
        account,
        services,
        resolvers);
  }

  /** What the IAM API reads and changes all this with. */
  AccessEditor editor(NodeContext node) {
    return new AccessEditor(
        mirror,
        node.barrier(),
        removals.before(node.router()),
        directory,
        authorizer,
        account,
        node.scans(),
        clock);
  }

  /**
   * From now on sets up the first key and the mode, whenever this node leads the catalogue.
   *
   * @param refused told when the cluster's mode would leave this node unprotected
   * @return ends when the node may serve clients
   */
  CompletableFuture<Void> bootstrap(
      ScheduledExecutorService timer, PartitionRouter router, Consumer<Throwable> refused) {
    AccessBootstrap first =
        new AccessBootstrap(
            config,
            folder,
            mirror,
            this,
            keyring,
            router,
            () -> router.term(PartitionId.CATALOGUE).isPresent(),
            refused);
    compareWithOptions = first::compareWithOptions;
    PeriodicTask.start(timer, "setting up the root access key", 1_000, first::round);
    return first.closed();
  }

  RequestAuthorizer authorizer(QueueDirectory queues, ResourceResolvers resolvers) {
    return new RequestAuthorizer(authorizer, queues, directory, resolvers);
  }
}

package io.tern.node;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessMode;
import io.tern.node.access.AccessNotes;
import io.tern.node.access.DeliveryRights;
import io.tern.node.access.Gate;
import io.tern.node.access.Pace;
import io.tern.node.access.RootKeys;
import io.tern.node.access.SessionTokens;
import io.tern.node.access.Verifier;
import io.tern.node.access.WebIdentities;
import io.tern.node.api.AskedThings;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequestGate;
import io.tern.node.config.AccessConfig;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.edge.PageGate;
import io.tern.node.kubernetes.IssuerKeys;
import io.tern.node.leader.CommandSender;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.routing.CatalogueMirror;
import io.tern.node.secrets.Keyring;
import io.tern.node.users.AccessApi;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Who may do what on this node: everything that ports and operations ask. {@link TernNode}'s. */
final class NodeAccess {
  private final AccessDirectory directory;
  private final RootKeys roots;
  private final Gate gate;
  private final Verifier verifier;
  private final WebIdentities identities;
  private final DeliveryRights deliveries;
  private final String account;
  private final TernConfig config;
  private final NodeFolder folder;
  private final CatalogueMirror mirror;
  private final Keyring keyring;
  private final WallClock clock;

  /**
   * @param work where keys of identity providers are fetched
   * @throws IOException if the file of the root key cannot be read
   */
  NodeAccess(
      TernConfig config,
      NodeFolder folder,
      CatalogueMirror mirror,
      Executor work,
      NodeMetrics metrics,
      WallClock clock)
      throws IOException {
    AccessConfig access = config.security().access();
    this.config = config;
    this.folder = folder;
    this.mirror = mirror;
    this.keyring = mirror.keyring();
    this.clock = clock;
    this.account = config.identity().account();
    this.roots = new RootKeys(access, account, clock);
    this.directory =
        new AccessDirectory(
            mirror, keyring, roots, AccessMode.of(folder.access()).orElse(AccessMode.OPEN));
    metrics.gauge(MeterName.ACCESS_MODE, () -> directory.mode().ordinal());
    AccessNotes notes = new AccessNotes(clock);
    this.gate = new Gate(directory, notes, clock, access.organization());
    this.deliveries = new DeliveryRights(directory, notes, access.strictDeliveries());
    Pace pace = new Pace(clock, () -> nodes(mirror));
    this.verifier =
        new Verifier(
            config.identity(),
            directory,
            mirror.sealingKey().thenApply(key -> new SessionTokens(key, mirror.keyring())),
            notes,
            pace,
            clock);
    this.identities = new WebIdentities(directory, new IssuerKeys(work), clock);
  }

  private static int nodes(CatalogueMirror mirror) {
    return (int)
        mirror.cluster().membership().nodes().stream()
            .filter(node -> !node.state().isGone())
            .count();
  }

  AccessDirectory directory() {
    return directory;
  }

  Verifier verifier() {
    return verifier;
  }

  WebIdentities identities() {
    return identities;
  }

  DeliveryRights deliveries() {
    return deliveries;
  }

  PageGate pages() {
    return new PageGate(verifier, gate, account);
  }

  RootKeys roots() {
    return roots;
  }

  /**
   * What changes all this.
   *
   * @param barrier ends when the mirror has all that was acknowledged before
   */
  AccessApi api(Supplier<CompletableFuture<Void>> barrier, CommandSender sender) {
    return new AccessApi(mirror, barrier, sender, directory, keyring, clock, account);
  }

  /** What sees to the first key and the mode. */
  FirstAccess first(CommandSender sender, BooleanSupplier isLeader) {
    return new FirstAccess(config, folder, mirror, this, keyring, sender, isLeader);
  }

  RequestGate gate(QueueDirectory queues) {
    return new RequestGate(gate, new AskedThings(queues, directory));
  }
}

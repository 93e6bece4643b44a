package io.tern.node;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessMode;
import io.tern.node.access.AccessNames;
import io.tern.node.access.RootKeys;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.cluster.NodeRefused;
import io.tern.node.config.AccessConfig;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.TernConfig;
import io.tern.node.partition.CommandSender;
import io.tern.node.secrets.Keyring;
import io.tern.node.users.SecretKeys;
import io.tern.state.PartitionId;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKind;
import java.io.IOException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a new cluster agree on its mode, and gives it a first key when the operator gave none. Runs
 * once a second; the catalogue's leader proposes, every node writes the key down.
 */
final class AccessBootstrap {
  private static final Logger LOG = LoggerFactory.getLogger(AccessBootstrap.class);

  /** Who made the key: a person is told it in a file. */
  static final String START = "start";

  private final TernConfig config;
  private final NodeFolder folder;
  private final CatalogueMirror mirror;
  private final AccessDirectory directory;
  private final RootKeys roots;
  private final Keyring keyring;
  private final CommandSender sender;
  private final BooleanSupplier isLeader;
  private final Consumer<Throwable> refused;
  private final RootKeyFile file;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private boolean isWritten;
  private boolean isCompared;

  AccessBootstrap(
      TernConfig config,
      NodeFolder folder,
      CatalogueMirror mirror,
      NodeAccess access,
      Keyring keyring,
      CommandSender sender,
      BooleanSupplier isLeader,
      Consumer<Throwable> refused) {
    this.config = config;
    this.folder = folder;
    this.mirror = mirror;
    this.directory = access.directory();
    this.roots = access.roots();
    this.keyring = keyring;
    this.file = new RootKeyFile(config.dataDirectory(), keyring);
    this.sender = sender;
    this.isLeader = isLeader;
    this.refused = refused;
    if (!ExposureRules.closesItself(config) || folder.access().equals(AccessMode.CLOSED.text())) {
      closed.complete(null);
    }
  }

  void round() {
    roots.refresh();
    // Before the sealing key is known, nobody knows whether secrets are to be sealed.
    if (!mirror.sealingKey().isDone()) {
      return;
    }
    if (closed.isDone()) {
      if (directory.isCaughtUp()) {
        compareWithOptions();
      }
      rememberMode();
    }
    sealFile();
    Optional<ResourceDefinition> made = firstKey();
    if (isLeader.getAsBoolean()) {
      if (directory.isSettled() && (closed.isDone() || agreedMode() == AccessMode.CLOSED)) {
        closed.complete(null);
      } else if (mode() != AccessMode.OPEN && !roots.isGiven() && made.isEmpty()) {
        // Before the mode: a closed cluster has a key from the beginning.
        proposeKey();
      } else {
        TreeMap<String, String> settings = new TreeMap<>();
        settings.put(
            AccessNames.MODE,
            (closed.isDone() ? directory.modeAtStart() : AccessMode.CLOSED).text());
        // The first mode must not replace one that a command has set meanwhile.
        propose(new PutResource(AccessNames.SETTINGS, closed.isDone() ? 0 : revision(), settings));
      }
    }
    if (!isWritten && made.isPresent()) {
      write(made.get());
    }
  }

  /** Ends when a single node that is to close itself has done so; at once for all others. */
  CompletableFuture<Void> closed() {
    return closed;
  }

  /**
   * Ends the node if the cluster's mode leaves it unprotected. A node that joins learns the mode
   * only when it has caught up, and requires authentication until then.
   */
  synchronized void compareWithOptions() {
    if (!directory.isSettled()) {
      return;
    }
    AccessMode mode = agreedMode();
    ExposureRules.refusal(config, mode, revision() > 1)
        .ifPresent(reason -> refused.accept(new NodeRefused(config.nodeId(), reason)));
    AccessConfig options = config.security().access();
    if (!isCompared && options.isChosen() && !options.start().equals(mode.text())) {
      LOG.warn(
          "--access {} has no effect: the cluster's access mode is {}; 'tern access mode' changes it",
          options.start(),
          mode.text());
    }
    isCompared = true;
  }

  /** So that a start of a closed cluster's node lets nobody in before it knows better. */
  private void rememberMode() {
    AccessMode mode = directory.mode();
    boolean isOpenedByCommand =
        mode != AccessMode.CLOSED && config.security().access().asksForAuthentication();
    if (directory.isSettled()
        && (!folder.access().equals(mode.text())
            || folder.isOpenedByCommand() != isOpenedByCommand)) {
      try {
        folder.rememberAccess(mode.text(), isOpenedByCommand);
      } catch (IOException failure) {
        LOG.warn(
            "could not save the cluster's access mode in the data directory reason={}",
            failure.toString());
      }
    }
  }

  private AccessMode mode() {
    return closed.isDone() ? directory.mode() : AccessMode.CLOSED;
  }

  private AccessMode agreedMode() {
    return mirror
        .resource(AccessNames.SETTINGS)
        .flatMap(each -> AccessMode.of(each.attributes().getOrDefault(AccessNames.MODE, "")))
        .orElse(AccessMode.OPEN);
  }

  /** The first revision is the mode with which the cluster began. */
  private long revision() {
    return mirror.resource(AccessNames.SETTINGS).map(ResourceDefinition::revision).orElse(0L);
  }

  private Optional<ResourceDefinition> firstKey() {
    return isWritten || roots.isGiven() || mode() == AccessMode.OPEN
        ? Optional.empty()
        : mirror.resources().ofAccess().stream()
            .filter(each ->
                each.key().kind() == ResourceKind.ACCESS_KEY
                    && START.equals(each.attributes().get(AccessNames.OWNER)))
            .findFirst();
  }

  private void proposeKey() {
    String id = SecretKeys.id();
    TreeMap<String, String> key = new TreeMap<>();
    key.put(AccessNames.ACCOUNT, config.identity().account());
    key.put(AccessNames.OWNER, START);
    key.put(AccessNames.SECRET, keyring.seal(id, SecretKeys.secret()));
    propose(new PutResource(AccessNames.global(ResourceKind.ACCESS_KEY, id), 0, key));
  }

  private void propose(PutResource command) {
    // What fails is proposed again in a second.
    var _ = sender.send(PartitionId.CATALOGUE, command);
  }

  /** For whoever has the folder of the data, and its master key: he has the key anyway. */
  private void write(ResourceDefinition key) {
    String id = key.key().name();
    try {
      String secret = keyring.open(id, key.attributes().getOrDefault(AccessNames.SECRET, ""));
      String where =
          file.write("AWS_ACCESS_KEY_ID=" + id + "\nAWS_SECRET_ACCESS_KEY=" + secret + "\n");
      LOG.info(
          "the cluster is closed (authentication required); its first key, the root"
              + " access key, is {}",
          where);
    } catch (IOException | IllegalArgumentException failure) {
      LOG.error("could not write the root access key reason={}", failure.toString());
    }
    isWritten = true;
  }

  private void sealFile() {
    try {
      file.sealWhatLiesOpen();
    } catch (IOException failure) {
      LOG.warn("could not encrypt the file with the root access key reason={}", failure.toString());
    }
  }
}

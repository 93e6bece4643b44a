package io.tern.node;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessMode;
import io.tern.node.access.AccessNames;
import io.tern.node.access.RootKeys;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.TernConfig;
import io.tern.node.partition.CommandSender;
import io.tern.node.secrets.Keyring;
import io.tern.node.users.SecretKeys;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKind;
import java.io.IOException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a new cluster agree on its mode, and gives it a first key when the operator gave none. Runs
 * once a second; the catalogue's leader proposes, every node writes the key down.
 */
final class AccessBootstrap {
  private static final Logger LOG = LoggerFactory.getLogger(AccessBootstrap.class);

  /** Who made the key: a person is told it in a file. */
  private static final String START = "start";

  private final TernConfig config;
  private final NodeFolder folder;
  private final CatalogueMirror mirror;
  private final AccessDirectory directory;
  private final RootKeys roots;
  private final Keyring keyring;
  private final CommandSender sender;
  private final BooleanSupplier isLeader;
  private final RootKeyFile file;
  private boolean isWritten;
  private boolean isCompared;

  AccessBootstrap(
      TernConfig config,
      NodeFolder folder,
      CatalogueMirror mirror,
      NodeAccess access,
      Keyring keyring,
      CommandSender sender,
      BooleanSupplier isLeader) {
    this.config = config;
    this.folder = folder;
    this.mirror = mirror;
    this.directory = access.directory();
    this.roots = access.roots();
    this.keyring = keyring;
    this.file = new RootKeyFile(config.dataDirectory(), keyring);
    this.sender = sender;
    this.isLeader = isLeader;
  }

  void round() {
    roots.refresh();
    // Before the sealing key is known, nobody knows whether secrets are to be sealed.
    if (!FeatureLevel.ACCESS.in(mirror.cluster().logic()) || !mirror.sealingKey().isDone()) {
      return;
    }
    rememberMode();
    compareWithOptions();
    sealFile();
    Optional<ResourceDefinition> made = firstKey();
    if (isLeader.getAsBoolean()) {
      boolean needsKey = directory.mode() != AccessMode.OPEN && !roots.isGiven() && made.isEmpty();
      if (needsKey && !directory.isSettled()) {
        // Before the mode: a closed cluster has a key from the beginning.
        proposeKey();
      } else if (!directory.isSettled()) {
        TreeMap<String, String> settings = new TreeMap<>();
        settings.put(AccessNames.MODE, directory.modeAtStart().text());
        propose(new PutResource(AccessNames.SETTINGS, 0, settings));
      }
    }
    if (!isWritten && made.isPresent()) {
      write(made.get());
    }
  }

  /** So that a start of a closed cluster's node lets nobody in before it knows better. */
  private void rememberMode() {
    String mode = directory.mode().text();
    if (directory.isSettled() && !folder.access().equals(mode)) {
      try {
        folder.rememberAccess(mode);
      } catch (IOException failure) {
        LOG.warn(
            "could not save the cluster's access mode in the data directory reason={}",
            failure.toString());
      }
    }
  }

  private void compareWithOptions() {
    if (!isCompared && directory.isCaughtUp() && directory.isSettled()) {
      isCompared = true;
      AccessWarning.of(config.security().access(), config.identity(), directory.mode())
          .ifPresent(LOG::warn);
    }
  }

  private Optional<ResourceDefinition> firstKey() {
    return isWritten || roots.isGiven() || directory.mode() == AccessMode.OPEN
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

package io.tern.node.encryption;

import io.tern.node.access.AccessNames;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.encryption.KeyReports.Report;
import io.tern.proto.cluster.DescribeEncryptionResult;
import io.tern.proto.cluster.NodeEncryption;
import io.tern.proto.keys.StoredKeyring;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.TopicDefinitionCommand.SealSecret;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.Secret;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides what becomes of the cluster's keyring, for {@link KeyringUpdater}. A master key wraps it
 * once it is the first of every node, and a data key seals once every node has it on its disk.
 */
final class KeyRotationSteps {
  private final NodeKeys keys;
  private final CatalogueMirror mirror;
  private final KeyReports reports;
  private final WallClock clock;

  KeyRotationSteps(NodeKeys keys, CatalogueMirror mirror, KeyReports reports, WallClock clock) {
    this.keys = keys;
    this.mirror = mirror;
    this.reports = reports;
    this.clock = clock;
  }

  /** The step that can be taken now. */
  Optional<Command> next(MasterKey first) throws IOException {
    List<Report> all = reports.all();
    boolean isAgreed = all.stream().allMatch(each -> each.masterKey().equals(first.name()));
    DecryptedKeyring held = keys.held().orElse(null);
    if (held == null) {
      return isAgreed && mirror.sealingKey().isDone()
          ? Optional.of(replace(DecryptedKeyring.around(mirror.sealingKey().join(), first)))
          : Optional.empty();
    }
    boolean allNeedRewrap =
        !all.isEmpty()
            && all.stream()
                .allMatch(each -> each.needsRewrap() && each.version() == held.version());
    if (isAgreed && (allNeedRewrap || !held.masterKey().equals(first.name()))) {
      DecryptedKeyring next = held.rotated(first, false);
      boolean remembers = !allNeedRewrap && FeatureLevel.SAFE_DEFAULTS.in(mirror.cluster().logic());
      return Optional.of(
          replace(remembers ? next.replacing(held.masterKey(), clock.wallMillis()) : next));
    }
    return held.hasWaitingKey() && all.stream().allMatch(each -> each.version() >= held.version())
        ? Optional.of(replace(held.activated(sessionsEndSeconds())))
        : Optional.empty();
  }

  /** The keyring with the new data key that an operator asks for. */
  DecryptedKeyring rotated(boolean thorough) throws IOException {
    String waitsFor = describe().getWaitsFor();
    if (!waitsFor.isEmpty()) {
      throw refused("The keys cannot be rotated yet: the cluster is waiting for " + waitsFor + ".");
    }
    DecryptedKeyring held =
        keys.held()
            .orElseThrow(() -> refused("The cluster has no master key, so it has no data key."));
    if (held.isFull()) {
      throw refused("The cluster has reached the maximum number of data keys.");
    }
    MasterKey master =
        keys.masters()
            .first()
            .filter(first -> first.name().equals(held.masterKey()))
            .orElseThrow(() -> refused("The master key is being changed."));
    return held.rotated(master, thorough);
  }

  /** It takes effect only if the catalogue still has what this node holds. */
  Command replace(DecryptedKeyring next) {
    return new SealSecret(
        new Secret.OfCluster(keys.held().map(DecryptedKeyring::bytes).orElse(Bytes.EMPTY)),
        next.bytes());
  }

  DescribeEncryptionResult describe() throws IOException {
    StoredKeyring stored = DecryptedKeyring.parse(mirror.storedKeyring());
    List<Report> all = reports.all();
    KeyNeeds needs = KeyNeeds.of(mirror);
    DescribeEncryptionResult.Builder result =
        DescribeEncryptionResult.newBuilder()
            .setGeneration(mirror.keyring().generation())
            .setMasterKey(stored.getMasterKey())
            .addAllEarlierMasterKeys(needs.earlierKeys())
            .setMissingBackupKey(needs.missingBackupKey().orElse(""))
            .setWaitsFor(waitsFor(stored, all));
    for (Report each : all) {
      result.addNodes(
          NodeEncryption.newBuilder()
              .setId(each.node())
              .setMasterKey(each.masterKey())
              .setMasterKeyError(each.error())
              .setUpToDate(each.version() >= stored.getVersion()));
    }
    return result.build();
  }

  private String waitsFor(StoredKeyring stored, List<Report> all) {
    Set<String> masterKeys = new TreeSet<>();
    masterKeys.add(keys.masters().first().map(MasterKey::name).orElse(""));
    all.forEach(each -> masterKeys.add(each.masterKey()));
    if (masterKeys.equals(Set.of(""))) {
      return "";
    }
    if (!reports.arePossible()) {
      return "all nodes to register";
    }
    long needRewrap = all.stream().filter(Report::needsRewrap).count();
    if (masterKeys.size() > 1 || (needRewrap > 0 && needRewrap < all.size())) {
      return "all nodes to have the same first master key";
    }
    List<String> behind =
        all.stream()
            .filter(each -> each.version() < stored.getVersion())
            .map(Report::node)
            .toList();
    if (!behind.isEmpty()) {
      return String.join(", ", behind) + " to decrypt the newest keys";
    }
    if (needRewrap > 0
        || !masterKeys.contains(stored.getMasterKey())
        || keys.held().map(DecryptedKeyring::hasWaitingKey).orElse(true)) {
      return "the catalogue's leader to activate the new keys";
    }
    return UnencryptedSecrets.next(mirror).isEmpty() ? "" : "existing secrets to be encrypted";
  }

  /** A cluster without roles has no sessions to spare. */
  private long sessionsEndSeconds() {
    long latestBegin = clock.wallMillis() / 1_000 + AccessLimits.TOKEN_SKEW_SECONDS;
    return mirror
        .resources()
        .all(ResourceKind.ROLE)
        .mapToLong(role -> Long.parseLong(role.attributes().getOrDefault(AccessNames.LONGEST, "0")))
        .map(seconds -> latestBegin + Math.max(seconds, AccessLimits.USUAL_SESSION_SECONDS))
        .max()
        .orElse(0);
  }

  private static TernException refused(String why) {
    return new TernException(ErrorCode.INVALID_PARAMETER_VALUE, why);
  }
}

package io.tern.node.cluster;

import io.tern.node.catalogue.RestorePause;
import io.tern.node.config.RandomIds;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.CommandSender;
import io.tern.proto.cluster.BackupStatus;
import io.tern.proto.cluster.CompletedBackup;
import io.tern.proto.cluster.KeptBackups;
import io.tern.proto.cluster.RecordBackupRequest;
import io.tern.proto.cluster.RecordBackupResult;
import io.tern.proto.cluster.ResumeClusterResult;
import io.tern.protocols.TernException;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.TopicDefinitionCommand.RemoveResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * When the newest backup was taken, and how old it may get. The backup command reports both, and
 * the catalogue keeps them, so that every node can tell the age, also after a restart. It also
 * keeps the ID under which the cluster owns its backup sets, and by which its nodes know each
 * other.
 */
public final class BackupRecord {
  /** A restore leaves this out, so the new cluster agrees on an ID of its own through its log. */
  public static final ResourceKey IDENTITY =
      new ResourceKey(ResourceKind.BACKUP_RECORD, "", "", "identity");

  /** The oldest mark of each backup set, by location. A restored cluster owns none of them. */
  public static final ResourceKey SETS =
      new ResourceKey(ResourceKind.BACKUP_RECORD, "", "", "sets");

  private static final String ID = "id";
  private static final ResourceKey KEY = new ResourceKey(ResourceKind.BACKUP_RECORD, "", "", "");
  private static final String MARK = "markMillis";
  private static final String BYTES = "bytes";
  private static final String VERIFIED = "verified";
  private static final String MAX_AGE = "maxAgeSeconds";

  private final CommandSender sender;
  private final Function<ResourceKey, Optional<ResourceDefinition>> resources;
  private final Supplier<CompletableFuture<Void>> caughtUp;
  private final LongSupplier wallMillis;
  private final IntSupplier logic;

  /**
   * @param caughtUp ends when this node knows all that the catalogue took before the call
   */
  public BackupRecord(
      CommandSender sender,
      Function<ResourceKey, Optional<ResourceDefinition>> resources,
      Supplier<CompletableFuture<Void>> caughtUp,
      LongSupplier wallMillis,
      IntSupplier logic) {
    this.sender = sender;
    this.resources = resources;
    this.caughtUp = caughtUp;
    this.wallMillis = wallMillis;
    this.logic = logic;
  }

  public BackupStatus status() {
    return status(resources);
  }

  /** What these resources of the catalogue say about backups. */
  public static BackupStatus status(Function<ResourceKey, Optional<ResourceDefinition>> resources) {
    Map<String, String> stored = attributes(resources.apply(KEY));
    BackupStatus.Builder status =
        BackupStatus.newBuilder()
            .setClusterId(attributes(resources.apply(IDENTITY)).getOrDefault(ID, ""))
            .setPaused(resources.apply(RestorePause.PAUSED).isPresent())
            .setMaxAgeSeconds(Integer.parseInt(stored.getOrDefault(MAX_AGE, "0")));
    if (stored.containsKey(MARK)) {
      status
          .getNewestBuilder()
          .setMarkMillis(Long.parseLong(stored.get(MARK)))
          .setBytes(Long.parseLong(stored.getOrDefault(BYTES, "0")))
          .setVerified(Boolean.parseBoolean(stored.get(VERIFIED)));
    }
    attributes(resources.apply(SETS))
        .forEach((location, mark) ->
            status
                .addSetsBuilder()
                .setLocation(location)
                .setOldestMarkMillis(Long.parseLong(mark)));
    return status.build();
  }

  public CompletableFuture<RecordBackupResult> record(RecordBackupRequest request) {
    CompletedBackup backup = request.getBackup();
    if (request.getMaxAgeSeconds() < 0
        || backup.getMarkMillis() < 0
        || backup.getBytes() < 0
        || request.getSet().getOldestMarkMillis() < 0) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE, "The mark, the size or the maximum age is too large.");
    }
    return caughtUp
        .get()
        .thenCompose(_ -> identify())
        .thenCompose(_ -> store(() -> command(request), 1))
        .thenCompose(done ->
            request.hasSet() && FeatureLevel.SAFE_DEFAULTS.in(logic.getAsInt())
                ? store(() -> command(request.getSet()), 1)
                : CompletableFuture.completedFuture(done));
  }

  private boolean isPaused() {
    return resources.apply(RestorePause.PAUSED).isPresent();
  }

  /** Ends the pause after a restore, and completes when this node knows that. */
  public CompletableFuture<ResumeClusterResult> resume() {
    return caughtUp
        .get()
        .thenCompose(_ ->
            isPaused()
                ? endPause()
                    .thenApply(_ -> ResumeClusterResult.newBuilder().setWasPaused(true).build())
                : CompletableFuture.completedFuture(ResumeClusterResult.getDefaultInstance()));
  }

  private CompletableFuture<Void> endPause() {
    return sender
        .send(PartitionId.CATALOGUE, new RemoveResource(RestorePause.PAUSED))
        .thenCompose(reply -> {
          if (reply instanceof Reply.Rejected rejected) {
            throw new TernException(rejected.code(), rejected.detail());
          }
          return caughtUp.get();
        });
  }

  /** Of several nodes that propose an ID at once, the first one wins. */
  CompletableFuture<?> identify() {
    if (resources.apply(IDENTITY).isPresent()) {
      return CompletableFuture.completedFuture(null);
    }
    Map<String, String> id = Map.of(ID, RandomIds.next().toString());
    return sender.send(PartitionId.CATALOGUE, new PutResource(IDENTITY, 0, new TreeMap<>(id)));
  }

  private CompletableFuture<RecordBackupResult> store(Supplier<PutResource> command, int attempt) {
    return caughtUp
        .get()
        .thenCompose(_ -> sender.send(PartitionId.CATALOGUE, command.get()))
        .thenCompose(reply -> {
          if (reply instanceof Reply.Rejected rejected) {
            throw new TernException(rejected.code(), rejected.detail());
          }
          if (!(reply instanceof Reply.Outdated)) {
            return CompletableFuture.completedFuture(RecordBackupResult.getDefaultInstance());
          }
          if (attempt == ClusterLimits.BACKUP_ATTEMPTS) {
            throw new TernException(
                ErrorCode.THROTTLED, "Too many backups are being recorded at the same time.");
          }
          return store(command, attempt + 1);
        });
  }

  private PutResource command(RecordBackupRequest request) {
    Optional<ResourceDefinition> known = resources.apply(KEY);
    TreeMap<String, String> next = new TreeMap<>(attributes(known));
    if (request.hasMaxAgeSeconds()) {
      next.put(MAX_AGE, Integer.toString(request.getMaxAgeSeconds()));
    }
    if (request.hasBackup()) {
      CompletedBackup backup = request.getBackup();
      // A mark in the future would keep the alert silent.
      next.put(MARK, Long.toString(Math.min(backup.getMarkMillis(), wallMillis.getAsLong())));
      next.put(BYTES, Long.toString(backup.getBytes()));
      next.put(VERIFIED, Boolean.toString(backup.getVerified()));
    }
    return new PutResource(KEY, known.map(ResourceDefinition::revision).orElse(0L), next);
  }

  private PutResource command(KeptBackups set) {
    Optional<ResourceDefinition> known = resources.apply(SETS);
    TreeMap<String, String> next = new TreeMap<>(attributes(known));
    if (set.getOldestMarkMillis() == 0) {
      next.remove(set.getLocation());
    } else {
      next.put(set.getLocation(), Long.toString(set.getOldestMarkMillis()));
    }
    if (next.size() > ClusterLimits.BACKUP_SETS
        || set.getLocation().length() > ClusterLimits.BACKUP_LOCATION_CHARACTERS) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE,
          ("A cluster keeps track of at most %d backup sets, whose locations have at most %d"
                  + " characters. Run \"tern cluster backup PLACE --forget\" for a set that you no longer use.")
              .formatted(ClusterLimits.BACKUP_SETS, ClusterLimits.BACKUP_LOCATION_CHARACTERS));
    }
    return new PutResource(SETS, known.map(ResourceDefinition::revision).orElse(0L), next);
  }

  private static Map<String, String> attributes(Optional<ResourceDefinition> known) {
    return known.isPresent() ? known.get().attributes() : Map.of();
  }

  /** With infinity for what is absent, a backup is overdue exactly when the age is the greater. */
  public void show(NodeMetrics metrics) {
    metrics.gauge(MeterName.BACKUP_AGE, this::ageSeconds);
    metrics.gauge(MeterName.BACKUP_MAX_AGE, this::maxAgeSeconds);
    metrics.gauge(MeterName.CLUSTER_PAUSED, () -> isPaused() ? 1 : 0);
  }

  private double ageSeconds() {
    BackupStatus status = status();
    return status.hasNewest()
        ? Math.max(0, wallMillis.getAsLong() - status.getNewest().getMarkMillis()) / 1_000.0
        : Double.POSITIVE_INFINITY;
  }

  private double maxAgeSeconds() {
    int seconds = status().getMaxAgeSeconds();
    return seconds == 0 ? Double.POSITIVE_INFINITY : seconds;
  }
}

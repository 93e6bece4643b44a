package io.tern.state.service;

import io.tern.state.EntryTime;
import io.tern.state.PartitionId;
import io.tern.state.RuleSet;
import java.util.function.Predicate;

/**
 * What a {@link ServiceMachine} may know of its partition while it decides.
 *
 * @param time of the entry that is being applied
 * @param retentionMillis the partition's retention clock
 * @param logic the partition's level of {@link io.tern.state.FeatureLevel}
 * @param firstNumber where a new counter starts; 1 unless there was a restore
 * @param hasRoom whether the outbox to a partition is short enough for a steady flow of commands
 */
public record ServiceContext(
    EntryTime time,
    long retentionMillis,
    int logic,
    long firstNumber,
    Predicate<PartitionId> hasRoom) {

  public RuleSet rules() {
    return new RuleSet(logic);
  }
}

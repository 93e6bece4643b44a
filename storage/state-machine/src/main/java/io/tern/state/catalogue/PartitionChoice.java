package io.tern.state.catalogue;

/** Who decides the number of data partitions; a part of {@link ClusterSettings}. */
public enum PartitionChoice {
  /** Nothing is recorded yet. The controller decides once the feature level allows it. */
  UNDECIDED,
  /** The controller adds partitions as nodes are added. */
  AUTOMATIC,
  /** An operator has chosen a number. This is final. */
  FIXED
}

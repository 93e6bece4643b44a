package io.tern.node.streams;

import io.tern.node.metrics.Metric;

/** The metrics of tiered storage. */
final class TierMetric {
  static final Metric STORED_BYTES =
      new Metric(
          "tern_tier_stored_bytes", "Bytes in the bucket of the shards that this node leads");
  static final Metric PENDING_BYTES =
      new Metric("tern_tier_pending_bytes", "Bytes of closed segments that wait for their upload");
  static final Metric INHERITED_BYTES =
      new Metric(
          "tern_tier_inherited_bytes",
          "Bytes in objects of the cluster that this one was restored from");
  static final Metric UPLOADED_BYTES =
      new Metric("tern_tier_uploaded_bytes", "Bytes that this node has written to the bucket");
  static final Metric DOWNLOADED_BYTES =
      new Metric("tern_tier_downloaded_bytes", "Bytes that this node has read from the bucket");
  static final Metric DELETED_OBJECTS =
      new Metric("tern_tier_deleted_objects", "Objects that this node has deleted");
  static final Metric FAILING =
      new Metric("tern_tier_failing", "1 while this node cannot use the bucket of tiered storage");

  private TierMetric() {}
}

package io.tern.node.metrics;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A delivery stream, an event source mapping or a link, as metrics and logs name it. */
public record Connector(String kind, String region, String account, String name) {
  private static final Logger LOG = LoggerFactory.getLogger(Connector.class);

  /** Logs that records have been lost. */
  public void logDiscarded(long records, String source, String reason) {
    LOG.warn(
        "records {} before they could be delivered kind={} account={} connector={} source={} records={}",
        reason,
        kind,
        account,
        name,
        source,
        records);
  }

  /** Logs a problem. The place is more fields, such as the source. */
  public void warn(String event, String place, String problem) {
    LOG.warn("{} {}={} {}: {}", event, kind, name, place, problem);
  }
}

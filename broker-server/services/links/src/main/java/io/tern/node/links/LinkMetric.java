package io.tern.node.links;

import io.tern.node.metrics.MetricName;

/** The metrics of links. Those that the console's alerts read are in {@link MeterName}. */
enum LinkMetric implements MetricName {
  MOVED("tern_link_moved_messages", "Messages that a link has stored in its target"),
  BACKLOG("tern_link_backlog_messages", "Messages in the source of a link");

  private final String text;
  private final String description;

  LinkMetric(String text, String description) {
    this.text = text;
    this.description = description;
  }

  @Override
  public String text() {
    return text;
  }

  @Override
  public String description() {
    return description;
  }
}

package io.tern.node.links;

import io.tern.node.metrics.Metric;
import io.tern.node.service.AlertRule;
import java.util.List;

/** The metrics and alerts of links. */
public final class LinkMetric {
  static final Metric MOVED =
      new Metric("tern_link_moved_messages", "Messages that a link has stored in its target");
  static final Metric BACKLOG =
      new Metric("tern_link_backlog_messages", "Messages in the source of a link");
  static final Metric FAILING =
      new Metric("tern_link_failing", "1 while a link cannot move some or all of its messages");
  static final Metric LOOPING =
      new Metric(
          "tern_link_looping", "1 while a link holds back messages that came round in a loop");

  public static final List<AlertRule> ALERTS =
      List.of(
          new AlertRule(
              "TernLinkFailing",
              FAILING,
              0,
              5,
              "link {link}",
              "Link {link} cannot move its messages.",
              "The Links page and \"tern link list\" say why. The messages wait in the link's source."),
          new AlertRule(
              "TernLinkLoop",
              LOOPING,
              0,
              0,
              "link {link}",
              "Link {link} is part of a loop, and holds messages back.",
              "Delete the link that closes the loop, here or in another cluster. Then resume this link."));

  private LinkMetric() {}
}

package io.tern.definitions.setup;

import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Locale;

/** A resource that a definitions file asks for, and the calls that make it so. */
public interface Setup {
  /** The kinds in the order of their creation: each refers only to earlier ones. */
  enum Kind {
    CONSUMER,
    TABLE,
    REMOTE,
    DELIVERY_STREAM,
    MAPPING,
    BUS,
    RULE,
    SCHEDULE_GROUP,
    SCHEDULE,
    ALARM,
    WEBHOOK,
    LINK;

    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The others move messages into or out of topics and queues, so they come last. */
    public boolean precedesSubscriptions() {
      return compareTo(DELIVERY_STREAM) <= 0;
    }
  }

  /** What the cluster had before. */
  enum Found {
    NOTHING,
    SAME,
    DIFFERENT;

    public static Found differing(boolean differs) {
      return differs ? DIFFERENT : SAME;
    }
  }

  Kind kind();

  String name();

  /** Identifies it in a file and in messages. */
  default String title() {
    return kind().words() + " \"" + name() + "\"";
  }

  /** The queues and topics that must be in the file or in the cluster. */
  default List<Named> needs() {
    return List.of();
  }

  /** Creates or changes it, unless this is a dry run. */
  Found apply(Session session, boolean dryRun);
}

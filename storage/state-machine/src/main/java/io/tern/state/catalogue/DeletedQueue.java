package io.tern.state.catalogue;

import io.tern.state.EntryTime;
import io.tern.state.limits.ControlLimits;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.QueueSettings;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A queue that was deleted with messages, and is kept for an undelete. Its definition has a name
 * that no caller can give, so it is stored, copied and restored like any other.
 */
public record DeletedQueue(QueueDefinition definition) {
  private static final String ERASE_AT = "TernEraseAt";
  private static final String MESSAGES = "TernDeletedMessages";

  public static boolean isDeleted(QueueDefinition queue) {
    return queue.name().name().startsWith(QueueSettings.DELETED_PREFIX);
  }

  static DeletedQueue of(QueueDefinition queue, long messages, EntryTime now) {
    SortedMap<String, String> attributes = new TreeMap<>(queue.attributes());
    attributes.put(ERASE_AT, Long.toString(now.queueMillis() + ControlLimits.KEPT_MILLIS));
    attributes.put(MESSAGES, Long.toString(messages));
    String name = QueueSettings.DELETED_PREFIX + queue.name().name() + "/" + queue.queue().number();
    return new DeletedQueue(queue.renamed(name, attributes, now.wallMillis()));
  }

  /** The name that it had. */
  public String name() {
    String stored = definition.name().name();
    return stored.substring(QueueSettings.DELETED_PREFIX.length(), stored.lastIndexOf('/'));
  }

  /** How many it held when it was deleted. */
  public long messages() {
    return QueueAttributes.number(definition.attributes(), MESSAGES);
  }

  /** By the wall clock. */
  public long deletedMillis() {
    return definition.modifiedMillis();
  }

  /** The catalogue's queue time, which stops while the cluster is down. */
  public long eraseAtMillis() {
    return QueueAttributes.number(definition.attributes(), ERASE_AT);
  }

  /** Its definition after an undelete under that name, which its policy then has too. */
  public QueueDefinition restored(String name, long wallMillis) {
    SortedMap<String, String> attributes = new TreeMap<>(definition.attributes());
    attributes.keySet().removeAll(Set.of(ERASE_AT, MESSAGES));
    String account = ":" + definition.name().account() + ":";
    attributes.computeIfPresent(
        QueueAttributes.POLICY,
        (_, policy) -> policy.replace(account + name() + '"', account + name + '"'));
    return definition.renamed(name, attributes, wallMillis);
  }
}

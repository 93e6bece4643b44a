package io.tern.disk;

import java.util.Arrays;
import java.util.Optional;

/**
 * The column families of a partition's database: what a key consists of and which message of
 * internal/rows.proto the value is. Numbers in keys are big-endian, so that rows lie in their
 * order. Names are never reused for something else.
 */
public enum Table {
  /**
   * The database's small facts, MetaRow names the keys: {@code row 1 byte -> AppliedRow or
   * ClockRow}. RocksDB insists on a family of this name.
   */
  META("default"),

  /** {@code queue 8 bytes, number 8 bytes -> MessageRow}. */
  MESSAGES("messages"),

  /** {@code queue 8 bytes, number 8 bytes -> DeliveryRow}; only messages that were received. */
  DELIVERIES("deliveries"),

  /** {@code topic 8 bytes, number 8 bytes -> BodyRow}; what notifications refer to. */
  BODIES("bodies"),

  /**
   * {@code queue or topic 8 bytes, number 8 bytes -> DeduplicationRow}; what FIFO queues and topics
   * remembered below level 28. See {@link OldTables}. No queue has the number of a topic.
   */
  DEDUPLICATION("deduplication"),

  /** {@code queue 8 bytes -> DefinitionRow}; of the catalogue. */
  DEFINITIONS("definitions"),

  /** {@code topic 8 bytes -> TopicRow}; of the catalogue. */
  TOPICS("topics"),

  /** {@code topic 8 bytes, subscription 8 bytes -> SubscriptionRow}; of the catalogue. */
  SUBSCRIPTIONS("subscriptions"),

  /** {@code kind 1 byte, region, account and name -> ResourceRow}; of the catalogue. */
  RESOURCES("resources"),

  /** {@code destination 4 bytes, number 8 bytes -> OutboxRow}; what is not settled yet. */
  OUTBOX("outbox"),

  /** {@code source 4 bytes -> InboxRow}. */
  INBOX("inbox"),

  /**
   * What a checkpoint keeps of the index and no other table holds: {@code 1 -> ImageHead}, {@code
   * 2, queue 8 bytes -> QueueImageRow}, in old checkpoints {@code 2, queue 8 bytes, list 1 byte,
   * chunk 4 bytes -> a chunk}, {@code 3, chunk 4 bytes -> DeletionsChunk}, {@code 4, topic 8 bytes
   * -> TopicImageRow}, {@code 4, topic 8 bytes, list 1 byte, chunk 4 bytes -> a chunk}, {@code 5,
   * service 4 bytes, chunk 4 bytes -> a chunk}.
   */
  IMAGE("image"),

  /** {@code service 4 bytes, the service's key -> the service's value}; shared by all services. */
  SERVICES("services"),

  /** {@code path in ASCII -> length 8 bytes, closed 1 byte, digest 32 bytes}: a {@link Segment}. */
  SEGMENTS("segments"),

  /**
   * What {@link io.tern.state.index} encodes: {@code queue or topic 8 bytes, space 1 byte, 0, page
   * 8 bytes -> a page}, {@code queue 8 bytes, space 1 byte, 1, name -> a group}, {@code 0x7f,
   * period 8 bytes, queue or topic 8 bytes, deduplication key 16 bytes -> a number}. The key of a
   * receive attempt has the complement of the queue. The pages of message sizes have 0 as their
   * queue. The catalogue has {@link io.tern.state.catalogue.RecipientRows} here.
   */
  INDEX("index");

  private final String family;

  Table(String family) {
    this.family = family;
  }

  /**
   * Whether every database has it. Older versions cannot open a database with a family that they do
   * not know, so every new table is created at its first write, behind a level of logic.
   */
  boolean isCreatedAtOpen() {
    return compareTo(IMAGE) <= 0;
  }

  /** The column family's name in the database. */
  String family() {
    return family;
  }

  static Optional<Table> named(String family) {
    return Arrays.stream(values()).filter(table -> table.family.equals(family)).findFirst();
  }
}

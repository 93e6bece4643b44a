package io.tern.state.queue;

import io.tern.state.queue.QueueImage.GroupImage;

/**
 * The messages of one group of a FIFO queue, in their order. A receive may take those before the
 * first one that is in flight or delayed; while the head is in flight the group is locked.
 */
final class MessageGroup {
  private final String name;
  private final NumberList messages;
  private final NumberList hidden = new NumberList();
  private boolean countedInFlight;

  MessageGroup(String name, NumberList messages) {
    this.name = name;
    this.messages = messages;
  }

  String name() {
    return name;
  }

  GroupImage image() {
    return new GroupImage(name, messages.image(), 0, 0);
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  NumberList messages() {
    return messages;
  }

  void hide(long number) {
    hidden.add(number);
  }

  void show(long number) {
    hidden.remove(number);
  }

  boolean remove(long number) {
    hidden.remove(number);
    return messages.remove(number);
  }

  int removeUpTo(long number) {
    hidden.removeUpTo(number);
    return messages.removeUpTo(number);
  }

  /**
   * What the queue's count of groups with messages in flight must change by since it last asked: 1,
   * 0 or -1.
   */
  int inFlightChange() {
    boolean before = countedInFlight;
    countedInFlight = !hidden.isEmpty();
    return (countedInFlight ? 1 : 0) - (before ? 1 : 0);
  }

  /** How many messages a receive may take, given the first delayed number of the queue. */
  int deliverable(long firstDelayed) {
    long blocked = Math.min(hidden.first(), firstDelayed);
    return messages.first() >= blocked ? 0 : messages.below(blocked);
  }

  Presence presence(long number, long firstDelayed) {
    if (!messages.contains(number)) {
      return Presence.ABSENT;
    }
    if (hidden.contains(number)) {
      return Presence.IN_FLIGHT;
    }
    if (number >= firstDelayed) {
      return Presence.DELAYED;
    }
    return number > hidden.first() ? Presence.LOCKED : Presence.READY;
  }
}

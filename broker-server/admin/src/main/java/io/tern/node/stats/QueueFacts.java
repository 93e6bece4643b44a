package io.tern.node.stats;

/**
 * What the catalogue says about a queue, as far as it bears on care.
 *
 * @param waitSeconds how long its messages may wait; 0 for the default
 * @param hasDeadLetterQueue whether it has a redrive policy
 * @param takesDeadLetters whether any route sends its dead letters here
 * @param onlyForDeliveries whether topics or connectors do, and no queue does
 * @param sender one of those, such as "rule orders"; empty for none
 * @param goneDeadLetterQueue the name of its own, if that is not there; else empty
 * @param pausedUntilMillis 0 unless it is paused
 */
record QueueFacts(
    String name,
    long retentionSeconds,
    long waitSeconds,
    boolean hasDeadLetterQueue,
    boolean takesDeadLetters,
    boolean onlyForDeliveries,
    String sender,
    String goneDeadLetterQueue,
    long pausedUntilMillis) {

  QueueFacts withoutSender() {
    return new QueueFacts(
        name,
        retentionSeconds,
        waitSeconds,
        hasDeadLetterQueue,
        takesDeadLetters,
        onlyForDeliveries,
        "",
        goneDeadLetterQueue,
        pausedUntilMillis);
  }
}

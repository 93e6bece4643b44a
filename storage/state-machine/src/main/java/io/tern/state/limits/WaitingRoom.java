package io.tern.state.limits;

/** Says when too much waits for the leader of a partition, which many queues and topics share. */
public final class WaitingRoom {

  private WaitingRoom() {}

  /**
   * Whether a request must be refused.
   *
   * @param commands all that would wait, with its own
   * @param bytes of those commands
   */
  public static boolean refuses(long requestBytes, int commands, long bytes) {
    long reserve = requestBytes <= Limits.SMALL_REQUEST_BYTES ? Limits.WAITING_RESERVE_BYTES : 0;
    return commands > Limits.WAITING_COMMANDS || bytes > Limits.WAITING_BYTES + reserve;
  }
}

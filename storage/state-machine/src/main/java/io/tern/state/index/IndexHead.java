package io.tern.state.index;

import io.tern.state.Bytes;

/**
 * What a checkpoint needs to find the rows of one queue or topic.
 *
 * @param roots its counters, and where its maps begin
 * @param hasTimes false if it is from level 28 or 29, which listed send times and receive attempts
 *     in the image and have no roots for them
 * @param lastUnboundedSend see {@link io.tern.state.queue.RememberedSends}
 */
public record IndexHead(Bytes roots, boolean hasTimes, long lastUnboundedSend) {
  /** The head of an image that lists everything, and needs no rows. */
  public static final IndexHead NONE = new IndexHead(Bytes.EMPTY, true, 0);
}

package io.tern.node.outbound;

import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.console.ReaderStats;

/**
 * Marks the part of an error text that comes from a function or an endpoint. It may repeat a
 * message, so it is left out of the log and shown only to those who may read the source.
 */
public final class Quotes {
  private static final String MARK = "; details: ";

  private Quotes() {}

  /** The problem with the quote at its end. */
  public static String added(String problem, String quote) {
    return quote.isEmpty() ? problem : problem + MARK + quote;
  }

  /** The text up to its first quote. */
  public static String removed(String text) {
    int mark = text.indexOf(MARK);
    return mark < 0 ? text : text.substring(0, mark);
  }

  /** The statistics for somebody who may not read the source. */
  public static ReaderStats removed(ReaderStats stats) {
    return stats.toBuilder().setLastError(removed(stats.getLastError())).build();
  }

  public static DeliveryFailure removed(DeliveryFailure failure) {
    return failure.toBuilder().setReason(removed(failure.getReason())).build();
  }
}

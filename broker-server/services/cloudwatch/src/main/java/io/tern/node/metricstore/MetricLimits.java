package io.tern.node.metricstore;

/** The limits of CloudWatch metrics and alarms. */
public final class MetricLimits {
  /** An hour of data, or a custom series, is deleted so long after its last write. */
  public static final long RETENTION_MILLIS = 15 * 86_400_000L;

  /**
   * Bytes of Tern's own metrics, and of an account's custom ones. Beyond them the oldest hours go.
   */
  public static final long OWN_BYTES = 2L << 30;

  public static final long ACCOUNT_BYTES = 256L << 20;

  /**
   * Custom data is dropped beyond these bytes for one hour, or these series. A long name counts
   * once for each KiB.
   */
  public static final long ACCOUNT_HOUR_BYTES = 64L << 20;

  public static final int ACCOUNT_SERIES = 10_000;

  /**
   * The same for all accounts together: bytes, and the series and hours that the machine tracks.
   * Known series go on up to twice as many.
   */
  public static final long CLUSTER_BYTES = 8L << 30;

  public static final int CLUSTER_ENTRIES = 100_000;

  /** Series that alarms watch are taken up to so many times the limits that drop custom data. */
  public static final int WATCHED_FACTOR = 2;

  /** Minutes with dropped data, of all accounts, that a node remembers until it can store them. */
  public static final int DROP_MARKERS = 4_096;

  /**
   * The newest minutes of one command that get a marker, so that a backfill does not use up the
   * reserve.
   */
  public static final int COMMAND_MARKERS = 60;

  /** A command takes no more points once it has these bytes. */
  public static final int COMMAND_BYTES = 256 << 10;

  /**
   * Minutes with traffic that a node holds before metrics are first used, and while it cannot
   * write.
   */
  public static final int UNUSED_MINUTES = 5;

  public static final int UNWRITTEN_MINUTES = 60;

  /** How long a read waits for the leaders' newest data. */
  public static final long CURRENT_MILLIS = 2_000;

  /**
   * AWS's limits: metrics and values of a put, points of a page or of statistics, and metrics of a
   * list or search.
   */
  public static final int PUT_METRICS = 1_000;

  public static final int PUT_VALUES = 150;
  public static final int PAGE_POINTS = 100_800;
  public static final int STATISTICS_POINTS = 1_440;
  public static final int LISTED_METRICS = 500;

  /** One request may hold so many points, take so many steps, and return so many series. */
  public static final int REQUEST_POINTS = 1_000_000;

  public static final long REQUEST_STEPS = 40_000_000;
  public static final int REQUEST_SERIES = 1_000;

  /** How deeply an expression may nest, or refer to others. */
  public static final int EXPRESSION_DEPTH = 32;

  public static final int LABEL_CHARACTERS = 1_024;

  /** Alarms of a cluster; and the bytes, metrics or expressions, and history items of one. */
  public static final int ALARMS = 10_000;

  public static final int ALARM_BYTES = 32 << 10;
  public static final int ALARM_QUERIES = 10;
  public static final int HISTORY_ITEMS = 100;

  private MetricLimits() {}
}

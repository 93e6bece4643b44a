package io.tern.node.timerstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.state.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The keys of the three kinds of row: a timer by its name, the same by its due time, and a pending
 * delivery by its lane and its due time.
 */
public final class TimerKeys {
  private static final byte TIMER = 's';
  private static final byte DUE = 'd';
  private static final byte PENDING = 'p';

  /** Before the rows of all timers. */
  public static final Bytes FIRST_TIMER = Bytes.of(new byte[] {TIMER});

  /** Before all pending rows, and after them. */
  public static final Bytes FIRST_PENDING = Bytes.of(new byte[] {PENDING});

  public static final Bytes AFTER_PENDING = after(FIRST_PENDING);

  /** The key of the SavedFailures, which earlier releases never read. */
  public static final Bytes FAILURES = Bytes.of(new byte[] {'f'});

  /** The key of the ClockHistory. */
  public static final Bytes CLOCK = Bytes.of(new byte[] {'c'});

  /** The pending deliveries of one owner to one target. */
  public record Lane(long owner, int target) {
    public static Lane of(long owner, String targetArn) {
      return new Lane(owner, targetArn.hashCode() & 0xFFFF);
    }

    public static Lane of(Bytes pendingKey) {
      ByteBuffer key = ByteBuffer.wrap(pendingKey.array());
      return new Lane(key.getLong(1), key.getInt(9));
    }

    public Bytes key(long dueMillis, long number) {
      return Bytes.of(
          ByteBuffer.allocate(29)
              .put(PENDING)
              .putLong(owner)
              .putInt(target)
              .putLong(dueMillis)
              .putLong(number)
              .array());
    }

    public Bytes end() {
      return key(Long.MAX_VALUE, 0);
    }
  }

  private TimerKeys() {}

  /** What the keys of an owner's pending rows begin with. */
  public static Bytes pending(long owner) {
    return Bytes.of(ByteBuffer.allocate(9).put(PENDING).putLong(owner).array());
  }

  public static Bytes timer(long owner, String name) {
    byte[] text = name.getBytes(UTF_8);
    return Bytes.of(
        ByteBuffer.allocate(9 + text.length).put(TIMER).putLong(owner).put(text).array());
  }

  public static Bytes due(long dueMillis, long owner, String name) {
    byte[] timer = timer(owner, name).array();
    return Bytes.of(
        ByteBuffer.allocate(9 + timer.length)
            .put(DUE)
            .putLong(Math.max(0, dueMillis))
            .put(timer)
            .array());
  }

  /** Before all timers that are due at that time. */
  public static Bytes due(long dueMillis) {
    return due(dueMillis, 0, "");
  }

  /** The key of the timer that a due row stands for. */
  public static Bytes timerOf(Bytes dueKey) {
    return Bytes.of(Arrays.copyOfRange(dueKey.array(), 9, dueKey.size()));
  }

  /** Of a timer's or a pending row's key. */
  public static long owner(Bytes key) {
    return ByteBuffer.wrap(key.array()).getLong(1);
  }

  /** Wall time for a due row, and queue time for a pending row. */
  public static long dueMillis(Bytes key) {
    return ByteBuffer.wrap(key.array()).getLong(isDue(key) ? 1 : 13);
  }

  public static boolean isDue(Bytes key) {
    return key.array()[0] == DUE;
  }

  public static boolean isPending(Bytes key) {
    return key.array()[0] == PENDING;
  }

  /** The first key after all that have this prefix. */
  public static Bytes after(Bytes prefix) {
    int length = prefix.size();
    while (prefix.array()[length - 1] == -1) {
      length--;
    }
    byte[] next = Arrays.copyOf(prefix.array(), length);
    next[length - 1]++;
    return Bytes.of(next);
  }

  /** The least key that is greater. */
  public static Bytes next(Bytes key) {
    return Bytes.of(Arrays.copyOf(key.array(), key.size() + 1));
  }

  public static Bytes min(Bytes one, Bytes other) {
    return Arrays.compareUnsigned(one.array(), other.array()) <= 0 ? one : other;
  }
}

package io.tern.node.edge;

import io.tern.node.config.WallClock;
import io.tern.state.limits.ConnectionLimits;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Bytes of request bodies that the node holds at once, over all connections of both APIs. Where
 * there is no room, the body that has made no progress for longest gives way; small requests have
 * some room that others do not get. Called from all event loops.
 */
public final class BodyBudget {
  private final WallClock clock;
  private final long mostBytes;

  /** Those that have made no progress for longest come first. */
  private final Set<Upload> uploads = new LinkedHashSet<>();

  private long held;

  /** Nothing is held yet, and at most so much may be. */
  public BodyBudget(WallClock clock, long mostBytes) {
    this.clock = clock;
    this.mostBytes = mostBytes;
  }

  /** Takes room for a body that is whole. False when there is none; then nothing was taken. */
  public synchronized boolean take(int bytes) {
    return hold(bytes, bytes);
  }

  /** Makes room again for what was taken. */
  public synchronized void give(int bytes) {
    held -= bytes;
  }

  /** Bytes held at the moment. */
  public synchronized long held() {
    return held;
  }

  /**
   * A body begins to come in.
   *
   * @param end told, from any thread, that it was too slow; it must return at once
   */
  public synchronized Upload begin(Runnable end) {
    Upload upload = new Upload(end, clock.monotonicNanos());
    uploads.add(upload);
    return upload;
  }

  /** Ends the bodies that come too slowly for anybody to wait for them. */
  public void endStalled() {
    endStalled(ConnectionLimits.UPLOAD_STEP_MILLIS);
  }

  /** Ends those that have made no progress for this long. */
  synchronized void endStalled(long millis) {
    long now = clock.monotonicNanos();
    for (Upload next = stalest(); next != null; next = stalest()) {
      if (!next.isStalled(now, millis)) {
        return;
      }
      next.giveWay();
    }
  }

  /** Ends the body that is slowest, as somebody needs its connection; false if none is slow. */
  synchronized boolean endSlowest() {
    Upload first = stalest();
    if (first == null
        || !first.isStalled(clock.monotonicNanos(), ConnectionLimits.CROWDED_STEP_MILLIS)) {
      return false;
    }
    first.giveWay();
    return true;
  }

  private boolean hold(int bytes, int bodyBytes) {
    long most =
        bodyBytes <= ConnectionLimits.SMALL_REQUEST_BYTES
            ? mostBytes
            : mostBytes - ConnectionLimits.SMALL_REQUEST_BYTES_HELD;
    if (held + bytes > most) {
      makeRoom(most - bytes);
    }
    if (held + bytes > most) {
      return false;
    }
    held += bytes;
    return true;
  }

  private void makeRoom(long most) {
    long now = clock.monotonicNanos();
    for (Upload next : List.copyOf(uploads)) {
      if (held <= most || !next.isStalled(now, ConnectionLimits.CROWDED_STEP_MILLIS)) {
        return;
      }
      if (next.heldBytes > 0) {
        next.giveWay();
      }
    }
  }

  private @Nullable Upload stalest() {
    Iterator<Upload> stalestFirst = uploads.iterator();
    return stalestFirst.hasNext() ? stalestFirst.next() : null;
  }

  /** One body, from its first byte until its request is answered. */
  public final class Upload {
    private final Runnable end;
    private long progressNanos;
    private int bytesSince;
    private int heldBytes;
    private boolean ended;

    private Upload(Runnable end, long nowNanos) {
      this.end = end;
      this.progressNanos = nowNanos;
    }

    /**
     * More has come. False when there is no memory for it, or when it was too slow.
     *
     * @param bodyBytes all that has come
     */
    public boolean comes(int bytes, int memoryBytes, int bodyBytes) {
      synchronized (BodyBudget.this) {
        progress(bytes);
        boolean taken = !ended && hold(memoryBytes, bodyBytes);
        if (taken) {
          heldBytes += memoryBytes;
        }
        if (ended) {
          // To make room for itself it gave way.
          release();
        }
        return taken && !ended;
      }
    }

    /** It is whole, and is held until its request is answered. False when it was too slow. */
    public boolean complete() {
      synchronized (BodyBudget.this) {
        uploads.remove(this);
        return !ended;
      }
    }

    /** Its request is answered, or nobody waits for the answer. */
    public void release() {
      synchronized (BodyBudget.this) {
        uploads.remove(this);
        held -= heldBytes;
        heldBytes = 0;
        ended = true;
      }
    }

    private void progress(int bytes) {
      bytesSince += bytes;
      if (bytesSince >= ConnectionLimits.UPLOAD_STEP_BYTES && uploads.remove(this)) {
        bytesSince = 0;
        progressNanos = clock.monotonicNanos();
        uploads.add(this);
      }
    }

    private boolean isStalled(long nowNanos, long millis) {
      return nowNanos - progressNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private void giveWay() {
      release();
      end.run();
    }
  }
}

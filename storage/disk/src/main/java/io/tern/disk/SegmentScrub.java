package io.tern.disk;

import io.tern.state.limits.SegmentLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Verifies all segments of a store in passes, so that damage is found while another replica still
 * has the bytes. Its position is kept in a file, because a pass may take longer than a node runs.
 * One background thread uses it.
 */
public final class SegmentScrub {
  /** No segment has a dot in its name. */
  private static final String FILE_NAME = "scrub.position";

  private static final Pattern POSITION = Pattern.compile("(\\d{1,18}) (\\S*)");

  /**
   * @param passMillis when the last pass ended
   * @param after the last segment of the running pass; empty between passes
   */
  private record Position(long passMillis, String after) {}

  private final SegmentStore segments;
  private final Path file;

  public SegmentScrub(SegmentStore segments) {
    this.segments = segments;
    this.file = segments.root().resolve(FILE_NAME);
  }

  /**
   * Verifies one more segment; damage shows in {@link SegmentStore#damaged}.
   *
   * @param progress as in {@link SegmentReader#verify}
   * @return false if no pass is due, or one has just ended
   */
  public boolean verifyNext(long nowMillis, LongConsumer progress) {
    try {
      Position position = read(nowMillis);
      // A clock that was set back must not postpone the next pass.
      if (position.after().isEmpty()
          && Math.abs(nowMillis - position.passMillis()) < SegmentLimits.SCRUB_PAUSE_MILLIS) {
        return false;
      }
      List<Segment> next = segments.list(position.after(), 1);
      if (next.isEmpty()) {
        write(new Position(nowMillis, ""));
        return false;
      }
      var _ = segments.verify(next.getFirst().path(), progress);
      write(new Position(position.passMillis(), next.getFirst().path()));
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot keep the scrub's position in " + file + ".", e);
    }
  }

  /** The first pass is due after a pause. A file that a crash has torn makes one due at once. */
  private Position read(long nowMillis) throws IOException {
    if (Files.notExists(file)) {
      write(new Position(nowMillis, ""));
    }
    Matcher text = POSITION.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    return text.matches()
        ? new Position(Long.parseLong(text.group(1)), text.group(2))
        : new Position(0, "");
  }

  private void write(Position position) throws IOException {
    Files.writeString(file, position.passMillis() + " " + position.after());
  }
}

package io.tern.state.service;

import io.tern.state.Bytes;
import java.nio.ByteBuffer;

/**
 * One write to the rows or segments of a service. Keys and names do not include the service's
 * number.
 */
public sealed interface RowEdit {

  /** Adds or replaces a row. */
  record Put(Bytes key, Bytes value) implements RowEdit {}

  /** Deletes a row if it exists. */
  record Delete(Bytes key) implements RowEdit {}

  /** Deletes the rows from one key up to, but excluding, another; an empty one is the end. */
  record DeleteRange(Bytes from, Bytes to) implements RowEdit {}

  /** A write to the service's segment files. */
  sealed interface SegmentEdit extends RowEdit {
    String name();
  }

  /** Adds a frame to a segment of that length; at 0 it creates the segment. */
  record AppendFrame(String name, long offset, Bytes header, ByteBuffer content)
      implements SegmentEdit {}

  /** Ends a segment if it exists. */
  record CloseSegment(String name) implements SegmentEdit {}

  /** Deletes a segment if it exists. */
  record DeleteSegment(String name) implements SegmentEdit {}

  /** Deletes all segments below a folder, whose name ends with a slash. */
  record DeleteSegments(String name) implements SegmentEdit {}
}

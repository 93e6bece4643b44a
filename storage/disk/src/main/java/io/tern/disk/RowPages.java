package io.tern.disk;

import io.tern.state.Listing;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;

/**
 * Elements that are read page by page while somebody goes through them, and counted: as many must
 * come as the image promises.
 */
public final class RowPages<E> implements Iterator<E> {

  /** Reads the next page; an empty one is the end. */
  @FunctionalInterface
  public interface Pages<E> {
    List<E> next();
  }

  private final String what;
  private final long promised;
  private final Pages<E> pages;
  private List<E> page = List.of();
  private int place;
  private long found;
  private boolean ended;

  private RowPages(String what, long promised, Pages<E> pages) {
    this.what = what;
    this.promised = promised;
    this.pages = pages;
  }

  /** A list that begins to read anew each time. */
  public static <E> List<E> list(String what, long promised, Supplier<Pages<E>> pages) {
    return promised == 0
        ? List.of()
        : new Listing<>((int) promised, () -> new RowPages<>(what, promised, pages.get()));
  }

  public static void requireCount(String what, long promised, long found) {
    if (promised != found) {
      throw new UnreadableBytes(
          "The image expects " + promised + " " + what + ", the rows hold " + found + ".");
    }
  }

  @Override
  public boolean hasNext() {
    if (place == page.size() && !ended) {
      found += page.size();
      page = pages.next();
      place = 0;
      if (page.isEmpty()) {
        ended = true;
        requireCount(what, promised, found);
      }
    }
    return !ended;
  }

  @Override
  public E next() {
    if (!hasNext()) {
      throw new NoSuchElementException(what);
    }
    return page.get(place++);
  }
}

package io.tern.state.queue;

import io.tern.state.index.NumberSet;
import java.util.PrimitiveIterator;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Some message numbers, ascending. Those of an image that is plain data never change; those of
 * {@link io.tern.state.ReplicatedMachine#currentImage} are the state's own.
 */
public final class Numbers {
  private final int size;
  private final IntToLongFunction numbers;

  private Numbers(int size, IntToLongFunction numbers) {
    this.size = size;
    this.numbers = numbers;
  }

  /** It copies nothing, and is fast only when it is read in order. */
  static Numbers viewOf(NumberSet set) {
    return new Numbers(
        Math.toIntExact(set.size()),
        new IntToLongFunction() {
          private PrimitiveIterator.@Nullable OfLong rest;
          private int position;
          private long number;

          @Override
          public long applyAsLong(int place) {
            if (rest == null || place < position) {
              rest = set.stream().iterator();
              position = -1;
            }
            for (; position < place; position++) {
              number = rest.nextLong();
            }
            return number;
          }
        });
  }

  void forEach(LongConsumer action) {
    for (int i = 0; i < size; i++) {
      action.accept(get(i));
    }
  }

  public static Numbers of(long... numbers) {
    Growing growing = new Growing();
    for (long number : numbers) {
      growing.add(number);
    }
    return growing.toNumbers();
  }

  /** Numbers while they come in. */
  public static final class Growing {
    private LongRow numbers = new LongRow();

    public void add(long number) {
      numbers.addLast(number);
    }

    public void addAll(Numbers higher) {
      for (int i = 0; i < higher.size(); i++) {
        numbers.addLast(higher.get(i));
      }
    }

    /** What came in since the last call. */
    public Numbers toNumbers() {
      Numbers all = new Numbers(numbers.size(), numbers::get);
      numbers = new LongRow();
      return all;
    }
  }

  public int size() {
    return size;
  }

  public long get(int place) {
    return numbers.applyAsLong(place);
  }

  @Override
  public boolean equals(Object other) {
    if (!(other instanceof Numbers that) || that.size() != size()) {
      return false;
    }
    for (int i = 0; i < size(); i++) {
      if (get(i) != that.get(i)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int hashCode() {
    int hash = 1;
    for (int i = 0; i < size(); i++) {
      hash = 31 * hash + Long.hashCode(get(i));
    }
    return hash;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("[");
    for (int i = 0; i < size(); i++) {
      text.append(i == 0 ? "" : ", ").append(get(i));
    }
    return text.append(']').toString();
  }
}

package io.tern.state.sizes;

import io.tern.state.TopicId;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowSpace;
import java.util.ArrayList;
import java.util.List;

/**
 * How many messages refer to each body of a partition. It counts the bodies that were stored from
 * level 30 on; for older ones a topic has its holders. {@link MessageSizes} alone changes it.
 */
public final class BodyReferences {
  /** Bodies from first to last, both included. */
  public record Range(long first, long last) {}

  private record Count(long references, int bodyBytes) {}

  private static final PageFormat<Count> COUNT =
      new PageFormat<>(
          2,
          null,
          (count, out) -> {
            out.number(count.references());
            out.number(count.bodyBytes());
          },
          (_, in) -> new Count(in.number(), in.count()),
          _ -> 24);

  /** By topic: its first body that is counted. */
  private final PagedMap<Long> countedFrom;

  /** By topic and body; never 0. */
  private final PagedMap<Count> counts;

  /** The bodies without references, as ranges. By topic and last body: the first. */
  private final PagedMap<Long> unreferenced;

  BodyReferences(RowSpace space) {
    this.countedFrom = new PagedMap<>(space, PageFormat.LONGS);
    this.counts = new PagedMap<>(space, COUNT);
    this.unreferenced = new PagedMap<>(space, PageFormat.LONGS_OF_PAIRS);
  }

  List<PagedMap<?>> maps() {
    return List.of(countedFrom, counts, unreferenced);
  }

  public boolean isCounted(TopicId topic, long body) {
    Long from = countedFrom.get(topic.number());
    return from != null && body >= from;
  }

  /** Whether a body that is not below its topic's first one is gone all the same. */
  public boolean isFreed(TopicId topic, long body) {
    PagedMap.Entry<Long> range = unreferenced.firstOf(topic.number(), body);
    return isCounted(topic, body)
        && counts.get(topic.number(), body) == null
        && (range == null || range.value() > body);
  }

  public boolean isReferenced(TopicId topic, long body) {
    return counts.get(topic.number(), body) != null;
  }

  /** The lowest counted body that a message refers to, or the greatest long. */
  public long firstReferenced(TopicId topic) {
    PagedMap.Entry<Count> first = counts.firstOf(topic.number(), 0);
    return first == null ? Long.MAX_VALUE : first.subkey();
  }

  /** The first ranges of bodies below that number to which no message refers. */
  public List<Range> unreferenced(TopicId topic, long end, int most) {
    List<Range> found = new ArrayList<>();
    PagedMap.Entry<Long> range = unreferenced.firstOf(topic.number(), 0);
    while (range != null && range.value() < end && found.size() < most) {
      found.add(new Range(range.value(), Math.min(range.subkey(), end - 1)));
      range = unreferenced.firstOf(topic.number(), range.subkey() + 1);
    }
    return found;
  }

  void stored(TopicId topic, long body) {
    if (countedFrom.get(topic.number()) == null) {
      countedFrom.put(topic.number(), body);
    }
    addUnreferenced(topic.number(), body);
  }

  /** Returns the body's size, which only its first reference has to bring. */
  int addReference(long topic, long body, int bodyBytes) {
    Count before = counts.get(topic, body);
    if (before == null) {
      removeUnreferenced(topic, body, body);
    }
    Count count =
        before == null
            ? new Count(1, bodyBytes)
            : new Count(before.references() + 1, before.bodyBytes());
    counts.put(topic, body, count);
    return count.bodyBytes();
  }

  /** The size of a body to which a message refers. */
  int bytes(long topic, long body) {
    return count(topic, body).bodyBytes();
  }

  private Count count(long topic, long body) {
    Count count = counts.get(topic, body);
    if (count == null) {
      throw new IllegalStateException("body " + body + " of topic " + topic + " has no reference");
    }
    return count;
  }

  /** Returns the body's size. */
  int removeReference(long topic, long body) {
    Count count = count(topic, body);
    if (count.references() > 1) {
      counts.put(topic, body, new Count(count.references() - 1, count.bodyBytes()));
    } else {
      counts.remove(topic, body);
      addUnreferenced(topic, body);
    }
    return count.bodyBytes();
  }

  /** The topic has no bodies any more. */
  void forgetTopic(TopicId topic) {
    countedFrom.remove(topic.number());
  }

  /** Its work grows with the number of ranges between the two bodies, which are included. */
  void removeUnreferenced(long topic, long first, long last) {
    PagedMap.Entry<Long> range = unreferenced.firstOf(topic, first);
    while (range != null && range.value() <= last) {
      if (range.value() < first) {
        unreferenced.put(topic, first - 1, range.value());
      }
      if (range.subkey() > last) {
        unreferenced.put(topic, range.subkey(), last + 1);
        return;
      }
      unreferenced.remove(topic, range.subkey());
      range = unreferenced.firstOf(topic, first);
    }
  }

  private void addUnreferenced(long topic, long body) {
    Long before = unreferenced.get(topic, body - 1);
    PagedMap.Entry<Long> after = unreferenced.firstOf(topic, body + 1);
    long last = after != null && after.value() == body + 1 ? after.subkey() : body;
    unreferenced.put(topic, last, before == null ? body : before);
    if (before != null) {
      unreferenced.remove(topic, body - 1);
    }
  }
}

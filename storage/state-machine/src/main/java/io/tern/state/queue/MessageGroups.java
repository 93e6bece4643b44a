package io.tern.state.queue;

import io.tern.state.index.IndexFailure;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The groups of one queue, by name and by their oldest message. */
final class MessageGroups<G extends MessageGroup> {
  private final RowSpace space;
  private final BiFunction<RowSpace, String, G> factory;
  private final PagedMap<String> byFirst;
  private long messages;

  MessageGroups(RowSpace space, BiFunction<RowSpace, String, G> factory) {
    this.space = space;
    this.factory = factory;
    this.byFirst = new PagedMap<>(space, PageFormat.NAMES);
  }

  /** Of all groups together. */
  long messages() {
    return messages;
  }

  /** The names of those that have messages, for reading. */
  PagedMap<String> byFirst() {
    return byFirst;
  }

  @Nullable G find(String name) {
    return space.named(name, this::decode);
  }

  /** A group that another row refers to. */
  G require(String name) {
    G group = find(name);
    if (group == null) {
      throw new IndexFailure("a group of queue " + space.owner() + " is missing");
    }
    return group;
  }

  G findOrAdd(String name) {
    G group = find(name);
    if (group == null) {
      group = factory.apply(space, name);
      space.add(group);
    }
    return group;
  }

  /**
   * The group of a message that a move task takes, which only expired ones precede in its group.
   */
  Optional<G> holding(long number) {
    String name = byFirst.get(number);
    return name != null
        ? Optional.of(require(name))
        : beginningUpTo(number).filter(group -> group.messages().contains(number)).findFirst();
  }

  /** The groups with a message up to that number, the oldest first. */
  Stream<G> beginningUpTo(long number) {
    return byFirst.upTo(number).map(entry -> require(entry.value()));
  }

  /** Counts and stores the group as it is now, or deletes it. */
  void changed(G group) {
    long first = group.messages().first();
    if (first != group.listedFirst) {
      if (first != Long.MAX_VALUE) {
        byFirst.put(first, group.name());
      }
      if (group.listedMessages > 0) {
        byFirst.remove(group.listedFirst);
      }
    }
    messages += group.messages().size() - group.listedMessages;
    group.listedFirst = first;
    group.listedMessages = group.messages().size();
    if (group.isUnused()) {
      space.remove(group);
    } else {
      space.changed(group);
    }
  }

  /** See {@link io.tern.state.index.IndexCache#trim}. */
  void trim() {
    space.cache().trim();
  }

  void clear() {
    byFirst.clear();
    messages = 0;
  }

  void write(RowWriter out) {
    byFirst.write(out);
    out.number(messages);
  }

  void read(RowReader in) {
    byFirst.read(in);
    messages = in.number();
  }

  private G decode(String name, RowReader in) {
    G group = factory.apply(space, name);
    group.read(in);
    return group;
  }
}

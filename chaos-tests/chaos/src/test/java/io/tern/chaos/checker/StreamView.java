package io.tern.chaos.checker;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.ListedShard;
import io.tern.chaos.history.Operation;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What a history says about one stream, arranged for the checkers of streams. */
final class StreamView {
  /** Where a record stands. */
  record Place(String shard, BigInteger number) {
    Place(String shard, String number) {
      this(shard, new BigInteger(number));
    }

    @Override
    public String toString() {
      return number + " of " + shard;
    }
  }

  /** A record that this operation has written or read. */
  record Sighting(Operation by, Place place, String key, String data) {
    @Override
    public String toString() {
      return "record %s at %s (operation %d)".formatted(data, place, by.id());
    }
  }

  /** A successful read. */
  record Page(Operation by, Call.GetRecords call, Answer.Records answer) {
    /** The page holds only higher numbers. */
    BigInteger after() {
      return call.after() == null ? BigInteger.ZERO : new BigInteger(call.after());
    }

    /** The reader has all records up to this number afterwards. */
    BigInteger reached() {
      return sightings().stream()
          .map(each -> each.place().number())
          .reduce(after(), BigInteger::max);
    }

    List<Sighting> sightings() {
      return answer.records().stream()
          .map(each ->
              new Sighting(
                  by, new Place(call.shard(), each.sequenceNumber()), each.key(), each.data()))
          .toList();
    }

    @Override
    public String toString() {
      return "read %d of %s at %s".formatted(by.id(), call.shard(), by.node());
    }
  }

  /** A successful ListShards. */
  record Listing(Operation by, List<ListedShard> shards) {}

  private final List<Operation> puts = new ArrayList<>();
  private final List<Sighting> acknowledged = new ArrayList<>();
  private final List<Sighting> sightings = new ArrayList<>();
  private final List<Page> pages = new ArrayList<>();
  private final List<Listing> listings = new ArrayList<>();
  private final Map<String, ListedShard> shards = new TreeMap<>();

  /** One view for each stream of the history. */
  static Collection<StreamView> of(History history) {
    Map<String, StreamView> views = new TreeMap<>();
    for (Operation operation : history.operations()) {
      if (isAboutStream(operation)) {
        views.computeIfAbsent(operation.call().target(), _ -> new StreamView()).add(operation);
      }
    }
    return views.values();
  }

  static boolean isAboutStream(Operation operation) {
    Call call = operation.call();
    return call instanceof Call.PutRecord
        || call instanceof Call.GetRecords
        || call instanceof Call.ListShards
        || call instanceof Call.Reshard;
  }

  private void add(Operation operation) {
    if (operation.call() instanceof Call.PutRecord put) {
      puts.add(operation);
      if (operation.answer() instanceof Answer.Written(String shard, String number)) {
        acknowledged.add(new Sighting(operation, new Place(shard, number), put.key(), put.data()));
        sightings.add(acknowledged.getLast());
      }
    } else if (operation.call() instanceof Call.GetRecords get
        && operation.answer() instanceof Answer.Records records) {
      pages.add(new Page(operation, get, records));
      sightings.addAll(pages.getLast().sightings());
    } else if (operation.answer() instanceof Answer.Shards(List<ListedShard> listed)) {
      listings.add(new Listing(operation, listed));
      listed.forEach(shard ->
          shards.merge(shard.id(), shard, (known, later) -> known.isOpen() ? later : known));
    }
  }

  /** With every outcome. Like the other lists, in the order in which the calls began. */
  List<Operation> puts() {
    return puts;
  }

  List<Sighting> acknowledged() {
    return acknowledged;
  }

  /** Every acknowledgement, and every record of every page. */
  List<Sighting> sightings() {
    return sightings;
  }

  List<Page> pages() {
    return pages;
  }

  List<Listing> listings() {
    return listings;
  }

  /** Every shard that was ever listed, by id; as closed if any listing said so. */
  Map<String, ListedShard> shards() {
    return shards;
  }

  /** The first sighting of each number, by shard. */
  Map<String, NavigableMap<BigInteger, Sighting>> contents() {
    Map<String, NavigableMap<BigInteger, Sighting>> contents = new TreeMap<>();
    for (Sighting each : sightings) {
      contents
          .computeIfAbsent(each.place().shard(), _ -> new TreeMap<>())
          .putIfAbsent(each.place().number(), each);
    }
    return contents;
  }
}

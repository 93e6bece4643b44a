package io.tern.chaos.checker;

import io.tern.chaos.checker.StreamView.Listing;
import io.tern.chaos.checker.StreamView.Page;
import io.tern.chaos.checker.StreamView.Sighting;
import io.tern.chaos.history.History;
import io.tern.chaos.history.ListedShard;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * In every listing the ids have no gap, the open shards cover each hash key once, and children
 * cover exactly their parents, which are closed. Shards do not change, and one that has ended gets
 * no more records. No shard may expire during the history.
 */
public final class StreamLineageChecker implements Checker {
  @Override
  public String name() {
    return "stream-lineage";
  }

  private static final BigInteger HASH_KEYS = BigInteger.ONE.shiftLeft(128);

  @Override
  public Verdict check(History history) {
    Findings findings = new Findings();
    for (StreamView stream : StreamView.of(history)) {
      for (Listing listing : stream.listings()) {
        findings.checked();
        Stream.of(
                checkIds(listing),
                checkCover(listing),
                checkFamilies(listing),
                checkUnchanged(listing, stream))
            .flatMap(List::stream)
            .forEach(fault -> findings.violation("listing " + listing.by().id() + ": " + fault));
      }
      checkEnds(stream, findings);
    }
    return findings.verdict(this);
  }

  /** Flink never reads a shard that appears after one with a higher id. */
  private static List<String> checkIds(Listing listing) {
    List<String> ids = listing.shards().stream().map(ListedShard::id).toList();
    return ids.equals(IntStream.range(0, ids.size()).mapToObj(ListedShard::idOf).toList())
        ? List.of()
        : List.of("the ids are not consecutive: " + ids);
  }

  private static List<String> checkCover(Listing listing) {
    List<ListedShard> open = listing.shards().stream().filter(ListedShard::isOpen).toList();
    return covers(open, BigInteger.ZERO, HASH_KEYS.subtract(BigInteger.ONE))
        ? List.of()
        : List.of("the open shards have a gap or an overlap: " + open);
  }

  private static List<String> checkFamilies(Listing listing) {
    List<String> faults = new ArrayList<>();
    for (ListedShard shard : listing.shards()) {
      List<ListedShard> children =
          listing.shards().stream().filter(each -> each.parents().contains(shard.id())).toList();
      List<ListedShard> parents =
          listing.shards().stream().filter(each -> shard.parents().contains(each.id())).toList();
      if (shard.isOpen() != children.isEmpty()) {
        faults.add(
            shard.id()
                + (shard.isOpen()
                    ? " is open and has children"
                    : " is closed and has no children"));
      }
      if (parents.size() != shard.parents().size()
          || parents.stream().anyMatch(parent -> parent.id().compareTo(shard.id()) >= 0)) {
        faults.add(shard.id() + " is not listed after its parents");
      }
      boolean isSplit = children.stream().anyMatch(child -> child.parents().size() == 1);
      if ((isSplit && !covers(children, shard.firstHash(), shard.lastHash()))
          || (parents.size() > 1 && !covers(parents, shard.firstHash(), shard.lastHash()))) {
        faults.add("the split or merge of " + shard.id() + " does not cover its hash keys");
      }
    }
    return faults;
  }

  private static List<String> checkUnchanged(Listing listing, StreamView stream) {
    List<String> faults = new ArrayList<>();
    for (ListedShard shard : listing.shards()) {
      ListedShard known = stream.shards().getOrDefault(shard.id(), shard);
      String ending = shard.isOpen() ? known.endingSequenceNumber() : shard.endingSequenceNumber();
      if (!known.equals(
          new ListedShard(
              shard.id(), shard.firstHash(), shard.lastHash(), shard.parents(), ending))) {
        faults.add("%s differs from %s in another listing".formatted(shard, known));
      }
    }
    return faults;
  }

  private static boolean covers(List<ListedShard> shards, BigInteger first, BigInteger last) {
    BigInteger next = first;
    for (ListedShard shard :
        shards.stream().sorted(Comparator.comparing(ListedShard::firstHash)).toList()) {
      if (!shard.firstHash().equals(next) || shard.lastHash().compareTo(next) < 0) {
        return false;
      }
      next = shard.lastHash().add(BigInteger.ONE);
    }
    return next.equals(last.add(BigInteger.ONE));
  }

  private static void checkEnds(StreamView stream, Findings findings) {
    Map<String, NavigableMap<BigInteger, Sighting>> contents = stream.contents();
    contents.forEach((id, records) -> {
      ListedShard shard = stream.shards().get(id);
      String ending = shard == null ? null : shard.endingSequenceNumber();
      if (ending != null && records.lastKey().compareTo(new BigInteger(ending)) > 0) {
        findings.violation(records.lastEntry().getValue() + " is past the shard's ending number");
      }
    });
    for (Page page : stream.pages()) {
      if (page.answer().endsShard()) {
        findings.checked();
        contents
            .getOrDefault(page.call().shard(), new TreeMap<>())
            .tailMap(page.reached(), false)
            .values()
            .forEach(late ->
                findings.violation("%s is after the end that %s reported".formatted(late, page)));
        checkChildren(page, stream, findings);
      }
    }
  }

  private static void checkChildren(Page page, StreamView stream, Findings findings) {
    Map<String, List<String>> listed = new TreeMap<>();
    stream.shards().values().stream()
        .filter(shard -> shard.parents().contains(page.call().shard()))
        .forEach(child -> listed.put(child.id(), child.parents()));
    if (listed.isEmpty()) {
      findings.undecided(1);
    } else if (!listed.equals(page.answer().children())) {
      findings.violation(
          "%s names the children %s, not %s".formatted(page, page.answer().children(), listed));
    }
  }
}

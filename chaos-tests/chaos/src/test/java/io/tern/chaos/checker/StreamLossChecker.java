package io.tern.chaos.checker;

import io.tern.chaos.checker.StreamView.Page;
import io.tern.chaos.checker.StreamView.Place;
import io.tern.chaos.checker.StreamView.Sighting;
import io.tern.chaos.history.History;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A record that was acknowledged or read stays in its place: no page skips it, and the last read of
 * its shard does not end before it. An earlier read may end too soon, because a leader that was
 * replaced can still answer.
 */
public final class StreamLossChecker implements Checker {
  @Override
  public String name() {
    return "stream-loss";
  }

  @Override
  public Verdict check(History history) {
    Findings findings = new Findings();
    StreamView.of(history).forEach(stream -> check(stream, findings));
    return findings.verdict(this);
  }

  private static void check(StreamView stream, Findings findings) {
    Map<String, NavigableMap<BigInteger, Sighting>> contents = stream.contents();
    Map<String, Page> lastPages = new TreeMap<>();
    Map<Place, String> read = new HashMap<>();
    for (Page page : stream.pages()) {
      lastPages.put(page.call().shard(), page);
      page.sightings().forEach(each -> read.put(each.place(), each.data()));
      checkNothingSkipped(
          page, contents.getOrDefault(page.call().shard(), new TreeMap<>()), findings);
    }
    Set<Place> lost = new HashSet<>();
    for (Sighting known : stream.sightings()) {
      Page last = lastPages.get(known.place().shard());
      if (last != null && endsBefore(last, known) && lost.add(known.place())) {
        findings.violation("%s is lost: %s, the last one, ends before it".formatted(known, last));
      }
    }
    for (Sighting put : stream.acknowledged()) {
      findings.checked();
      String found = read.get(put.place());
      if (found == null) {
        findings.undecided(lost.contains(put.place()) ? 0 : 1);
      } else if (!found.equals(put.data())) {
        findings.violation("%s is lost: %s has its place".formatted(put, found));
      }
    }
  }

  private static void checkNothingSkipped(
      Page page, NavigableMap<BigInteger, Sighting> shard, Findings findings) {
    Set<Place> returned =
        page.sightings().stream().map(Sighting::place).collect(Collectors.toSet());
    for (Sighting known : shard.subMap(page.after(), false, page.reached(), true).values()) {
      if (!returned.contains(known.place())) {
        findings.violation("%s skips %s".formatted(page, known));
      }
    }
  }

  private static boolean endsBefore(Page page, Sighting known) {
    return page.answer().caughtUp()
        && known.by().endedNanos() < page.by().invokedNanos()
        && known.place().number().compareTo(page.reached()) > 0;
  }
}

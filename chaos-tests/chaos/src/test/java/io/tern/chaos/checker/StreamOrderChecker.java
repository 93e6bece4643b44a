package io.tern.chaos.checker;

import io.tern.chaos.checker.StreamView.Page;
import io.tern.chaos.checker.StreamView.Place;
import io.tern.chaos.checker.StreamView.Sighting;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.ListedShard;
import io.tern.chaos.history.Operation;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Each shard returns its records in the order of their acknowledgements. A key's records keep their
 * order through splits and merges: a later one has a higher number, in the same shard or in a
 * descendant. A put with an unknown outcome may appear late, but never early.
 */
public final class StreamOrderChecker implements Checker {
  @Override
  public String name() {
    return "stream-order";
  }

  @Override
  public Verdict check(History history) {
    Findings findings = new Findings();
    for (StreamView stream : StreamView.of(history)) {
      stream.pages().forEach(page -> checkPage(page, findings));
      checkShards(stream, findings);
      checkKeys(stream, findings);
    }
    return findings.verdict(this);
  }

  private static void checkPage(Page page, Findings findings) {
    BigInteger previous = page.after();
    for (Sighting record : page.sightings()) {
      findings.checked();
      if (record.place().number().compareTo(previous) <= 0) {
        findings.violation("%s returns %s after number %s".formatted(page, record, previous));
      }
      previous = record.place().number();
    }
  }

  private static void checkShards(StreamView stream, Findings findings) {
    Map<String, Sighting> begunLast = new HashMap<>();
    for (Sighting put :
        stream.acknowledged().stream()
            .sorted(Comparator.comparing(each -> each.place().number()))
            .toList()) {
      Sighting lower = begunLast.getOrDefault(put.place().shard(), put);
      if (put.by().endedNanos() < lower.by().invokedNanos()) {
        findings.violation("%s was acknowledged before %s was sent".formatted(put, lower));
      }
      begunLast.put(
          put.place().shard(), put.by().invokedNanos() > lower.by().invokedNanos() ? put : lower);
    }
  }

  private static void checkKeys(StreamView stream, Findings findings) {
    Map<String, List<Sighting>> byData =
        stream.contents().values().stream()
            .flatMap(shard -> shard.values().stream())
            .collect(Collectors.groupingBy(Sighting::data));
    Map<String, Place> lastAcknowledged = new HashMap<>();
    for (Operation operation : stream.puts()) {
      Call.PutRecord put = (Call.PutRecord) operation.call();
      Place earlier = lastAcknowledged.get(put.key());
      for (Sighting stored : byData.getOrDefault(put.data(), List.of())) {
        findings.checked();
        if (earlier != null && !follows(stream, stored.place(), earlier)) {
          findings.violation(
              "%s does not follow %s, an earlier record of key %s"
                  .formatted(stored, earlier, put.key()));
        }
      }
      if (operation.answer() instanceof Answer.Written(String shard, String number)) {
        lastAcknowledged.put(put.key(), new Place(shard, number));
      }
    }
  }

  private static boolean follows(StreamView stream, Place later, Place earlier) {
    if (later.number().compareTo(earlier.number()) <= 0) {
      return false;
    }
    Set<String> seen = new HashSet<>();
    Deque<String> ancestors = new ArrayDeque<>(List.of(later.shard()));
    for (String id = ancestors.poll(); id != null; id = ancestors.poll()) {
      ListedShard shard = stream.shards().get(id);
      // Of a shard that nobody listed, only the numbers are known.
      if (id.equals(earlier.shard()) || shard == null) {
        return true;
      }
      shard.parents().stream().filter(seen::add).forEach(ancestors::add);
    }
    return false;
  }
}

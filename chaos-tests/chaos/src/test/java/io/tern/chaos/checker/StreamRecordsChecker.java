package io.tern.chaos.checker;

import io.tern.chaos.checker.StreamView.Place;
import io.tern.chaos.checker.StreamView.Sighting;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.ListedShard;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.StreamRecord;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;

/**
 * Every record in a stream was sent with that key and data, was not refused, is stored once, and is
 * in the shard that its key's hash belongs to. All readers see the same record at a place.
 */
public final class StreamRecordsChecker implements Checker {
  @Override
  public String name() {
    return "stream-records";
  }

  @Override
  public Verdict check(History history) {
    Findings findings = new Findings();
    StreamView.of(history).forEach(stream -> check(stream, findings));
    return findings.verdict(this);
  }

  private static void check(StreamView stream, Findings findings) {
    Map<Call, Operation> sent = new HashMap<>();
    stream.puts().forEach(put -> sent.put(put.call(), put));
    Map<Place, Sighting> byPlace = new HashMap<>();
    Map<String, Sighting> byData = new HashMap<>();
    for (Sighting record : stream.sightings()) {
      findings.checked();
      Sighting known = byPlace.putIfAbsent(record.place(), record);
      if (known != null) {
        if (!known.key().equals(record.key()) || !known.data().equals(record.data())) {
          findings.violation("%s was changed to %s".formatted(known, record));
        }
        continue;
      }
      Operation put =
          sent.get(new Call.PutRecord(record.by().call().target(), record.key(), record.data()));
      if (put == null) {
        findings.violation("nobody sent " + record);
      } else if (!put.mayHaveHappened()) {
        findings.violation("%s was refused: %s".formatted(record, put.error()));
      }
      Sighting copy = byData.putIfAbsent(record.data(), record);
      if (copy != null) {
        findings.violation("%s is stored again at %s".formatted(copy, record.place()));
      }
      ListedShard shard = stream.shards().get(record.place().shard());
      if (shard != null && !holds(shard, StreamRecord.hashOf(record.key()))) {
        findings.violation(
            "%s is in a shard that does not have key %s".formatted(record, record.key()));
      }
    }
  }

  private static boolean holds(ListedShard shard, BigInteger hash) {
    return shard.firstHash().compareTo(hash) <= 0 && hash.compareTo(shard.lastHash()) <= 0;
  }
}

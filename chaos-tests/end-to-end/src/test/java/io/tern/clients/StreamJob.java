package io.tern.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.checker.Judgement;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.ListedShard;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import io.tern.chaos.workload.KinesisAnswers;
import io.tern.chaos.workload.ShardCursors;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.ScalingType;

/**
 * A Kinesis client writes and reads a stream without a break, also while the leader is killed. At
 * the end it reads everything again, and the checkers of the chaos runs judge its history.
 */
final class StreamJob implements ClientJob {
  /** All clients, by name. */
  static final Map<String, Function<URI, ClientJob>> ALL =
      Map.of(
          "Kinesis with the Java SDK", at -> steady("java", at, JavaStreamClient.sync(at)),
          "Kinesis with the asynchronous Java SDK",
              at -> steady("async", at, JavaStreamClient.async(at)),
          "Kinesis with boto3", at -> steady("boto3", at, ScriptStreamClient.boto3(at)),
          "Kinesis with the JavaScript SDK",
              at -> steady("js", at, ScriptStreamClient.javaScript(at)),
          "Kinesis with the AWS CLI", at -> steady("cli", at, ScriptStreamClient.commandLine(at)),
          // One UpdateShardCount may at most double or halve the count.
          "Kinesis from 1 to 8 to 3 shards",
              at ->
                  new StreamJob(
                      "resharded",
                      at,
                      JavaStreamClient.sync(at),
                      List.of(1, 2, 4, 8),
                      List.of(4, 3)));

  private static final int KEYS = 16;
  private static final int BATCH = 24;
  private static final long LEAST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Each call of the CLI starts a Python interpreter. */
  private static final Duration WITHIN = JobQueue.WITHIN.multipliedBy(2);

  private final String stream;
  private final StreamClient client;
  private final KinesisClient operator;
  private final List<Integer> firstCounts;
  private final List<Integer> laterCounts;
  private final Recorder recorder = new Recorder();
  private final AtomicInteger goodRounds = new AtomicInteger();
  private final FutureTask<Void> load = new FutureTask<>(this::runRounds, null);
  private volatile boolean stopped;
  private int records;

  /**
   * @param firstCounts the shard counts before the kill, beginning with that of the new stream
   * @param laterCounts those after it
   */
  private StreamJob(
      String stream,
      URI endpoint,
      StreamClient client,
      List<Integer> firstCounts,
      List<Integer> laterCounts) {
    this.stream = stream;
    this.client = client;
    this.operator = SdkSettings.kinesis(endpoint);
    this.firstCounts = firstCounts;
    this.laterCounts = laterCounts;
  }

  private static StreamJob steady(String stream, URI endpoint, StreamClient client) {
    return new StreamJob(stream, endpoint, client, List.of(2), List.of(2));
  }

  @Override
  public void firstHalf() {
    await("the creation of " + stream).atMost(WITHIN).ignoreExceptions().until(this::create);
    Thread.ofPlatform().daemon().name("load-of-" + stream).start(load);
    firstCounts.forEach(this::workWith);
  }

  @Override
  public void secondHalf() throws InterruptedException, ExecutionException {
    laterCounts.forEach(this::workWith);
    // The round that was counted last may have begun before the kill.
    awaitRound();
    stopped = true;
    load.get();
    Reader everything = new Reader();
    await("the end of " + stream)
        .atMost(WITHIN)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> everything.read() && everything.cursors.isCaughtUp());

    assertThat(Judgement.complaints(recorder.history())).isEmpty();
  }

  /** An attempt whose answer was lost may have created it. */
  private boolean create() {
    try {
      client.create(stream, firstCounts.getFirst());
    } catch (RuntimeException failure) {
      if (!String.valueOf(failure.getMessage()).contains("already exists")) {
        throw failure;
      }
    }
    return true;
  }

  private void workWith(int shards) {
    await(stream + " with " + shards + " shards")
        .atMost(WITHIN)
        .ignoreExceptionsInstanceOf(SdkException.class)
        .until(() -> {
          if (openShards() == shards) {
            return true;
          }
          operator.updateShardCount(r ->
              r.streamName(stream)
                  .targetShardCount(shards)
                  .scalingType(ScalingType.UNIFORM_SCALING));
          return false;
        });
    awaitRound();
  }

  private long openShards() {
    Recorder.Begun begun = begin();
    Answer.Shards listing = KinesisAnswers.of(operator.listShards(r -> r.streamName(stream)));
    begun.ok(new Call.ListShards(stream), listing);
    return listing.shards().stream().filter(ListedShard::isOpen).count();
  }

  private void awaitRound() {
    int before = goodRounds.get();
    await()
        .atMost(WITHIN)
        .untilAsserted(() ->
            assertThat(goodRounds.get())
                .as(() ->
                    "rounds without a failed call; failed: "
                        + recorder.history().operations().stream()
                            .map(Operation::error)
                            .filter(Objects::nonNull)
                            .distinct()
                            .limit(5)
                            .toList())
                .isGreaterThan(before));
  }

  /** A client that is slow pauses longer, which leaves the processors to the other jobs. */
  private void runRounds() {
    Reader reader = new Reader();
    while (!stopped) {
      long begunNanos = System.nanoTime();
      reader.cursors.recheck();
      if (put(1) && put(BATCH) && reader.read()) {
        goodRounds.incrementAndGet();
      }
      LockSupport.parkNanos(
          Math.clamp(System.nanoTime() - begunNanos, LEAST_PAUSE_NANOS, LONGEST_PAUSE_NANOS));
    }
  }

  private boolean put(int count) {
    List<Call.PutRecord> puts = new ArrayList<>();
    for (int i = 0; i < count; i++, records++) {
      puts.add(new Call.PutRecord(stream, "key" + (records % KEYS), "record" + records));
    }
    List<Recorder.Begun> begun = puts.stream().map(_ -> begin()).toList();
    List<Optional<Answer.Written>> answers = Collections.nCopies(count, Optional.empty());
    String error = "the entry failed";
    try {
      answers = client.put(puts);
    } catch (RuntimeException failure) {
      error = failure.toString();
    }
    for (int i = 0; i < count; i++) {
      Optional<Answer.Written> answer = answers.get(i);
      if (answer.isPresent()) {
        begun.get(i).ok(puts.get(i), answer.get());
      } else {
        begun.get(i).notOk(Outcome.UNKNOWN, error, puts.get(i));
      }
    }
    return answers.stream().allMatch(Optional::isPresent);
  }

  private final class Reader {
    private final ShardCursors cursors = new ShardCursors(stream, firstCounts.getFirst());
    private final Map<String, String> iterators = new HashMap<>();

    boolean read() {
      Call.GetRecords call = cursors.next();
      Recorder.Begun begun = begin();
      try {
        String kept = iterators.remove(call.shard());
        StreamClient.Page page = client.records(kept != null ? kept : client.iterator(call));
        Optional.ofNullable(page.nextIterator())
            .ifPresent(next -> iterators.put(call.shard(), next));
        cursors.note(begun.ok(call, page.records()));
        return true;
      } catch (RuntimeException failure) {
        begun.notOk(Outcome.UNKNOWN, failure.toString(), call);
        return false;
      }
    }
  }

  private Recorder.Begun begin() {
    return recorder.begin("clients", stream, "front");
  }

  @Override
  public void close() throws IOException {
    stopped = true;
    operator.close();
    client.close();
  }
}

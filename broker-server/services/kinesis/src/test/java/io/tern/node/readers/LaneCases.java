package io.tern.node.readers;

import com.google.protobuf.ByteString;
import io.tern.node.config.WallClock;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.Connector;
import io.tern.node.positions.PositionMachine;
import io.tern.node.streams.RecordPage;
import io.tern.node.streams.RecordReader;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.TestPartition;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.PositionCommand;
import io.tern.proto.readers.ReaderPosition;
import io.tern.proto.readers.ReaderStart;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.ShardState;
import io.tern.protocols.TernException;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.limits.ErrorCode;
import io.tern.state.service.ServiceContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** Lanes on a real shard and the real rules of positions. The test plays the destination. */
abstract class LaneCases {
  static final ServiceContext NOW = new ServiceContext(new EntryTime(0, 0), 0, 13, 0, _ -> true);
  static final ReaderPosition INITIAL = ReaderPosition.getDefaultInstance();

  final TestPartition partition;
  final PositionMachine machine = new PositionMachine();
  final MemoryShare memory = new MemoryShare(400);
  final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
  final AtomicReference<@Nullable String> denial = new AtomicReference<>();
  final List<Lane> lanes = new ArrayList<>();
  final AtomicInteger repliesToLose = new AtomicInteger();
  final AtomicInteger parentQuestions = new AtomicInteger();
  volatile boolean areParentsFinished = true;

  LaneCases(Path folder) {
    partition = new TestPartition(folder, FeatureLevel.STREAM_CLOCK);
    var _ = partition.sync(1, 0);
  }

  @AfterEach
  void stop() {
    lanes.forEach(Lane::stop);
    synchronized (partition) {
      partition.close();
    }
  }

  /** One attempt, which waits for its result: an empty text, or the problem. */
  record Call(Batch batch, List<String> texts, CompletableFuture<String> result) {}

  record TestReader(
      Buffering buffering,
      long retryMillis,
      BlockingQueue<Call> calls,
      AtomicReference<@Nullable String> denial)
      implements Reader {
    @Override
    public long id() {
      return 1;
    }

    @Override
    public Connector connector() {
      return new Connector("test", "r", "1", "c");
    }

    @Override
    public Optional<String> refusal() {
      return Optional.ofNullable(denial.get());
    }

    @Override
    public StreamName stream() {
      return new StreamName("r", "1", "s");
    }

    @Override
    public ReaderStart start() {
      return ReaderStart.getDefaultInstance();
    }

    @Override
    public long retryMillis(int failures) {
      return retryMillis;
    }

    @Override
    public void deliver(Batch batch) throws DeliveryFailure, InterruptedException {
      Call call = new Call(batch, new ArrayList<>(), new CompletableFuture<>());
      batch.records().forEach(record -> call.texts().add(record.data().toStringUtf8()));
      calls.add(call);
      try {
        String problem = call.result().get();
        if (!problem.isEmpty()) {
          throw new DeliveryFailure(problem);
        }
      } catch (ExecutionException impossible) {
        throw new AssertionError(impossible);
      }
    }
  }

  static ReaderStats stats(Lane lane) {
    return lane.stats(ShardState.getDefaultInstance());
  }

  void append(String... texts) {
    synchronized (partition) {
      var _ =
          partition.append(
              partition.chunk(Stream.of(texts).map(ByteString::copyFromUtf8).toList()));
    }
  }

  Reader reader(Buffering buffering, long retryMillis) {
    return new TestReader(buffering, retryMillis, calls, denial);
  }

  Lane start(Buffering buffering) {
    synchronized (machine) {
      ReaderPosition stored = machine.image().stream().findFirst().orElse(null);
      lanes.add(
          new Lane(
              new Ports(),
              reader(buffering, 0),
              ShardDefinition.getDefaultInstance(),
              INITIAL,
              stored));
    }
    lanes.getLast().start();
    return lanes.getLast();
  }

  Call next() throws InterruptedException {
    return Objects.requireNonNull(calls.poll(1, TimeUnit.MINUTES), "no batch came");
  }

  List<String> deliver() throws InterruptedException {
    Call call = next();
    call.result().complete("");
    return call.texts();
  }

  final class Ports implements LanePorts, WallClock {
    @Override
    public RecordPage read(Position from, RecordReader.Amount amount) {
      synchronized (partition) {
        return partition.read(from, amount.records(), amount.bytes());
      }
    }

    @Override
    public ReaderPosition save(ReaderPosition position) {
      synchronized (machine) {
        var decision = machine.decide(PositionCommand.newBuilder().setSave(position).build(), NOW);
        decision.update().changes().forEach(machine::evolve);
        if (repliesToLose.getAndSet(0) > 0) {
          throw new TernException(ErrorCode.SERVICE_UNAVAILABLE);
        }
        return decision.reply();
      }
    }

    @Override
    public boolean areParentsFinished() {
      parentQuestions.incrementAndGet();
      return areParentsFinished;
    }

    @Override
    public long horizonMillis() {
      synchronized (partition) {
        return partition.horizonMillis();
      }
    }

    @Override
    public long clockMillis() {
      synchronized (partition) {
        return partition.clockMillis();
      }
    }

    @Override
    public long retentionMillis() {
      return Duration.ofDays(1).toMillis();
    }

    @Override
    public long recordsBetween(long from, long to) {
      synchronized (partition) {
        return partition.reader().recordsBetween(from, to);
      }
    }

    @Override
    public long wallMillis() {
      synchronized (partition) {
        return partition.wallMillis;
      }
    }

    @Override
    public long monotonicNanos() {
      return 0;
    }

    @Override
    public WallClock clock() {
      return this;
    }

    @Override
    public MemoryShare memory() {
      return memory;
    }

    @Override
    public void count(ReaderStats counts) {}
  }
}

package io.tern.node.firehose;

import com.google.protobuf.ByteString;
import io.tern.node.api.Failures;
import io.tern.node.deliverystreams.DeliveryStream;
import io.tern.node.deliverystreams.DeliveryStreamDirectory;
import io.tern.node.deliverystreams.DeliveryStreamName;
import io.tern.node.deliverystreams.FirehoseError;
import io.tern.node.deliverystreams.FirehoseLimits;
import io.tern.node.destinations.Destinations;
import io.tern.node.outbound.Outcome;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.readers.StreamReaders;
import io.tern.node.service.RepeatedTask;
import io.tern.node.streams.Streams;
import io.tern.proto.console.ReaderStats;
import io.tern.protocols.TernException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The parts of a node that serve delivery streams, wired together. */
public final class DeliveryStreams implements LeaderComponent {
  private static final Executor HOME = Thread::startVirtualThread;

  private final Streams streams;
  private final Destinations destinations;
  private final DeliveryStreamDirectory directory;
  private final StreamReaders readers;
  private final FirehoseMeters meters;
  private final Buffers buffers;

  DeliveryStreams(Streams streams, Destinations destinations) {
    this.streams = streams;
    this.destinations = destinations;
    this.directory = new DeliveryStreamDirectory(streams.node());
    this.meters = new FirehoseMeters(streams.node().metrics());
    this.readers =
        new StreamReaders(
            streams, "firehose", DeliveryStreamDirectory.STORAGE, () -> readers(directory.all()));
    streams
        .node()
        .metrics()
        .resourceSamples()
        .sampleReadersWith(
            "firehose",
            (reader, stats) ->
                directory
                    .known(new DeliveryStreamName(reader.region(), reader.account(), reader.name()))
                    .ifPresent(known -> meters.sample(known, stats)));
    this.buffers = new Buffers(streams, directory, meters);
  }

  public DeliveryStreamDirectory directory() {
    return directory;
  }

  /** How far these delivery streams are, by id. It asks the leaders, and never fails. */
  CompletableFuture<Map<Long, ReaderStats>> stats(List<DeliveryStream> wanted, Executor home) {
    return readers.stats(readers(wanted), home);
  }

  /**
   * Writes a notification of a topic. Empty if there is no delivery stream with that ARN.
   *
   * @param account that of the subscription
   */
  public CompletableFuture<Optional<Outcome>> write(String arn, String account, String record) {
    DeliveryStreamName name = DeliveryStreamName.ofArn(arn).orElse(null);
    if (name == null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    // The mirror may be behind.
    CompletableFuture<Void> informed =
        directory.known(name).isPresent()
            ? CompletableFuture.completedFuture(null)
            : directory.upToDate(HOME);
    return informed
        .thenCompose(_ ->
            directory.known(name).isPresent()
                ? write(name, account, record).thenApply(Optional::of)
                : CompletableFuture.completedFuture(Optional.<Outcome>empty()))
        .exceptionally(failure -> Optional.of(outcome(Failures.told(failure))));
  }

  private CompletableFuture<Outcome> write(DeliveryStreamName name, String account, String record) {
    if (!name.account().equals(account)) {
      throw FirehoseError.INVALID_ARGUMENT.with("The delivery stream belongs to another account.");
    }
    return buffers
        .put(name, List.of(ByteString.copyFromUtf8(record)), HOME)
        .thenApply(_ -> new Outcome.Delivered(200, ""));
  }

  private static Outcome outcome(TernException error) {
    return error.code() == FirehoseError.INVALID_ARGUMENT
        ? new Outcome.Refused(0, error.detail())
        : new Outcome.Retry(0, String.valueOf(error.getMessage()));
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().isCatalogue()) {
      term.add(
          new RepeatedTask(
              streams.node().timer(), FirehoseLimits.UPKEEP_MILLIS, buffers::deleteUnused));
    }
  }

  @Override
  public void read() {
    meters.show(directory.all(), readers.localStats());
  }

  Streams streams() {
    return streams;
  }

  Destinations destinations() {
    return destinations;
  }

  StreamReaders readers() {
    return readers;
  }

  Buffers buffers() {
    return buffers;
  }

  private List<DeliveryStreamReader> readers(List<DeliveryStream> all) {
    boolean isTest = streams.node().config().testMode();
    return all.stream()
        .map(each ->
            new DeliveryStreamReader(each, destinations, streams.node().connectors(), isTest))
        .toList();
  }
}

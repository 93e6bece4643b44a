package io.tern.node.mappings;

import io.tern.disk.ServiceStorage;
import io.tern.node.metrics.Connector;
import io.tern.node.positions.PositionMachine;
import io.tern.node.readers.StreamReaders;
import io.tern.node.streams.Streams;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.PositionCommand;
import io.tern.proto.readers.ReaderPosition;
import io.tern.state.FeatureLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives the mappings of streams to the reader engine, which keeps their positions. */
public final class StreamMappings {
  public static final ServiceStorage<
          PositionCommand, PositionCommand, ReaderPosition, ReaderPosition>
      STORAGE = PositionMachine.storage(4, FeatureLevel.MAPPINGS);

  private final MappingDirectory directory;
  private final StreamMapping.Ports ports;
  private final StreamReaders readers;

  /** A reader stays the same object until its mapping changes. */
  private volatile Map<Mapping, StreamMapping> known = Map.of();

  StreamMappings(Streams streams, MappingDirectory directory, StreamMapping.Ports ports) {
    this.directory = directory;
    this.ports = ports;
    this.readers = new StreamReaders(streams, "lambda", STORAGE, this::all);
    streams.node().metrics().resourceSamples().sampleReadersWith("lambda", this::sample);
  }

  private void sample(Connector name, ReaderStats stats) {
    directory
        .known(Mapping.TYPE.arn(name.region(), name.account(), name.name()))
        .ifPresent(mapping -> ports.functions().counts().cloudWatch().sample(mapping, stats));
  }

  StreamReaders readers() {
    return readers;
  }

  StreamMapping reader(Mapping mapping) {
    StreamMapping reader = known.get(mapping);
    return reader == null ? new StreamMapping(mapping, ports) : reader;
  }

  private synchronized List<StreamMapping> all() {
    Map<Mapping, StreamMapping> next = new HashMap<>();
    for (Mapping mapping : directory.all()) {
      if (mapping.stream().isPresent()) {
        next.put(mapping, reader(mapping));
      }
    }
    known = next;
    return List.copyOf(next.values());
  }
}

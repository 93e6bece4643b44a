package io.tern.node.stats;

import io.grpc.stub.StreamObserver;
import io.tern.node.config.WallClock;
import io.tern.node.partition.LeaderTerm;
import io.tern.proto.console.NodeFigures;
import io.tern.proto.readings.NodeReport;
import io.tern.proto.readings.PartReading;
import io.tern.proto.readings.Reading;
import io.tern.proto.readings.ReadingsGrpc;
import io.tern.proto.readings.RecallQuestion;
import io.tern.proto.readings.Recollection;
import io.tern.proto.readings.ReportQuestion;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Tells what this node has read: to other nodes, and to those who look here. */
public final class StatsService extends ReadingsGrpc.ReadingsImplBase {
  private final LeaderStats led;
  private final NodeAlerts signs;
  private final WallClock clock;
  private final Supplier<NodeFigures> node;
  private final Supplier<List<LeaderTerm>> terms;
  private final Supplier<Optional<Callers>> callers;

  public StatsService(
      LeaderStats led,
      NodeAlerts signs,
      Supplier<NodeFigures> node,
      Supplier<List<LeaderTerm>> terms,
      Supplier<Optional<Callers>> callers,
      WallClock clock) {
    this.clock = clock;
    this.callers = callers;
    this.led = led;
    this.signs = signs;
    this.node = node;
    this.terms = terms;
  }

  @Override
  public void report(ReportQuestion question, StreamObserver<NodeReport> answer) {
    NodeReport.Builder report = ownReport().toBuilder().setWallMillis(clock.wallMillis());
    if (report.getReading().getId() == question.getKnownReading()) {
      report.clearReading();
    } else {
      report.setReading(fitting(report.getReading(), question.getMostParts()));
    }
    answer.onNext(report.build());
    answer.onCompleted();
  }

  @Override
  public void recall(RecallQuestion question, StreamObserver<Recollection> answer) {
    answer.onNext(ownPast(question));
    answer.onCompleted();
  }

  @Override
  public void readClock(ReportQuestion question, StreamObserver<NodeReport> answer) {
    answer.onNext(NodeReport.newBuilder().setWallMillis(clock.wallMillis()).build());
    answer.onCompleted();
  }

  NodeReport ownReport() {
    NodeReport.Builder report =
        NodeReport.newBuilder().setNode(node.get()).addAllConditions(signs.conditions());
    led.published()
        .ifPresent(last -> {
          report.setReading(last.reading());
          for (LeaderTerm term : terms.get()) {
            if (!last.unread().contains(term.partition())) {
              report.addPartitions(term.partition().number());
            }
          }
        });
    return report.build();
  }

  Recollection ownPast(RecallQuestion question) {
    Recollection.Builder answer = led.recall(question).toBuilder();
    callers.get().ifPresent(known -> known.addTo(answer, question));
    return answer.build();
  }

  /** The reading, or as many of its fullest parts as the asker and a message have room for. */
  static Reading fitting(Reading reading, int mostParts) {
    if (reading.getPartsCount() <= mostParts
        && reading.getSerializedSize() <= StatsLimits.READING_BYTES) {
      return reading;
    }
    List<PartReading> fullest = new ArrayList<>(reading.getPartsList());
    fullest.sort(Comparator.comparingLong(PartStats::messages).reversed());
    Reading.Builder fitting = reading.toBuilder().clearParts().clearCut();
    Set<Integer> cut = new TreeSet<>(reading.getCutList());
    long bytes = 0;
    for (PartReading part : fullest) {
      bytes += part.getSerializedSize();
      if (fitting.getPartsCount() < mostParts && bytes <= StatsLimits.READING_BYTES) {
        fitting.addParts(part);
      } else {
        cut.add(part.getPartition());
      }
    }
    return fitting.addAllCut(cut).build();
  }
}

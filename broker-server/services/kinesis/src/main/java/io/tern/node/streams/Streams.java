package io.tern.node.streams;

import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import io.tern.node.service.RepeatedTask;
import io.tern.proto.streams.StreamDefinition;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The parts of a node that serve streams, wired together. As a component, it adds their tasks to
 * the terms that this node leads.
 */
public record Streams(
    NodeContext node,
    StreamDirectory directory,
    StreamCommands commands,
    StreamEdits edits,
    RecordWriter writer,
    RecordReader reader,
    Tiering tiering,
    StreamMeters meters,
    AccountStreams accounts)
    implements LeaderComponent {

  public static Streams of(NodeContext node) {
    StreamDirectory directory = new StreamDirectory(node.mirror(), node::upToDate);
    StreamCommands commands = new StreamCommands(node.router());
    StreamEdits edits = new StreamEdits(node.mirror(), node.clock(), directory, commands);
    Chunks chunks = new Chunks(node.mirror().keyring());
    Tiering tiering = new Tiering(node);
    AccountStreams accounts = new AccountStreams(node, directory);
    return new Streams(
        node,
        directory,
        commands,
        edits,
        new RecordWriter(directory, commands, edits, chunks, accounts::requireRoom),
        new RecordReader(node, directory, commands, edits, chunks, tiering.reader()),
        tiering,
        new StreamMeters(node),
        accounts);
  }

  @Override
  public void join(LeaderTerm term) {
    if (term.partition().isCatalogue()) {
      term.add(new RepeatedTask(node.timer(), StreamLimits.UPKEEP_MILLIS, this::finishChanges));
      ShardExpiry expiry = new ShardExpiry(this);
      term.add(expiry);
      term.add(new RepeatedTask(node.timer(), StreamLimits.UPKEEP_MILLIS, expiry::round));
    } else {
      ShardLeader leader = new ShardLeader(term, node.scans());
      ShardUpkeep upkeep = new ShardUpkeep(node, directory, term, leader);
      term.add(leader);
      term.add(new UsageTask(term, leader, node.scans()));
      term.add(new RepeatedTask(node.timer(), StreamLimits.UPKEEP_MILLIS, upkeep::round));
    }
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(ShardRead.CALL, StreamUsage.CALL, ShardExpiry.call(directory));
  }

  /** Updates the metrics, which also lets the directory forget deleted streams on every node. */
  @Override
  public void read() {
    meters.show(directory.all());
    accounts.measure();
  }

  /** Finishes the changes that their requests have left unfinished. */
  private CompletableFuture<?> finishChanges() {
    return CompletableFuture.allOf(
        directory.all().stream()
            .filter(stream -> stream.definition().getPhase() != StreamDefinition.Phase.ACTIVE)
            .map(stream -> edits.tryToFinish(stream, node.timer()))
            .toArray(CompletableFuture<?>[]::new));
  }
}

package io.tern.node.partition;

import io.tern.disk.CommandCodec;
import io.tern.disk.EncodedCommand;
import io.tern.node.raft.EncodedEntry;
import io.tern.node.raft.RaftFailure;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryTime;
import io.tern.state.Reply;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An entry that the {@link CommandBatcher} is about to put into the log. Riders may still join it:
 * commands that stand behind those of its callers, see what these did, and cost no entry of their
 * own.
 */
public final class PendingEntry {
  /** The times, the catalogue's index and the field tags of an entry, at most. */
  static final int HEAD_BYTES = 32;

  private final List<WaitingCommands> callers = new ArrayList<>();
  private final List<Command> commands = new ArrayList<>();
  private final List<EncodedCommand> encoded = new ArrayList<>();
  private int bytes = HEAD_BYTES;
  private long catalogueIndex;

  PendingEntry() {}

  /** What it holds so far; grows with each rider. */
  public List<Command> commands() {
    return Collections.unmodifiableList(commands);
  }

  /** How many more commands it takes, if each has so many bytes. */
  public int room(int commandBytes) {
    return Math.min(
        Limits.ENTRY_COMMANDS - commands.size(),
        (Limits.ENTRY_BYTES - bytes) / CommandCodec.entryBytes(commandBytes));
  }

  /** Adds riders; each has its reply. Fails when there is no {@link #room} for them. */
  public CompletableFuture<List<Reply>> add(List<Command> riders) {
    WaitingCommands.Several several = new WaitingCommands.Several(riders);
    if (fits(several)) {
      take(several);
    } else {
      several.failed(RaftFailure.unavailable("The entry is full"));
    }
    return several.replies();
  }

  /** Notes the newest entry of the catalogue that its commands may depend on. */
  public void madeWith(long catalogueIndex) {
    this.catalogueIndex = catalogueIndex;
  }

  boolean fits(WaitingCommands more) {
    return commands.size() + more.count() <= Limits.ENTRY_COMMANDS
        && bytes + more.entryBytes() <= Limits.ENTRY_BYTES;
  }

  void take(WaitingCommands more) {
    callers.add(more);
    more.addTo(commands, encoded);
    bytes += more.entryBytes();
  }

  /** Whom its replies go to, in order. */
  List<WaitingCommands> callers() {
    return callers;
  }

  EncodedEntry stamped(EntryTime time) {
    return new EncodedEntry(
        new Entry(time, commands), Bytes.of(CommandCodec.encode(time, catalogueIndex, encoded)));
  }

  /** Gives each caller its replies, or the failure if the entry was not applied. */
  void answer(@Nullable AppliedEntry applied, @Nullable Throwable failure) {
    if (applied == null) {
      Throwable reason = failure == null ? RaftFailure.unknown("no outcome") : failure;
      callers().forEach(commands -> commands.failed(reason));
      return;
    }
    int from = 0;
    for (WaitingCommands commands : callers()) {
      commands.answered(applied.replies(), from);
      from += commands.count();
    }
  }
}

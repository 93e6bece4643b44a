package io.tern.node.streams;

import com.google.protobuf.ByteString;
import io.tern.node.api.Failures;
import io.tern.node.config.RandomIds;
import io.tern.node.shards.ShardLimits;
import io.tern.proto.streams.Append;
import io.tern.proto.streams.Chunk;
import io.tern.proto.streams.Piece;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.StreamReply;
import io.tern.protocols.TernException;
import io.tern.state.PartitionId;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of a request. Partitions are written at the same time, and the commands for
 * one partition one after the other, so each shard gets its records in the order of the request.
 */
public final class RecordWriter {
  private final StreamDirectory directory;
  private final StreamCommands commands;
  private final StreamEdits edits;
  private final Chunks chunks;
  private final Consumer<KinesisStream> requireRoom;

  /**
   * @param requireRoom throws {@link TernException} for a stream that may not grow
   */
  public RecordWriter(
      StreamDirectory directory,
      StreamCommands commands,
      StreamEdits edits,
      Chunks chunks,
      Consumer<KinesisStream> requireRoom) {
    this.requireRoom = requireRoom;
    this.directory = directory;
    this.commands = commands;
    this.edits = edits;
    this.chunks = chunks;
  }

  /**
   * Writes the records and returns the outcome of each. The future itself does not fail.
   *
   * @param home runs one task at a time; the caller is on it, and the future completes there
   */
  public CompletableFuture<List<PutOutcome>> write(
      KinesisStream stream, List<NewRecord> records, Executor home) {
    Request request = new Request(records, home);
    return request
        .round(stream, IntStream.range(0, records.size()).boxed().toList(), StreamLimits.ATTEMPTS)
        .thenApply(_ -> Arrays.asList(request.outcomes));
  }

  private final class Request {
    private final List<NewRecord> records;
    private final Executor home;
    private final PutOutcome[] outcomes;

    Request(List<NewRecord> records, Executor home) {
      this.records = records;
      this.home = home;
      this.outcomes = new PutOutcome[records.size()];
    }

    /** Records that meet a closed shard go to its children, once all parents are closed. */
    CompletableFuture<Void> round(KinesisStream stream, List<Integer> places, int attempts) {
      List<CompletableFuture<Void>> partitions = new ArrayList<>();
      PackedChunk.pack(chunks, stream, records, places)
          .forEach((partition, packed) ->
              partitions.add(write(stream, new PartitionId(partition), packed)));
      return CompletableFuture.allOf(partitions.toArray(CompletableFuture<?>[]::new))
          .thenCompose(_ -> {
            List<Integer> left = new ArrayList<>(places);
            left.removeIf(place -> outcomes[place] != null);
            if (left.isEmpty()) {
              return CompletableFuture.completedFuture(null);
            }
            CompletableFuture<KinesisStream> next =
                attempts > 1
                    ? edits.settled(stream, home)
                    : CompletableFuture.failedFuture(StreamEdits.tooBusy(stream.name()));
            return next.thenCompose(newest -> round(newest, left, attempts - 1))
                .exceptionally(failure -> fail(left, Failures.told(failure)));
          });
    }

    /** Sends the first command's worth of chunks, then the rest. A failure ends them all. */
    private CompletableFuture<Void> write(
        KinesisStream stream, PartitionId partition, List<PackedChunk> packed) {
      if (packed.isEmpty()) {
        return CompletableFuture.completedFuture(null);
      }
      List<PackedChunk> first = firstCommand(packed);
      return CompletableFuture.completedFuture(stream)
          .thenAccept(requireRoom)
          .thenCompose(_ -> commandFor(stream, partition, first))
          .thenCompose(command -> append(stream, partition, command, true))
          .thenAccept(reply -> note(first, reply))
          .thenCompose(_ -> write(stream, partition, packed.subList(first.size(), packed.size())))
          .exceptionally(failure -> {
            TernException error = Failures.told(failure);
            packed.forEach(chunk -> fail(chunk.places(), error));
            return null;
          });
    }

    /** A partition that is behind keeps the upload, so the same command is sent again. */
    private CompletableFuture<StreamReply> append(
        KinesisStream stream, PartitionId partition, StreamCommand command, boolean maySync) {
      return commands
          .send(partition, command, home)
          .thenCompose(reply ->
              reply.getStatus() == StreamReply.Status.BEHIND && maySync
                  ? directory
                      .refresh(stream, home)
                      .thenCompose(newest -> commands.sync(newest, partition, home))
                      .thenCompose(_ -> append(stream, partition, command, false))
                  : CompletableFuture.completedFuture(requireDone(stream, reply)));
    }

    /** A chunk that is too large is uploaded first, all but its last part. */
    private CompletableFuture<StreamCommand> commandFor(
        KinesisStream stream, PartitionId partition, List<PackedChunk> packed) {
      Append.Builder append =
          Append.newBuilder().setStream(stream.id()).setVersion(stream.definition().getVersion());
      CompletableFuture<?> uploaded = CompletableFuture.completedFuture(null);
      for (PackedChunk each : packed) {
        Chunk chunk = each.chunk();
        long upload =
            each.bytes() > StreamLimits.COMMAND_BYTES
                ? RandomIds.next().getLeastSignificantBits()
                : 0;
        for (int index = 0; chunk.getContent().size() > StreamLimits.COMMAND_BYTES; index++) {
          ByteString content = chunk.getContent();
          Piece.Builder piece =
              Piece.newBuilder()
                  .setUpload(upload)
                  .setIndex(index)
                  .setContent(content.substring(0, ShardLimits.PIECE_BYTES));
          StreamCommand command = StreamCommand.newBuilder().setPiece(piece).build();
          uploaded =
              uploaded
                  .thenCompose(_ -> commands.send(partition, command, home))
                  .thenApply(reply -> requireDone(stream, reply));
          chunk =
              chunk.toBuilder()
                  .setUpload(upload)
                  .setContent(content.substring(ShardLimits.PIECE_BYTES))
                  .build();
        }
        append.addChunks(chunk);
      }
      return uploaded.thenApply(_ -> StreamCommand.newBuilder().setAppend(append).build());
    }

    private void note(List<PackedChunk> packed, StreamReply reply) {
      for (int i = 0; i < packed.size(); i++) {
        long number = reply.getFirstNumbers(i);
        if (number != 0) {
          PackedChunk chunk = packed.get(i);
          for (int place : chunk.places()) {
            outcomes[place] =
                new PutOutcome.Written(chunk.shard(), number++, reply.getArrivalMillis(i));
          }
        }
      }
    }

    private @Nullable Void fail(List<Integer> places, TernException error) {
      PutOutcome failed = new PutOutcome.Failed(error);
      for (int place : places) {
        if (outcomes[place] == null) {
          outcomes[place] = failed;
        }
      }
      return null;
    }
  }

  private static List<PackedChunk> firstCommand(List<PackedChunk> packed) {
    int bytes = packed.getFirst().bytes();
    int end = 1;
    for (; end < packed.size(); end++) {
      bytes += packed.get(end).bytes();
      if (bytes > StreamLimits.COMMAND_BYTES) {
        break;
      }
    }
    return packed.subList(0, end);
  }

  private static StreamReply requireDone(KinesisStream stream, StreamReply reply) {
    return switch (reply.getStatus()) {
      case DONE -> reply;
      case DELETED -> throw stream.name().notFound();
      case BUSY ->
          throw KinesisError.THROUGHPUT_EXCEEDED.with(
              "Rate exceeded for records larger than 1 MiB in stream "
                  + stream.name().underAccount()
                  + ".");
      case BEHIND, INCOMPLETE, UNRECOGNIZED ->
          throw new TernException(
              ErrorCode.SERVICE_UNAVAILABLE, "The records were not written. Please try again.");
    };
  }
}

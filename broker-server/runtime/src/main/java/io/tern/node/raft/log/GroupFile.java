package io.tern.node.raft.log;

import io.tern.node.raft.RaftSettings;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest members of a partition as its replica knows them. Ratis keeps them in a file without a
 * checksum; this is a copy of it that has one, and puts it right before Ratis reads it. Written by
 * {@code Replica}, read by {@code PartitionVerifier}.
 */
public final class GroupFile {
  private static final Logger LOG = LoggerFactory.getLogger(GroupFile.class);
  private static final String NAME = "members";
  private static final String OF_RATIS = "raft-meta.conf";

  private final Path file;
  private final Path ofRatis;

  public GroupFile(RaftSettings settings, PartitionId partition) {
    this.file = settings.partitionFolder(partition.number()).resolve(NAME);
    this.ofRatis = settings.logFolder(partition).resolve(OF_RATIS);
  }

  /** Writes them durably; may be called from any thread. */
  public synchronized void write(long term, long index, RaftConfigurationProto members)
      throws IOException {
    write(
        LogEntryProto.newBuilder()
            .setTerm(term)
            .setIndex(index)
            .setConfigurationEntry(members)
            .build());
  }

  /** Writes what another replica knows, as {@link #bytes} gave it there. */
  public void write(Bytes members) throws IOException {
    write(LogEntryProto.parseFrom(members.array()));
  }

  /** The members for another replica; empty when they are unknown or cannot be read. */
  public Bytes bytes() {
    try {
      return read().map(entry -> Bytes.of(entry.toByteArray())).orElse(Bytes.EMPTY);
    } catch (IOException | LogDamaged unreadable) {
      LOG.warn("{} cannot be read", file, unreadable);
      return Bytes.EMPTY;
    }
  }

  private synchronized void write(LogEntryProto entry) throws IOException {
    byte[] content = entry.toByteArray();
    Files.createDirectories(file.toAbsolutePath().getParent());
    try (AtomicFileOutputStream out = new AtomicFileOutputStream(new File(file.toString()))) {
      out.write(ByteBuffer.allocate(Integer.BYTES).putInt(checksum(content)).array());
      out.write(content);
    }
  }

  /**
   * The members; empty for a replica that never heard of any, or of the time before this file.
   *
   * @throws LogDamaged if the file is damaged
   */
  public synchronized Optional<LogEntryProto> read() throws IOException {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    byte[] read = Files.readAllBytes(file);
    if (read.length >= Integer.BYTES) {
      byte[] content = Arrays.copyOfRange(read, Integer.BYTES, read.length);
      if (ByteBuffer.wrap(read).getInt() == checksum(content)) {
        return Optional.of(LogEntryProto.parseFrom(content));
      }
    }
    throw new LogDamaged(file, 0, read.length, "its checksum is wrong");
  }

  /** The names of the voters; empty when they are unknown or cannot be read. */
  public Optional<List<String>> peers() throws IOException {
    try {
      return read()
          .map(entry ->
              entry.getConfigurationEntry().getPeersList().stream()
                  .map(peer -> peer.getId().toStringUtf8())
                  .toList());
    } catch (LogDamaged unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Makes Ratis' own file say what this one says, unless it is newer: the two are written one after
   * the other. Ratis finds still newer members in the log.
   */
  public void restore() throws IOException {
    Optional<LogEntryProto> known = read();
    if (known.isEmpty()) {
      return;
    }
    LogEntryProto entry = known.get();
    Optional<LogEntryProto> there = ofRatis();
    if (there.isPresent()
        && (there.get().equals(entry) || there.get().getIndex() > entry.getIndex())) {
      return;
    }
    if (Files.exists(ofRatis)) {
      LOG.warn("{} has unexpected contents and is being rewritten", ofRatis);
    }
    Files.createDirectories(ofRatis.toAbsolutePath().getParent());
    try (AtomicFileOutputStream out = new AtomicFileOutputStream(new File(ofRatis.toString()))) {
      out.write(entry.toByteArray());
    }
  }

  private Optional<LogEntryProto> ofRatis() throws IOException {
    if (Files.notExists(ofRatis)) {
      return Optional.empty();
    }
    try {
      LogEntryProto entry = LogEntryProto.parseFrom(Files.readAllBytes(ofRatis));
      boolean whole = entry.getConfigurationEntry().getPeersCount() > 0;
      return whole ? Optional.of(entry) : Optional.empty();
    } catch (InvalidProtocolBufferException altered) {
      return Optional.empty();
    }
  }

  private static int checksum(byte[] content) {
    CRC32C checksum = new CRC32C();
    checksum.update(content);
    return (int) checksum.getValue();
  }
}

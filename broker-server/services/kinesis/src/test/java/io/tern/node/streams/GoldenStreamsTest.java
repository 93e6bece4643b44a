package io.tern.node.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.tern.disk.AppliedIndex;
import io.tern.disk.CommandCodec;
import io.tern.disk.MessageReader;
import io.tern.disk.PartitionStore;
import io.tern.disk.ReplyCodec;
import io.tern.disk.RocksBudget;
import io.tern.disk.RocksSettings;
import io.tern.disk.Segment;
import io.tern.disk.SegmentFrame;
import io.tern.disk.ServiceRows;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.secrets.Keyring;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.ShardMachine;
import io.tern.node.shards.ShardReader;
import io.tern.proto.keys.Generation;
import io.tern.proto.keys.KeyringContent;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.StreamImagePart;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Entry;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.partition.PartitionMachine;
import io.tern.state.service.HostedService;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The logs, the checkpoint and the segments that the first version with streams wrote mean the same
 * to this one. Never change these files: data folders and backups hold the like.
 *
 * <p>A log has a line for each entry: the entry and the reply to its command, in Base64. They raise
 * the level of logic from 7 to 9, and then use every command of streams.
 */
class GoldenStreamsTest {
  private static final PartitionId PARTITION = new PartitionId(1);
  private static final StreamName NAME = new StreamName("us-east-1", "000000000000", "orders");
  private static final int SHOWN_BYTES = 160;
  private static final int ALL = 10_000;

  @TempDir private Path folder = Path.of("");

  @BeforeEach
  void unpack() throws IOException {
    try (ZipInputStream zip = new ZipInputStream(resource("logic-9.zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = folder.resolve(entry.getName());
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.copy(zip, file);
      }
    }
  }

  @Test
  void theLogGivesTheSameRepliesHashRowsAndSegments() throws IOException {
    PartitionMachine machine = PartitionMachine.empty(services());
    try (RocksSettings settings = new RocksSettings(RocksBudget.SMALL);
        PartitionStore store =
            PartitionStore.open(folder.resolve("replayed/live"), null, settings)) {
      long index = 0;
      for (AppliedEntry entry : replay("partition.log", machine)) {
        store.write(new AppliedIndex(1, ++index), entry.changes());
      }

      assertThat(describe(machine, store.reader())).isEqualTo(text("logic-9-partition.txt"));
    }
  }

  @Test
  void theCheckpointAndItsSegmentsOpenToTheSameState() throws IOException {
    try (RocksSettings settings = new RocksSettings(RocksBudget.SMALL);
        PartitionStore store =
            PartitionStore.open(folder.resolve("live"), folder.resolve("checkpoint"), settings)) {
      PartitionMachine machine =
          PartitionMachine.of((PartitionImage) store.storedImage().orElseThrow(), services());

      assertThat(describe(machine, store.reader())).isEqualTo(text("logic-9-partition.txt"));
    }
  }

  @Test
  void theCatalogueHasTheSameDefinition() throws IOException {
    CatalogueMachine machine = CatalogueMachine.empty();
    var _ = replay("catalogue.log", machine);

    assertThat(describe(machine)).isEqualTo(text("logic-9-catalogue.txt"));
  }

  private List<AppliedEntry> replay(String log, ReplicatedMachine machine) throws IOException {
    List<AppliedEntry> applied = new ArrayList<>();
    for (String line : Files.readAllLines(folder.resolve(log))) {
      List<byte[]> parts = Stream.of(line.split(" ")).map(Base64.getDecoder()::decode).toList();
      Entry entry = CommandCodec.decodeEntry(parts.getFirst());
      applied.add(TestPartition.run(machine, entry));

      assertThat(CommandCodec.encode(entry)).isEqualTo(parts.getFirst());
      assertThat(withoutText(applied.getLast().replies().getFirst()))
          .isEqualTo(withoutText(ReplyCodec.decode(parts.getLast())));
    }
    return applied;
  }

  /** The wording of a refusal may change. */
  private static Reply withoutText(Reply reply) {
    return reply instanceof Reply.Rejected rejected
        ? new Reply.Rejected(rejected.code(), "")
        : reply;
  }

  static String describe(CatalogueMachine machine) {
    CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));
    mirror.opened(machine);
    KinesisStream stream =
        new StreamDirectory(mirror, CompletableFuture::new).known(NAME).orElseThrow();
    return "hash %016x\n%s"
        .formatted(machine.hash(), TextFormat.printer().printToString(stream.definition()));
  }

  static String describe(PartitionMachine machine, MessageReader reader) throws IOException {
    List<String> lines = new ArrayList<>(List.of("hash %016x".formatted(machine.hash())));
    List<StreamImagePart> image = ShardMachine.STORAGE.machineIn(machine).image();
    image.forEach(part -> lines.add("image " + hex(part.toByteArray())));
    ServiceRows rows = ShardMachine.STORAGE.rows(reader);
    for (ServiceRows.Row row : rows.scan(Bytes.EMPTY, Bytes.EMPTY, ALL, Long.MAX_VALUE)) {
      lines.add("row " + hex(row.key().array()) + " " + hex(row.value().array()));
    }
    for (Segment segment : reader.segments().list("", ALL)) {
      lines.add(
          "segment %s %s digest %s bytes %s"
              .formatted(
                  segment.path(),
                  segment.closed() ? "closed" : "open",
                  hex(segment.digest().array()),
                  hex(Files.readAllBytes(reader.segments().file(segment.path())))));
    }
    for (StreamImagePart part : image) {
      if (part.hasShard()) {
        ShardKey shard = ShardKey.of(part.getShard());
        for (StoredRecord record : records(rows, shard)) {
          lines.add(
              "record %d %d at %d %s %s"
                  .formatted(
                      shard.shard(),
                      record.number(),
                      record.arrivalMillis(),
                      record.key().toStringUtf8(),
                      hex(record.data().toByteArray())));
        }
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static List<StoredRecord> records(ServiceRows rows, ShardKey shard) {
    ReadRequest request =
        ReadRequest.newBuilder()
            .setStream(shard.stream())
            .setShard(shard.shard())
            .setMaxRecords(ALL)
            .setMaxBytes(Integer.MAX_VALUE)
            .build();
    return RecordPage.of(encrypting(), request, new ShardReader(rows, shard).read(request))
        .records();
  }

  /** With the data key of the encrypted records. */
  static Chunks encrypting() {
    Keyring keyring = new Keyring();
    keyring.take(
        KeyringContent.newBuilder()
            .addGenerations(
                Generation.newBuilder().setDataKey(ByteString.copyFromUtf8("k".repeat(32))))
            .setActive(1)
            .build());
    return new Chunks(keyring);
  }

  /** Long content is shown by its start, its length and a checksum. */
  private static String hex(byte[] bytes) {
    return bytes.length <= SHOWN_BYTES
        ? HexFormat.of().formatHex(bytes)
        : "%s...%d#%08x"
            .formatted(
                HexFormat.of().formatHex(bytes, 0, SegmentFrame.HEADER_BYTES),
                bytes.length,
                SegmentFrame.crcOf(ByteBuffer.wrap(bytes)));
  }

  private static List<HostedService> services() {
    return List.of(ShardMachine.STORAGE.hostedIn(PARTITION));
  }

  private static String text(String name) throws IOException {
    try (InputStream in = resource(name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static InputStream resource(String name) {
    return Objects.requireNonNull(
        GoldenStreamsTest.class.getResourceAsStream("golden/" + name), name);
  }
}

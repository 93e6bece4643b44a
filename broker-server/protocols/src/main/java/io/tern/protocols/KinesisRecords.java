package io.tern.protocols;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tern.proto.kinesis.GetRecordsResult;
import io.tern.proto.kinesis.PutRecordsRequest;
import io.tern.proto.kinesis.PutRecordsRequestEntry;
import io.tern.proto.kinesis.PutRecordsResultEntry;
import io.tern.proto.kinesis.StreamRecord;
import io.tern.protocols.DocumentReader.Kind;
import io.tern.protocols.ShapePlan.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The direct path for the three shapes that occur once for each record of a stream. It does what
 * the readers, the writers and {@link RequestConstraints} do by descriptors, without reflection.
 */
public final class KinesisRecords {
  /** More than the keys, the punctuation and the short values of one record take. */
  private static final int RECORD_BYTES = 128;

  /** More than what follows the records in an answer: an iterator, or child shards. */
  private static final int TAIL_BYTES = 2_048;

  /** About what the processor's own cache holds. */
  private static final int LARGE_BYTES = 1 << 20;

  private KinesisRecords() {}

  /** Reads the elements of an opened list. False, with nothing read, if they are not records. */
  static boolean read(DocumentReader in, int opened, Member list, Message.Builder owner) {
    if (!(owner instanceof PutRecordsRequest.Builder request)) {
      return false;
    }
    for (int i = 0; in.next(opened, i); i++) {
      Kind kind = in.peek();
      request.addRecords(
          in.isNull(kind)
              ? PutRecordsRequestEntry.getDefaultInstance()
              : entry(in, in.enter(kind, Kind.MAP), list.shape()));
    }
    return true;
  }

  private static PutRecordsRequestEntry entry(DocumentReader in, int opened, ShapePlan plan) {
    PutRecordsRequestEntry.Builder entry = PutRecordsRequestEntry.newBuilder();
    for (int i = 0; in.next(opened, i); i++) {
      Member member = in.member(plan);
      if (member == null) {
        continue;
      }
      Kind kind = in.peek();
      if (in.isNull(kind)) {
        entry.clearField(member.field());
        continue;
      }
      switch (member.number()) {
        case PutRecordsRequestEntry.DATA_FIELD_NUMBER -> entry.setData(in.readBlob(kind));
        case PutRecordsRequestEntry.PARTITION_KEY_FIELD_NUMBER ->
            entry.setPartitionKey(in.readText(kind));
        default -> entry.setExplicitHashKey(in.readText(kind));
      }
    }
    return entry.build();
  }

  /** The value of a field that is no list or map; null if it is absent. */
  static @Nullable Object valueOf(Message message, FieldDescriptor field) {
    if (!(message instanceof PutRecordsRequestEntry entry)) {
      return message.hasField(field) ? message.getField(field) : null;
    }
    return switch (field.getNumber()) {
      case PutRecordsRequestEntry.DATA_FIELD_NUMBER -> entry.hasData() ? entry.getData() : null;
      case PutRecordsRequestEntry.PARTITION_KEY_FIELD_NUMBER ->
          entry.hasPartitionKey() ? entry.getPartitionKey() : null;
      default -> entry.hasExplicitHashKey() ? entry.getExplicitHashKey() : null;
    };
  }

  /** Whether the records of an answer are too large to be copied at once. */
  public static boolean isLarge(Message answer) {
    long bytes = 0;
    if (answer instanceof GetRecordsResult result) {
      for (StreamRecord record : result.getRecordsList()) {
        bytes += record.getData().size();
      }
    }
    return bytes >= LARGE_BYTES;
  }

  /** Writes a list. False, with nothing written, if its elements are not records. */
  static boolean write(DocumentWriter out, Member list, List<?> values) {
    // By name, so that the answers of other services do not load the classes of Kinesis.
    if (values.isEmpty() || !list.jsonName().equals("Records")) {
      return false;
    }
    switch (values.getFirst()) {
      case StreamRecord _ -> writeRecords(out, list.shape().members(), values);
      case PutRecordsResultEntry _ -> writeResults(out, list.shape().members(), values);
      default -> {
        return false;
      }
    }
    return true;
  }

  private static void writeRecords(DocumentWriter out, List<Member> members, List<?> records) {
    long bytes = TAIL_BYTES;
    for (Object each : records) {
      StreamRecord record = (StreamRecord) each;
      bytes +=
          RECORD_BYTES
              + out.bufferedSize(record.getData())
              + record.getSequenceNumber().length()
              + 3L * record.getPartitionKeyBytes().size();
    }
    out.reserve(Math.toIntExact(bytes));
    out.startArray();
    for (Object each : records) {
      out.comma();
      writeRecord(out, members, (StreamRecord) each);
    }
    out.endArray();
  }

  private static void writeRecord(DocumentWriter out, List<Member> members, StreamRecord record) {
    out.startObject();
    text(out, members.get(0), record.hasSequenceNumber(), record.getSequenceNumber());
    if (record.hasApproximateArrivalTimestamp()) {
      out.key(members.get(1));
      out.time(record.getApproximateArrivalTimestamp());
    }
    if (record.hasData()) {
      out.key(members.get(2));
      out.blob(record.getData());
    }
    if (record.hasPartitionKey()) {
      out.key(members.get(3));
      out.text(record.getPartitionKeyBytes().toByteArray());
    }
    text(out, members.get(4), record.hasEncryptionType(), record.getEncryptionType());
    out.endObject();
  }

  private static void writeResults(DocumentWriter out, List<Member> members, List<?> results) {
    out.reserve(results.size() * RECORD_BYTES);
    out.startArray();
    for (Object each : results) {
      PutRecordsResultEntry result = (PutRecordsResultEntry) each;
      out.comma();
      out.startObject();
      text(out, members.get(0), result.hasSequenceNumber(), result.getSequenceNumber());
      text(out, members.get(1), result.hasShardId(), result.getShardId());
      text(out, members.get(2), result.hasErrorCode(), result.getErrorCode());
      text(out, members.get(3), result.hasErrorMessage(), result.getErrorMessage());
      out.endObject();
    }
    out.endArray();
  }

  private static void text(DocumentWriter out, Member member, boolean isPresent, String value) {
    if (isPresent) {
      out.key(member);
      out.text(value);
    }
  }
}

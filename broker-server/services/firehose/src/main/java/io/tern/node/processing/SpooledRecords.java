package io.tern.node.processing;

import io.tern.node.processing.DataRecord.Origin;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Records in a {@link Spool}, in order and without their partition keys. */
public final class SpooledRecords {
  private final Spool.Sequence bytes;
  private final DataOutputStream out;
  private final boolean keepsDetails;
  private int size;

  /** The details are id, raw data and origin. They may be larger than the data. */
  public SpooledRecords(Spool spool, boolean keepsDetails) {
    this.bytes = spool.newSequence();
    this.out = new DataOutputStream(bytes);
    this.keepsDetails = keepsDetails;
  }

  public void add(DataRecord record) throws IOException {
    out.writeInt(record.source());
    out.writeLong(record.arrivalMillis());
    writeBytes(record.data());
    if (keepsDetails) {
      writeDetails(record);
    }
    size++;
  }

  private void writeDetails(DataRecord record) throws IOException {
    out.writeUTF(record.id());
    boolean isChanged = !Arrays.equals(record.raw(), record.data());
    out.writeBoolean(isChanged);
    if (isChanged) {
      writeBytes(record.raw());
    }
    Origin origin = record.origin();
    out.writeBoolean(origin != null);
    if (origin != null) {
      out.writeUTF(origin.shardId());
      out.writeUTF(origin.partitionKey());
      out.writeUTF(origin.sequenceNumber());
      out.writeLong(origin.subsequenceNumber());
    }
  }

  private void writeBytes(byte[] data) throws IOException {
    out.writeInt(data.length);
    out.write(data);
  }

  public int size() {
    return size;
  }

  public Cursor read() {
    return new Cursor();
  }

  /** For records that are known to fit into the heap. */
  public List<DataRecord> load() throws IOException {
    List<DataRecord> records = new ArrayList<>();
    Cursor cursor = read();
    while (cursor.hasNext()) {
      records.add(cursor.next());
    }
    return records;
  }

  /** One pass over the records. */
  public final class Cursor {
    private final DataInputStream in = new DataInputStream(bytes.read());
    private int left = size;

    private Cursor() {}

    public boolean hasNext() {
      return left > 0;
    }

    public DataRecord next() throws IOException {
      left--;
      int source = in.readInt();
      long arrivalMillis = in.readLong();
      byte[] data = readBytes();
      if (!keepsDetails) {
        return new DataRecord("", source, arrivalMillis, data, null);
      }
      String id = in.readUTF();
      byte[] raw = in.readBoolean() ? readBytes() : data;
      Origin origin =
          in.readBoolean()
              ? new Origin(in.readUTF(), in.readUTF(), in.readUTF(), in.readLong())
              : null;
      return new DataRecord(id, source, arrivalMillis, raw, origin).withData(data);
    }

    private byte[] readBytes() throws IOException {
      byte[] data = new byte[in.readInt()];
      in.readFully(data);
      return data;
    }
  }
}

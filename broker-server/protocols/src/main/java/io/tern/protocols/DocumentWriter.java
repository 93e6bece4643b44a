package io.tern.protocols;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import io.tern.protocols.ShapePlan.Member;
import io.tern.state.limits.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes one message straight into bytes. This class walks the message; {@link JsonWriter} and
 * {@link CborWriter} spell the values.
 */
public abstract sealed class DocumentWriter extends ByteOutput permits JsonWriter, CborWriter {
  private int depth;
  private @Nullable DeferredBlobs deferred;

  DocumentWriter() {
    this(USUAL_BYTES);
  }

  DocumentWriter(int expectedBytes) {
    super(expectedBytes);
  }

  public abstract void startObject();

  public abstract void endObject();

  public abstract void startArray();

  public abstract void endArray();

  /** Separates the next element of a list from the one before. */
  public abstract void comma();

  public abstract void key(Member member);

  public abstract void key(String name);

  final void text(String value) {
    text(value.getBytes(StandardCharsets.UTF_8));
  }

  abstract void text(byte[] utf8);

  abstract void integer(long value);

  public abstract void number(double value);

  abstract void bool(boolean value);

  abstract void time(long millis);

  abstract void blob(ByteString value);

  /** Writes the encoded bytes of a blob, without its length or its quotes. */
  abstract void blobContent(ByteString value);

  /** How many bytes {@link #blobContent} writes. */
  abstract int encodedSize(int blobBytes);

  /**
   * From now on, blobs of usual sizes are left out of the buffer, and only {@link #toBody} has
   * them.
   *
   * @param slice another writer of this kind
   */
  public final void deferBlobs(DocumentWriter slice) {
    deferred = new DeferredBlobs(slice);
  }

  /** How many bytes of the buffer the content of a blob takes. */
  final int bufferedSize(ByteString value) {
    return deferred != null && DeferredBlobs.takes(value) ? 0 : encodedSize(value.size());
  }

  final void writeOrDefer(ByteString value) {
    if (deferred != null && DeferredBlobs.takes(value)) {
      deferred.add(size, value);
    } else {
      blobContent(value);
    }
  }

  /** Writes a message as an object; empty members are left out unless the API requires them. */
  public final void shape(ShapePlan plan, Message message) {
    startObject();
    List<Member> members = plan.members();
    for (int i = 0; i < members.size(); i++) {
      Member member = members.get(i);
      if (SqsMessages.write(this, member, message)) {
        continue;
      }
      switch (member.arity()) {
        case SINGLE -> single(member, message);
        case LIST -> list(member, message);
        case MAP -> map(member, message);
      }
    }
    endObject();
  }

  private void single(Member member, Message message) {
    if (member.isAlways() || message.hasField(member.field())) {
      key(member);
      value(member, message.getField(member.field()));
    }
  }

  private void list(Member member, Message message) {
    List<?> values = (List<?>) message.getField(member.field());
    if (values.isEmpty() && !member.isAlways()) {
      return;
    }
    key(member);
    if (!KinesisRecords.write(this, member, values)) {
      elements(member, values);
    }
  }

  private void elements(Member member, List<?> values) {
    startArray();
    for (Object value : values) {
      comma();
      value(member, value);
    }
    endArray();
  }

  private void map(Member member, Message message) {
    List<?> entries = (List<?>) message.getField(member.field());
    if (entries.isEmpty() && !member.isAlways()) {
      return;
    }
    key(member);
    entries(member, entries);
  }

  private void entries(Member member, List<?> entries) {
    startObject();
    for (Object element : entries) {
      Message entry = (Message) element;
      key((String) entry.getField(member.mapKey()));
      value(member, entry.getField(member.mapValue()));
    }
    endObject();
  }

  /** Writes one value in the form the member has. */
  final void value(Member member, Object value) {
    switch (member.form()) {
      case TEXT -> text((String) value);
      case INTEGER, LONG -> {
        if (member.isTimestamp()) {
          time((Long) value);
        } else {
          integer(((Number) value).longValue());
        }
      }
      case BOOLEAN -> bool((Boolean) value);
      case DOUBLE -> number((Double) value);
      case ENUM -> text(((EnumValueDescriptor) value).getName());
      case BLOB -> blob((ByteString) value);
      case SHAPE -> nested(member, (Message) value);
    }
  }

  private void nested(Member member, Message message) {
    if (++depth > JsonReader.RECURSIVE_DEPTH) {
      throw new TernException(
          ErrorCode.INTERNAL_FAILURE,
          "The member %s of the answer is nested more than %d levels deep."
              .formatted(member.jsonName(), JsonReader.RECURSIVE_DEPTH));
    }
    Member unwrapped = member.shape().unwrapped();
    if (unwrapped == null) {
      shape(member.shape(), message);
    } else if (unwrapped.arity() == ShapePlan.Arity.LIST) {
      elements(unwrapped, (List<?>) message.getField(unwrapped.field()));
    } else {
      entries(unwrapped, (List<?>) message.getField(unwrapped.field()));
    }
    depth--;
  }

  public final void member(String name, String value) {
    key(name);
    text(value);
  }

  /** Writes the whole document of an error, and returns it. */
  public final byte[] error(String type, String message) {
    startObject();
    member("__type", type);
    member("message", message);
    endObject();
    return toByteArray();
  }

  /** What has been written, without a copy. Nothing may be written afterwards. */
  public final WireBody toBody() {
    return new WireBody(bytes, deferred == null ? size : size + deferred.encodedBytes(), deferred);
  }
}

package io.tern.disk.migration;

import io.tern.disk.CommonCodec;
import io.tern.disk.RowCodec;
import io.tern.proto.rows.AttemptsChunk;
import io.tern.proto.rows.DelayedChunk;
import io.tern.proto.rows.ReadyChunk;
import io.tern.proto.rows.SentMarksChunk;
import io.tern.state.queue.QueueImage.Attempt;
import io.tern.state.queue.QueueImage.DelayedMessage;
import io.tern.state.queue.QueueImage.MessageRange;
import io.tern.state.queue.QueueImage.SentMark;
import java.nio.ByteBuffer;
import java.util.List;

/** Decodes the chunks of a queue's simpler lists, which hold columns of differences. */
final class ImageChunks {

  static void ready(ByteBuffer bytes, List<MessageRange> into) {
    ReadyChunk chunk = RowCodec.parse(ReadyChunk.parser(), bytes, "ready chunk");
    long first = 0;
    for (int i = 0; i < chunk.getFirstDeltaCount(); i++) {
      first += chunk.getFirstDelta(i);
      into.add(new MessageRange(first, first + chunk.getMore(i)));
    }
  }

  static void sentMarks(ByteBuffer bytes, List<SentMark> into) {
    SentMarksChunk chunk = RowCodec.parse(SentMarksChunk.parser(), bytes, "sent marks chunk");
    SentMark before = new SentMark(0, 0);
    for (int i = 0; i < chunk.getNumberDeltaCount(); i++) {
      SentMark mark =
          new SentMark(
              before.number() + chunk.getNumberDelta(i),
              before.retentionMillis() + chunk.getRetentionDelta(i));
      into.add(mark);
      before = mark;
    }
  }

  static void delayed(ByteBuffer bytes, List<DelayedMessage> into) {
    DelayedChunk chunk = RowCodec.parse(DelayedChunk.parser(), bytes, "delayed chunk");
    DelayedMessage before = new DelayedMessage(0, 0);
    for (int i = 0; i < chunk.getNumberDeltaCount(); i++) {
      DelayedMessage message =
          new DelayedMessage(
              before.number() + chunk.getNumberDelta(i),
              before.sentAtMillis() + chunk.getSentAtDelta(i));
      into.add(message);
      before = message;
    }
  }

  static void attempts(ByteBuffer bytes, List<Attempt> into) {
    AttemptsChunk chunk = RowCodec.parse(AttemptsChunk.parser(), bytes, "attempts chunk");
    for (io.tern.proto.rows.Attempt attempt : chunk.getAttemptsList()) {
      into.add(
          new Attempt(
              attempt.getAttemptId(),
              attempt.getAtMillis(),
              attempt.getUntilMillis(),
              CommonCodec.deliveriesOf(attempt.getDeliveriesList())));
    }
  }

  private ImageChunks() {}
}

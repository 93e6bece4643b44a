package io.tern.protocols;

import com.google.protobuf.ByteString;
import io.tern.proto.sqs.DeleteMessageRequest;
import io.tern.proto.sqs.DeleteMessageResult;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.ReceiveMessageRequest;
import io.tern.proto.sqs.ReceiveMessageResult;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.sqs.SendMessageResult;
import io.tern.protocols.DocumentReader.Kind;
import io.tern.protocols.ShapePlan.Member;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The direct path for SendMessage, ReceiveMessage and DeleteMessage in JSON, without reflection or
 * a general parser. Whatever is unusual or wrong is left to {@link JsonReader} and {@link
 * DocumentWriter}.
 */
final class SqsMessages {
  /** Apart from a message's body. Limits on the parts of a larger request are left to Jackson. */
  private static final int REQUEST_BYTES = 2_048;

  /** No number of so many digits overflows an int. */
  private static final int NUMBER_DIGITS = 9;

  // The sizes of answers without bodies and attributes.
  private static final int EMPTY_BYTES = 16;
  private static final int SENT_BYTES = 136;
  private static final int RECEIVED_BYTES = 208;

  private SqsMessages() {}

  /** Returns what {@link JsonReader} would, or null if that has to read the document. */
  static com.google.protobuf.@Nullable Message read(
      byte[] document, ShapePlan plan, com.google.protobuf.Message prototype) {
    boolean isFrequent =
        prototype instanceof SendMessageRequest
            || prototype instanceof ReceiveMessageRequest
            || prototype instanceof DeleteMessageRequest;
    if (!isFrequent) {
      return null;
    }
    JsonScanner in = new JsonScanner(document);
    var request = prototype.newBuilderForType();
    try {
      int opened = in.enter(in.peek(), Kind.MAP);
      int bodyBytes = 0;
      for (int i = 0; in.next(opened, i); i++) {
        Member member = in.member(plan);
        int start = in.at;
        if (member == null || !readMember(in, member, request)) {
          return null;
        }
        bodyBytes += member.jsonName().equals("MessageBody") ? in.at - start : 0;
        if (in.at - bodyBytes > REQUEST_BYTES) {
          return null;
        }
      }
      return in.isAtEnd() ? request.build() : null;
    } catch (TernException unusual) {
      return null;
    }
  }

  private static boolean readMember(
      JsonScanner in, Member member, com.google.protobuf.Message.Builder request) {
    if (request instanceof SendMessageRequest.Builder send) {
      return readSend(in, member, send);
    }
    return request instanceof ReceiveMessageRequest.Builder receive
        ? readReceive(in, member, receive)
        : readDelete(in, member, (DeleteMessageRequest.Builder) request);
  }

  private static boolean readSend(
      JsonScanner in, Member member, SendMessageRequest.Builder request) {
    switch (member.number()) {
      case SendMessageRequest.QUEUE_URL_FIELD_NUMBER -> request.setQueueUrl(in.text());
      case SendMessageRequest.MESSAGE_BODY_FIELD_NUMBER -> request.setMessageBody(in.text());
      case SendMessageRequest.MESSAGE_GROUP_ID_FIELD_NUMBER -> request.setMessageGroupId(in.text());
      case SendMessageRequest.MESSAGE_DEDUPLICATION_ID_FIELD_NUMBER ->
          request.setMessageDeduplicationId(in.text());
      case SendMessageRequest.DELAY_SECONDS_FIELD_NUMBER ->
          request.setDelaySeconds(smallNumber(in));
      case SendMessageRequest.MESSAGE_ATTRIBUTES_FIELD_NUMBER,
          SendMessageRequest.MESSAGE_SYSTEM_ATTRIBUTES_FIELD_NUMBER ->
          in.readMember(member, request);
      default -> {
        return false;
      }
    }
    return true;
  }

  private static boolean readReceive(
      JsonScanner in, Member member, ReceiveMessageRequest.Builder request) {
    switch (member.number()) {
      case ReceiveMessageRequest.QUEUE_URL_FIELD_NUMBER -> request.setQueueUrl(in.text());
      case ReceiveMessageRequest.RECEIVE_REQUEST_ATTEMPT_ID_FIELD_NUMBER ->
          request.setReceiveRequestAttemptId(in.text());
      case ReceiveMessageRequest.MAX_NUMBER_OF_MESSAGES_FIELD_NUMBER ->
          request.setMaxNumberOfMessages(smallNumber(in));
      case ReceiveMessageRequest.VISIBILITY_TIMEOUT_FIELD_NUMBER ->
          request.setVisibilityTimeout(smallNumber(in));
      case ReceiveMessageRequest.WAIT_TIME_SECONDS_FIELD_NUMBER ->
          request.setWaitTimeSeconds(smallNumber(in));
      case ReceiveMessageRequest.ATTRIBUTE_NAMES_FIELD_NUMBER,
          ReceiveMessageRequest.MESSAGE_SYSTEM_ATTRIBUTE_NAMES_FIELD_NUMBER,
          ReceiveMessageRequest.MESSAGE_ATTRIBUTE_NAMES_FIELD_NUMBER ->
          in.readMember(member, request);
      default -> {
        return false;
      }
    }
    return true;
  }

  private static boolean readDelete(
      JsonScanner in, Member member, DeleteMessageRequest.Builder request) {
    switch (member.number()) {
      case DeleteMessageRequest.QUEUE_URL_FIELD_NUMBER -> request.setQueueUrl(in.text());
      case DeleteMessageRequest.RECEIPT_HANDLE_FIELD_NUMBER -> request.setReceiptHandle(in.text());
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Reads digits only. Any other part of a number then fails where a comma is expected. */
  private static int smallNumber(JsonScanner in) {
    if (in.peek() != Kind.NUMBER) {
      throw in.malformed();
    }
    int end = Math.min(in.bytes.length, in.at + (in.bytes[in.at] == '0' ? 1 : NUMBER_DIGITS));
    int number = 0;
    while (in.at < end && in.bytes[in.at] >= '0' && in.bytes[in.at] <= '9') {
      number = 10 * number + in.bytes[in.at++] - '0';
    }
    return number;
  }

  /** A first size for the buffer of any answer. */
  static int expectedBytes(com.google.protobuf.Message answer) {
    if (answer instanceof ReceiveMessageResult received) {
      int bytes = EMPTY_BYTES;
      for (int i = 0; i < received.getMessagesCount(); i++) {
        // A quarter more leaves room for the escapes of a body that is JSON itself.
        bytes += RECEIVED_BYTES + received.getMessages(i).getBodyBytes().size() / 4 * 5;
      }
      return bytes;
    }
    if (answer instanceof SendMessageResult) {
      return SENT_BYTES;
    }
    return answer instanceof DeleteMessageResult ? EMPTY_BYTES : DocumentWriter.USUAL_BYTES;
  }

  /** Writes one member, or omits it if it is absent. False if the caller has to do that. */
  static boolean write(DocumentWriter out, Member member, com.google.protobuf.Message answer) {
    return answer instanceof Message message
        ? writeReceived(out, member, message)
        : answer instanceof SendMessageResult sent && writeSent(out, member, sent);
  }

  private static boolean writeReceived(DocumentWriter out, Member member, Message answer) {
    return switch (member.number()) {
      case Message.MESSAGE_ID_FIELD_NUMBER ->
          !answer.hasMessageId() || text(out, member, answer.getMessageId());
      case Message.RECEIPT_HANDLE_FIELD_NUMBER ->
          !answer.hasReceiptHandle() || text(out, member, answer.getReceiptHandle());
      case Message.MD5_OF_BODY_FIELD_NUMBER ->
          !answer.hasMd5OfBody() || text(out, member, answer.getMd5OfBody());
      case Message.BODY_FIELD_NUMBER ->
          !answer.hasBody() || text(out, member, answer.getBodyBytes());
      case Message.MD5_OF_MESSAGE_ATTRIBUTES_FIELD_NUMBER ->
          !answer.hasMd5OfMessageAttributes()
              || text(out, member, answer.getMd5OfMessageAttributes());
      case Message.ATTRIBUTES_FIELD_NUMBER ->
          answer.getAttributesCount() == 0 || texts(out, member, answer.getAttributesMap());
      case Message.MESSAGE_ATTRIBUTES_FIELD_NUMBER -> answer.getMessageAttributesCount() == 0;
      default -> false;
    };
  }

  private static boolean writeSent(DocumentWriter out, Member member, SendMessageResult answer) {
    return switch (member.number()) {
      case SendMessageResult.MD5_OF_MESSAGE_BODY_FIELD_NUMBER ->
          !answer.hasMd5OfMessageBody() || text(out, member, answer.getMd5OfMessageBody());
      case SendMessageResult.MD5_OF_MESSAGE_ATTRIBUTES_FIELD_NUMBER ->
          !answer.hasMd5OfMessageAttributes()
              || text(out, member, answer.getMd5OfMessageAttributes());
      case SendMessageResult.MD5_OF_MESSAGE_SYSTEM_ATTRIBUTES_FIELD_NUMBER ->
          !answer.hasMd5OfMessageSystemAttributes()
              || text(out, member, answer.getMd5OfMessageSystemAttributes());
      case SendMessageResult.MESSAGE_ID_FIELD_NUMBER ->
          !answer.hasMessageId() || text(out, member, answer.getMessageId());
      case SendMessageResult.SEQUENCE_NUMBER_FIELD_NUMBER ->
          !answer.hasSequenceNumber() || text(out, member, answer.getSequenceNumber());
      default -> false;
    };
  }

  private static boolean text(DocumentWriter out, Member member, String value) {
    out.key(member);
    out.text(value);
    return true;
  }

  private static boolean text(DocumentWriter out, Member member, ByteString utf8) {
    out.key(member);
    out.text(utf8.toByteArray());
    return true;
  }

  private static boolean texts(DocumentWriter out, Member member, Map<String, String> values) {
    out.key(member);
    out.startObject();
    values.forEach(out::member);
    out.endObject();
    return true;
  }
}

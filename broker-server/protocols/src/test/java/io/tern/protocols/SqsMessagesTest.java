package io.tern.protocols;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.tern.property.Input;
import io.tern.property.Property;
import io.tern.proto.sqs.ReceiveMessageResult;
import io.tern.proto.sqs.SendMessageResult;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The direct path reads and writes exactly what the general one does. */
class SqsMessagesTest {
  private final OperationTable table = OperationTable.sqs();
  private final JsonReader general = new JsonReader();

  @Test
  void sends() {
    assertReadAlike(
        "SendMessage",
        "{'QueueUrl': 'a\\/b', 'MessageBody':'{\\'é😀\\':\\n\\ud83d\\ude00\\\\','DelaySeconds':10}");
    assertReadAlike(
        "SendMessage", "{'MessageGroupId':'g','MessageDeduplicationId':'','MessageGroupId':'h'}");
  }

  @Test
  void sendsWithAttributes() {
    assertReadAlike(
        "SendMessage",
        "{'MessageBody':'\\u00e9\\u20acé\\ud800','MessageAttributes':{'a':{'DataType':'S','StringValue':'v'},"
            + "'b':{'BinaryValue':'YQ=='},'c':null},'MessageSystemAttributes':{'t':{}}}");
  }

  @Test
  void largeBodies() {
    String body = "é \\\"plain for a while\\\"\\n\\u00e9\\ud83d\\ude00".repeat(10_000);
    byte[] document = ("{\"MessageBody\":\"" + body + "\"}").getBytes(UTF_8);
    assertThat(compare(Objects.requireNonNull(table.byAction("SendMessage")), document)).isTrue();
  }

  @Test
  void receives() {
    assertReadAlike(
        "ReceiveMessage",
        "{'QueueUrl':'q','MaxNumberOfMessages': 999999999 ,'WaitTimeSeconds':0,'VisibilityTimeout':300}");
    assertReadAlike(
        "ReceiveMessage",
        "{'AttributeNames':['a'],'AttributeNames':['All', null,'b'],'MessageAttributeNames':[],"
            + "'MessageSystemAttributeNames':null,'ReceiveRequestAttemptId':'i'}");
  }

  @Test
  void deletes() {
    assertReadAlike("DeleteMessage", " { 'QueueUrl' : 'q','ReceiptHandle':'a+b='}\n");
  }

  @Property
  void answers(Input in) throws IOException {
    assertWrittenAlike("SendMessage", SendMessageResult.getDefaultInstance(), in.seed());
    assertWrittenAlike("ReceiveMessage", ReceiveMessageResult.getDefaultInstance(), in.seed());
  }

  private void assertWrittenAlike(String action, Message prototype, long seed) throws IOException {
    ShapePlan plan = Objects.requireNonNull(table.byAction(action)).responsePlan();
    Message answer = new AnyMessage(seed).of(prototype, plan);
    JsonWriter direct = new JsonWriter(SqsMessages.expectedBytes(answer));
    JsonWriter reflective = new JsonWriter();

    direct.shape(plan, answer);
    reflective.shape(
        plan, DynamicMessage.parseFrom(answer.getDescriptorForType(), answer.toByteString()));

    assertThat(direct.toByteArray()).isEqualTo(reflective.toByteArray());
  }

  /** Also tries every truncation, and every value of every byte. */
  private void assertReadAlike(String action, String text) {
    Operation operation = Objects.requireNonNull(table.byAction(action));
    byte[] document = text.replace('\'', '"').getBytes(UTF_8);
    assertThat(compare(operation, document)).as("takes the direct path").isTrue();
    for (int at = 0; at < document.length; at++) {
      compare(operation, Arrays.copyOf(document, at));
      byte[] changed = document.clone();
      for (int value = 0; value < 256; value++) {
        changed[at] = (byte) value;
        compare(operation, changed);
      }
    }
  }

  private boolean compare(Operation operation, byte[] document) {
    Message direct =
        SqsMessages.read(document, operation.requestPlan(), operation.requestPrototype());
    if (direct != null) {
      assertThat(direct)
          .isEqualTo(general.read(document, operation.requestPlan(), operation.requestPrototype()));
    }
    return direct != null;
  }
}

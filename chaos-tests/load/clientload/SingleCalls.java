package clientload;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.tern.client.TernClient;
import io.tern.command.bench.MessageCycle;
import io.tern.proto.sqs.DeleteMessageRequest;
import io.tern.proto.sqs.ReceiveMessageRequest;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends, receives and deletes with one gRPC call for each step, as the sweep does with HTTP. */
final class SingleCalls {
  private SingleCalls() {}

  /** Returns a line of JSON. A call that fails, or a missing message, ends it with an exception. */
  static String run(TernClient client, String url, MessageCycle.Shape shape, double seconds) {
    String body = "x".repeat(shape.bodyCharacters());
    var send = SendMessageRequest.newBuilder().setQueueUrl(url).setMessageBody(body).build();
    var receive = ReceiveMessageRequest.newBuilder().setQueueUrl(url).setWaitTimeSeconds(5).build();
    var delete = DeleteMessageRequest.newBuilder().setQueueUrl(url);
    long messages = 0;
    for (long began = System.nanoTime(); System.nanoTime() - began < seconds * 1e9; ) {
      int count = shape.messages();
      all(client, SqsGrpc.getSendMessageMethod(), Collections.nCopies(count, send));
      List<DeleteMessageRequest> deletes =
          all(client, SqsGrpc.getReceiveMessageMethod(), Collections.nCopies(count, receive))
              .stream()
              .map(each -> delete.setReceiptHandle(each.getMessages(0).getReceiptHandle()).build())
              .toList();
      messages += all(client, SqsGrpc.getDeleteMessageMethod(), deletes).size();
    }
    return "{\"msgs\":" + messages + ",\"errors\":0,\"lost\":0}";
  }

  private static <Q extends Message, A extends Message> List<A> all(
      TernClient client, MethodDescriptor<Q, A> method, List<Q> requests) {
    var answers = requests.stream().map(each -> client.callAsync(method, each)).toList();
    return answers.stream().map(CompletableFuture::join).toList();
  }
}

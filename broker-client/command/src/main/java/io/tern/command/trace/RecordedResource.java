package io.tern.command.trace;

import io.tern.command.output.Answer;
import io.tern.command.rpc.Question;
import io.tern.proto.trace.RecordQueueRequest;
import io.tern.proto.trace.RecordTopicRequest;
import io.tern.proto.trace.Recording;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.TopicNames;
import picocli.CommandLine;

/** The queue or topic whose recording a command starts or stops. */
final class RecordedResource {
  @CommandLine.Option(names = "--queue", paramLabel = "NAME", description = "The name of a queue.")
  private String queue = "";

  @CommandLine.Option(
      names = "--topic",
      paramLabel = "NAME",
      description = "The name or ARN of a topic.")
  private String topic = "";

  /** Records it for this long from now; 0 stops. */
  Question recordFor(int seconds) {
    if (queue.isEmpty() == topic.isEmpty()) {
      throw CommandFailure.usage("give either --queue or --topic");
    }
    return session -> {
      Recording recording =
          topic.isEmpty()
              ? session
                  .trace()
                  .recordQueue(
                      RecordQueueRequest.newBuilder()
                          .setQueueUrl(QueueNames.url(session, queue))
                          .setSeconds(seconds)
                          .build())
                  .getRecording()
              : session
                  .trace()
                  .recordTopic(
                      RecordTopicRequest.newBuilder()
                          .setTopicArn(TopicNames.arn(session, topic))
                          .setSeconds(seconds)
                          .build())
                  .getRecording();
      String stopped =
          recording.getStartMillis() == recording.getEndMillis()
              ? "no recording was running for "
              : "stopped recording ";
      return Answer.of(
          seconds == 0
              ? stopped + recording.getArn()
              : "recording "
                  + recording.getArn()
                  + " until "
                  + ShownTrace.time(recording.getEndMillis()),
          ListRecordings.value(recording));
    };
  }
}

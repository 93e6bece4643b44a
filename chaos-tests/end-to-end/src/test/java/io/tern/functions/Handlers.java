package io.tern.functions;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestHandler;
import com.amazonaws.services.lambda.runtime.events.KinesisEvent;
import com.amazonaws.services.lambda.runtime.events.SQSBatchResponse;
import com.amazonaws.services.lambda.runtime.events.SQSEvent;
import com.amazonaws.services.lambda.runtime.events.StreamsEventResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * Handlers for a {@link RealFunction}, written with AWS's event classes. They print "processed
 * BODY" for each record, report the body "refuse" as failed, and throw at the body "throw".
 */
public final class Handlers {
  private Handlers() {}

  /** For a queue. */
  public static final class OfQueue implements RequestHandler<SQSEvent, SQSBatchResponse> {
    @Override
    public SQSBatchResponse handleRequest(SQSEvent event, Context context) {
      List<SQSBatchResponse.BatchItemFailure> failures = new ArrayList<>();
      for (SQSEvent.SQSMessage message : event.getRecords()) {
        if (!process(message.getBody())) {
          failures.add(new SQSBatchResponse.BatchItemFailure(message.getMessageId()));
        }
      }
      return new SQSBatchResponse(failures);
    }
  }

  /** For a stream. */
  public static final class OfStream implements RequestHandler<KinesisEvent, StreamsEventResponse> {
    @Override
    public StreamsEventResponse handleRequest(KinesisEvent event, Context context) {
      for (KinesisEvent.KinesisEventRecord each : event.getRecords()) {
        KinesisEvent.Record record = each.getKinesis();
        if (!process(UTF_8.decode(record.getData()).toString())) {
          return new StreamsEventResponse(
              List.of(new StreamsEventResponse.BatchItemFailure(record.getSequenceNumber())));
        }
      }
      return new StreamsEventResponse(List.of());
    }
  }

  static boolean process(String body) {
    if (body.equals("throw")) {
      throw new IllegalStateException();
    }
    if (body.equals("refuse")) {
      return false;
    }
    System.out.println("processed " + body);
    return true;
  }
}

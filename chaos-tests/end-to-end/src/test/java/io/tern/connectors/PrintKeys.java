package io.tern.connectors;

import com.amazonaws.services.lambda.runtime.Context;
import com.amazonaws.services.lambda.runtime.RequestHandler;
import com.amazonaws.services.lambda.runtime.events.S3Event;
import com.amazonaws.services.lambda.runtime.events.SQSEvent;
import com.amazonaws.services.lambda.runtime.serialization.PojoSerializer;
import com.amazonaws.services.lambda.runtime.serialization.events.LambdaEventSerializers;

/** A function as it would be written for S3: it reads each message with AWS's own event classes. */
public final class PrintKeys implements RequestHandler<SQSEvent, String> {
  private final PojoSerializer<S3Event> events =
      LambdaEventSerializers.serializerFor(S3Event.class, PrintKeys.class.getClassLoader());

  @Override
  public String handleRequest(SQSEvent batch, Context context) {
    for (SQSEvent.SQSMessage message : batch.getRecords()) {
      for (var record : events.fromJson(message.getBody()).getRecords()) {
        System.out.println(
            record.getEventName() + " " + record.getS3().getObject().getUrlDecodedKey());
      }
    }
    return "done";
  }
}

package io.tern.command.firehose;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.Seconds;
import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.proto.firehose.BufferingHints;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern firehose create}. */
@CommandLine.Command(
    name = "create",
    description = {
      "Creates a delivery stream that writes to a bucket.",
      "For other destinations and for processing, use a definitions file or the Firehose API."
    },
    footer = {
      "  tern firehose create logs --bucket archive --prefix logs/ --compression GZIP",
      "  tern firehose create click-archive --bucket archive --stream clicks --interval 1m"
    })
public final class CreateDeliveryStream implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The name of the delivery stream.")
  private String name = "";

  @CommandLine.Option(
      names = "--bucket",
      required = true,
      paramLabel = "BUCKET",
      description = "The name of a bucket in the store that the nodes have as --firehose-store.")
  private String bucket = "";

  @CommandLine.Option(
      names = "--stream",
      paramLabel = "STREAM",
      description = "Reads this Kinesis stream. Without it, records are put directly.")
  private String stream = "";

  @CommandLine.Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "The prefix of the object names.")
  private String prefix = "";

  @CommandLine.Option(
      names = "--compression",
      paramLabel = "FORMAT",
      defaultValue = "UNCOMPRESSED",
      description = "UNCOMPRESSED, GZIP, ZIP, Snappy or HADOOP_SNAPPY (default: ${DEFAULT-VALUE}).")
  private String compression = "";

  @CommandLine.Option(
      names = "--size",
      paramLabel = "MIB",
      defaultValue = "5",
      description = "A batch is written when it has this many MiB (default: ${DEFAULT-VALUE}).")
  private int sizeMebibytes;

  @CommandLine.Option(
      names = "--interval",
      paramLabel = "DURATION",
      defaultValue = "5m",
      converter = Seconds.Converter.class,
      description =
          "A batch is written when its oldest record has this age (default: ${DEFAULT-VALUE}).")
  private Seconds interval = new Seconds(0);

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CreateDeliveryStream(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    CreateDeliveryStreamRequest.Builder request =
        CreateDeliveryStreamRequest.newBuilder().setDeliveryStreamName(name);
    request
        .getExtendedS3DestinationConfigurationBuilder()
        .setRoleArn(DeliveryStreamSetup.ANY_ROLE)
        .setBucketArn("arn:aws:s3:::" + bucket)
        .setPrefix(prefix)
        .setCompressionFormat(compression)
        .setBufferingHints(
            BufferingHints.newBuilder()
                .setSizeInMbs(sizeMebibytes)
                .setIntervalInSeconds(interval.count()));
    return client.ask(
        console,
        session -> {
          String arn = new DeliveryStreamSetup(request.build(), stream).create(session);
          return Answer.of(arn, Value.fields().with("name", name).with("arn", arn));
        });
  }
}

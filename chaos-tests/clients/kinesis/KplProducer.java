import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.Future;
import software.amazon.kinesis.producer.KinesisProducer;
import software.amazon.kinesis.producer.KinesisProducerConfiguration;

/** Writes each line of its input with KPL. Arguments: HOST PORT CA_FILE STREAM. */
public final class KplProducer {
  public static void main(String[] arguments) throws Exception {
    String host = arguments[0];
    int port = Integer.parseInt(arguments[1]);
    String caFile = arguments[2];
    KinesisProducerConfiguration config =
        new KinesisProducerConfiguration()
            .setRegion("us-east-1")
            .setKinesisEndpoint(host).setKinesisPort(port)
            .setCloudwatchEndpoint(host).setCloudwatchPort(port)
            .setStsEndpoint(host).setStsPort(port)
            .setCaCertFile(caFile);
    // On a busy machine, many TLS handshakes that time out and start again only slow each other.
    config.setMaxConnections(2).setConnectTimeout(60_000).setRequestTimeout(60_000);
    KinesisProducer producer =
        new KinesisProducer(config.setMetricsUploadDelay(10_000).setRecordTtl(300_000));
    try (Scanner input = new Scanner(System.in, StandardCharsets.UTF_8)) {
      List<Future<?>> results = new ArrayList<>();
      while (input.hasNextLine()) {
        String line = input.nextLine();
        results.add(producer.addUserRecord(arguments[3], line, StandardCharsets.UTF_8.encode(line)));
      }
      for (Future<?> result : results) {
        result.get();
      }
    } finally {
      producer.destroy();
    }
  }
}

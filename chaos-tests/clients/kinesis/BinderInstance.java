import io.awspring.cloud.kinesis.integration.KinesisHeaders;
import io.micrometer.observation.ObservationRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import java.util.function.Consumer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.context.annotation.Bean;
import org.springframework.messaging.Message;

/**
 * A Spring Cloud Stream program that knows of Tern only what application.properties says. It
 * consumes a stream, and sends each line of its input to that stream.
 */
@EnableAutoConfiguration
public class BinderInstance {
  public static void main(String[] arguments) {
    StreamBridge bridge =
        SpringApplication.run(BinderInstance.class, arguments).getBean(StreamBridge.class);
    for (Scanner input = new Scanner(System.in, StandardCharsets.UTF_8); input.hasNextLine(); ) {
      bridge.send("orders-out-0", input.nextLine());
    }
    Runtime.getRuntime().halt(0);
  }

  /** The binder needs one, and this program has no Actuator that would provide it. */
  @Bean
  ObservationRegistry observations() {
    return ObservationRegistry.NOOP;
  }

  @Bean
  Consumer<Message<String>> orders(@Value("${instance}") String instance) {
    Journal journal = new Journal("orders", instance);
    return message ->
        journal.add(
            message.getHeaders().get(KinesisHeaders.SHARD, String.class),
            message.getHeaders().get(KinesisHeaders.RECEIVED_SEQUENCE_NUMBER, String.class),
            0,
            message.getPayload());
  }
}

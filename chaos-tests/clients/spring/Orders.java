import io.awspring.cloud.sqs.operations.SqsTemplate;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** A program that knows of its broker only what application.properties says. Run by a walk. */
@EnableAutoConfiguration
public class Orders {
  public static void main(String[] arguments) {
    try (var program = SpringApplication.run(Orders.class, arguments)) {
      program.getBean(SqsTemplate.class).send("orders", "one tea, please");
    }
  }
}

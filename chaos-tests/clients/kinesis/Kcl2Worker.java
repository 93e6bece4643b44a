import java.io.IOException;
import software.amazon.kinesis.common.ConfigsBuilder;

/** Runs {@link Workers} with KCL 2. */
public final class Kcl2Worker {
  public static void main(String[] arguments) throws IOException {
    Workers.run(arguments, ConfigsBuilder::leaseManagementConfig);
  }
}

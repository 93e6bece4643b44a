import io.tern.junit.TernTest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Notes the processes of its node, and ends its JVM as kill -9 does: without shutdown hooks. */
@TernTest
class KilledTest {
  @Test
  void halts() throws Exception {
    Files.write(
        Path.of("children"),
        ProcessHandle.current().descendants().map(child -> "" + child.pid()).toList());
    Runtime.getRuntime().halt(137);
  }
}

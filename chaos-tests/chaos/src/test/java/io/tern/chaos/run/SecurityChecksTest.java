package io.tern.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.tern.chaos.Security;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seeds choose every kind of cluster, and the checks of secured clusters can fail. */
class SecurityChecksTest {
  private static final String BODY = "standard-send-0:17:standard-1-q0:abc";
  private static final Call SEND = new Call.Send("standard-1-q0", BODY, 0, null, null);

  private final Recorder recorder = new Recorder();

  @Test
  void consecutiveSeedsChooseEveryKindOfCluster() {
    List<Security> kinds = LongStream.range(100, 107).mapToObj(Security::ofSeed).toList();

    assertThat(kinds)
        .allMatch(kind -> Security.parse(kind.toString()).equals(kind))
        .extracting(Security::toString)
        .containsOnly(
            "none", "authentication", "tls", "encryption", "authentication+tls+encryption");
  }

  @Test
  void aMisspelledFeatureIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Security.parse("tls,encrypted"))
        .withMessageContaining("encryption");
  }

  @Test
  void aRejectedKeyIsAViolationAndAnUnavailableNodeIsNot() {
    recorder.begin("w", "c", "n1").notOk(Outcome.UNKNOWN, "503 ServiceUnavailable: wait", SEND);
    recorder.begin("w", "c", "n2").notOk(Outcome.FAIL, "403 InvalidClientTokenId: unknown", SEND);

    assertThat(SecurityChecks.authentication(recorder.history()).violations())
        .singleElement()
        .asString()
        .contains("at n2");
  }

  @Test
  void aBodyInALogIsAViolation(@TempDir Path data) throws IOException {
    recorder.begin("w", "c", "n1").ok(SEND, new Answer.Stored("id", null, null));
    Path logs = Files.createDirectories(data.resolve("raft/group/current"));
    Files.writeString(logs.resolve("log_0-9"), "something else");
    Files.writeString(logs.resolve("log_inprogress_10"), "entry " + BODY);

    assertThat(SecurityChecks.encryption(recorder.history(), List.of(data)).violations())
        .singleElement()
        .asString()
        .endsWith("log_inprogress_10");
  }
}

package io.tern.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that {@code --credentials} is given. */
class CredentialsTest {
  private static final String PROFILES =
      """
      [before]
      aws_access_key_id = FIRST
      aws_secret_access_key = first
      [default]
      aws_access_key_id = KEY
      aws_secret_access_key = a/b+c=
      [ profile after ] ; temporary
      aws_access_key_id = LAST
      aws_secret_access_key = last
      aws_session_token = token==
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        PROFILES,
        "created key KEY\nAWS_ACCESS_KEY_ID=KEY\nAWS_SECRET_ACCESS_KEY=a/b+c=",
        "export AWS_ACCESS_KEY_ID='KEY' # ours\nexport AWS_SECRET_ACCESS_KEY=\"a/b+c=\"\n",
        "aws_access_key_id=KEY\naws_secret_access_key=a/b+c=\n",
        """
        \uFEFF[only]\r
        aws_access_key_id\t=\tKEY # ours\r
        aws_secret_access_key = a/b+c=\r
        ; aws_access_key_id = OLD\r
        """
      })
  void shellLinesAndTheFileOfAwsAreRead(String text, @TempDir Path folder) throws IOException {
    assertThat(Credentials.of(Files.writeString(folder.resolve("file"), text), Map.of()))
        .isEqualTo(new Credentials("KEY", "a/b+c=", ""));
  }

  @Test
  void theEnvironmentChoosesTheProfile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("credentials"), PROFILES);
    assertThat(Credentials.of(file, Map.of("AWS_PROFILE", "after")))
        .isEqualTo(new Credentials("LAST", "last", "token=="));
    assertThatThrownBy(() -> Credentials.of(file, Map.of("AWS_PROFILE", "other")))
        .hasMessageEndingWith(
            "no profile 'other'; set AWS_PROFILE to one of: before, default, after");
  }

  @Test
  void anEncryptedRootKeyIsNoticed(@TempDir Path folder) throws IOException {
    Path plain = folder.resolve("root-key");
    assertThatThrownBy(() -> Credentials.of(plain, Map.of()))
        .hasMessageEndingWith("does not exist");
    Path encrypted = Files.writeString(folder.resolve("root-key.sealed"), "1:abc=");
    for (Path given : List.of(plain, encrypted)) {
      assertThatThrownBy(() -> Credentials.of(given, Map.of()))
          .hasMessageContainingAll(encrypted.toString(), "tern cluster root-key");
    }
  }
}

package io.tern.node.kinesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.config.WallClock;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.TestStreams;
import io.tern.proto.streams.Position;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** What clients carry from one call to the next: iterators, page tokens and sequence numbers. */
class TokensTest {
  private static final long START = 1_421_889_722_000L;
  private static final StreamName NAME = new StreamName("r", "000000000000", "s".repeat(128));
  private static final KinesisStream STREAM = TestStreams.created(NAME, START);

  private record StoppedClock(long wallMillis, long monotonicNanos) implements WallClock {}

  private static ShardIterators iterators(int key, long nowMillis) {
    return new ShardIterators(Bytes.of(new byte[] {(byte) key}), new StoppedClock(nowMillis, 0));
  }

  @Test
  void anIteratorIsValidForFiveMinutesInItsOwnCluster() {
    String text = iterators(1, START).write(STREAM, 0, Position.newBuilder().setNumber(9).build());

    assertThat(text.length()).isLessThanOrEqualTo(512);
    assertThat(iterators(1, START + 300_000).read(text).getPosition().getNumber()).isEqualTo(9);
    assertThatThrownBy(() -> iterators(1, START + 300_001).read(text))
        .isInstanceOfSatisfying(
            TernException.class,
            error -> assertThat(error.code()).isEqualTo(KinesisError.EXPIRED_ITERATOR))
        .hasMessageContaining("created at time Thu Jan 22 01:22:02 UTC 2015");
    assertThatThrownBy(() -> iterators(2, START).read(text))
        .hasMessageContaining("Invalid ShardIterator.");
  }

  @Test
  void everyIteratorHasTheMacThatReleasedVersionsExpect() throws GeneralSecurityException {
    ShardIterators iterators = iterators(1, START);
    for (int shard = 0; shard < 3; shard++) {
      byte[] token =
          Base64.getDecoder().decode(iterators.write(STREAM, shard, Position.getDefaultInstance()));
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(new byte[] {1}, "HmacSHA256"));
      mac.update("shard iterator".getBytes(StandardCharsets.UTF_8));
      mac.update(token, 0, token.length - 16);

      assertThat(token).endsWith(Arrays.copyOf(mac.doFinal(), 16));
    }
  }

  @Test
  void aPageTokenIsValidForFiveMinutesForItsOperationAndStream() {
    PageToken token = new PageToken("ListShards", NAME, STREAM.id() + 1, "a", "b", 3, START);

    assertThat(PageToken.read("ListShards", token.text(), START + 300_000)).isEqualTo(token);
    assertThatThrownBy(() -> PageToken.read("ListShards", token.text(), START + 300_001))
        .hasMessageContaining("expired");
    assertThatThrownBy(() -> PageToken.parse("ListStreams", token.text()))
        .hasMessageContaining("Invalid NextToken.");
    assertThatThrownBy(() -> token.checkStream(STREAM)).hasMessageContaining("not found");
  }

  @Test
  void aNumberForOrderingMayBeInTheFutureOnlyIfTheStreamIssuedIt() {
    long seconds = START / 1_000;

    assertThat(canPrecede(new SequenceNumber(1, 0, 5, seconds).text())).isTrue();
    assertThat(canPrecede(new SequenceNumber(1, 0, 5, seconds + 2).text())).isFalse();
    assertThat(canPrecede(new SequenceNumber(seconds, 0, 5, seconds + 2).text())).isTrue();
    assertThat(canPrecede("0")).isTrue();
    assertThat(canPrecede("9".repeat(60))).isFalse();
  }

  private static boolean canPrecede(String number) {
    return SequenceNumber.canPrecede(number, STREAM, START);
  }
}

package io.tern.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How often an identity provider is asked for its keys. */
class ProviderKeysTest {
  private static final String KEYS =
      "{\"keys\":[{\"kid\":\"one\",\"crv\":\"P-256\",\"x\":\"AQ\",\"y\":\"AQ\"}]}";

  private final StillClock clock = new StillClock();
  private final List<CompletableFuture<String>> fetches = new ArrayList<>();
  private final ProviderKeys keys =
      new ProviderKeys(
          _ -> {
            fetches.add(new CompletableFuture<>());
            return fetches.getLast();
          },
          clock);

  @Test
  void allWaitForOneFetchAndShareItsFailure() {
    assertThat(keys.of("issuer", "one")).isSameAs(keys.of("issuer", "two"));
    fetches.getLast().complete("<html>");
    assertThatThrownBy(keys.of("issuer", "one")::join).hasMessageContaining("cannot be reached");
    assertThat(fetches).hasSize(1);
  }

  @Test
  void keysOutlastAnOutageButNotTheirWithdrawal() {
    assertThat(keys.of("issuer", "one")).isNotDone();
    fetches.getLast().complete(KEYS);
    assertThat(has("two")).isFalse();
    assertThat(fetches).hasSize(1);
    clock.pass(Duration.ofHours(1));
    assertThat(has("one")).isTrue();
    fetches.getLast().completeExceptionally(new IOException("away"));
    clock.pass(Duration.ofMinutes(1));
    assertThat(has("one")).isTrue();
    fetches.getLast().complete("{\"keys\":[]}");
    assertThat(has("one")).isFalse();
  }

  private boolean has(String id) {
    return keys.of("issuer", id).resultNow().has(id);
  }
}

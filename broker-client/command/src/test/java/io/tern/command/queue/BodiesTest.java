package io.tern.command.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.support.CommandFailure;
import io.tern.support.rpc.RpcLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is a message when people pipe lines or ask for copies. */
class BodiesTest {
  @Test
  void everyLineIsAMessageAndEmptyOnesAreNone() throws IOException {
    assertThat(all(lines("a\n\nb \r\nlast, \u00E9"))).containsExactly("a", "b ", "last, \u00E9");
    assertThat(all(lines(""))).isEmpty();
  }

  @Test
  void aLineLargerThanAnyMessageIsRefusedBeforeItIsRead() {
    Bodies bodies = lines("x".repeat(RpcLimits.BODY_BYTES + 1));
    assertThatThrownBy(bodies::next).isInstanceOf(CommandFailure.class);
  }

  @Test
  void aMarkIsNoPartOfAMessageAndOtherEncodingsAreRefused() throws IOException {
    assertThat(all(lines("\uFEFFone\r\ntwo"))).containsExactly("one", "two");
    Bodies latin =
        Bodies.lines(
            new ByteArrayInputStream("tea\nK\u00F6ln\n".getBytes(StandardCharsets.ISO_8859_1)));
    assertThat(latin.next()).isEqualTo("tea");
    assertThatThrownBy(latin::next).hasMessageContaining("line 2 is not text in UTF-8");
  }

  @Test
  void copiesAreCounted() throws IOException {
    Bodies copies = Bodies.copies("a", 3);
    assertThat(copies.count()).isEqualTo(3);
    assertThat(all(copies)).containsExactly("a", "a", "a");
  }

  private static Bodies lines(String text) {
    return Bodies.lines(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static List<String> all(Bodies bodies) throws IOException {
    List<String> all = new ArrayList<>();
    for (String body = bodies.next(); body != null; body = bodies.next()) {
      all.add(body);
    }
    return all;
  }
}

package io.tern.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tern.proto.content.ContentAttribute;
import io.tern.proto.content.MessageContent;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a search finds, and that no body makes it fail. */
class MessageSearchTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TÉA                      | one téa                           | true
          t.a                      | tea                               | false
          a=1                      | b=2&a=1                           | true
          a.b = 17                 | {"x":{"b":1},"a":{"b":17}}        | true
          $.a.b == 17              | {"a":{"b":"17"}}                  | true
          b = 17                   | {"a":{"b":17}}                    | false
          a = 1                    | {"a":17}                          | false
          a = 1                    | {"a":1.0}                         | true
          a = "1"                  | {"a":1}                           | false
          a = 12345678901234567890 | {"a":12345678901234567891}        | false
          a = 1                    | {"a":1e99999999999}               | false
          a = null                 | {"a":{},"a":null}                 | true
          a.b = green tea          | {"a":[{"b":1},{"b":"green tea"}]} | true
          a[0] = 2                 | {"a":[1,2]}                       | false
          a[1] = 2                 | {"a":[1,2]}                       | true
          a = 2                    | {"Message":"{\\"a\\":2}"}         | true
          in.a = 2                 | {"in":"{\\"a\\":2}"}              | true
          a = 2                    | {"a":[1,                          | false
          kind = urgent            | nothing                           | true
          kind = urg               | nothing                           | false
          URG                      | nothing                           | true
          table-7                  | nothing                           | true
          """)
  void finds(String asked, String body, boolean found) {
    assertThat(new MessageSearch(asked).finds(message(body), "table-7")).isEqualTo(found);
  }

  @Test
  void aMessageIsFoundByItsId() {
    assertThat(new MessageSearch(new UUID(0, 7).toString()).finds(message("tea"), "")).isTrue();
  }

  @Test
  void aDeepBodyIsPassedBy() {
    assertThat(new MessageSearch("a = 1").finds(message("[".repeat(500_000)), "")).isFalse();
  }

  private static MessageContent message(String body) {
    return MessageContent.newBuilder()
        .setIdLow(7)
        .setBodyUtf8(ByteString.copyFromUtf8(body))
        .addAttributes(ContentAttribute.newBuilder().setName("kind").setText("urgent"))
        .build();
  }
}

package io.tern.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.tern.proto.content.ContentAttribute;
import io.tern.proto.content.MessageContent;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a search finds, and that no body makes it fail. */
class MessageSearchTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          TÉA                      | one téa                           | true
          t.a                      | tea                               | false
          a=1                      | b=2&a=1                           | true
          a=17                     | a=170&b=1                         | false
          a=17                     | a=17.5 extra=17                   | false
          a = 17                   | a = 170, then a = 17.             | true
          a=17                     | {"a":18,"url":"/o?a=175"}         | false
          'a=17'                   | a=170                             | true
          salt and pepper and sent < 2000-01-01T00:00:00Z | pepper and salt | false
          tea or cake and sent > 1970-01-01T00:00:00Z and sent < 2000-01-01T00:00:00Z | tea or cake | true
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
          salt and pepper          | pepper and salt                   | false
          it's tea and it's hot    | it's tea and it's hot             | true
          <b>tea</b>               | a <b>tea</b>                      | true
          a = 1 and b = 2          | {"a":1,"b":2}                     | true
          a = 1 AND b = 2          | {"a":1,"b":3}                     | false
          tea and a = 1            | {"a":1,"b":"green tea"}           | true
          a = "x and y" and b = 2  | {"a":"x and y","b":2}             | true
          a = 'x or y'             | {"a":"x or y"}                    | true
          a = O'Neil               | {"a":"O'Neil"}                    | true
          'a > b'                  | if a > b then                     | true
          'a = 1'                  | {"a":1}                           | false
          token=YWI=               | ?token=YWI=                       | true
          YWJjZA==                 | key YWJjZA==                      | true
          sent >= 1970-01-01T00:00:05Z      | tea                      | true
          sent > 1970-01-01T00:00:05Z       | tea                      | false
          sent < 1970-01-01T01:00:05+01:00  | tea                      | false
          tea and sent <= 1970-01-01T00:00:05Z | tea                   | true
          """)
  void finds(String asked, String body, boolean found) {
    assertThat(isFound(asked, body)).isEqualTo(found);
  }

  @Test
  void aMessageIsFoundByItsId() {
    assertThat(isFound(" " + new UUID(0, 7), "tea")).isTrue();
  }

  @Test
  void aDeepBodyIsPassedBy() {
    assertThat(isFound("a = 1", "[".repeat(500_000))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a = 1 or b = 2",
        "a != 1",
        "a > 1",
        "a>=1",
        "a = 1 and b>1",
        "(a = 1)",
        "a = 1 && b = 2",
        "a = 1 and",
        "and a = 1",
        "a =",
        "a = 1 b = 2",
        "a = \"open",
        "a = 1 and not b",
        "a === 1",
        "sent > yesterday",
        "sent > 2027-01-01"
      })
  void anExpressionThatItDoesNotUnderstandIsRefused(String asked) {
    assertThatThrownBy(() -> new MessageSearch(asked)).isInstanceOf(TernException.class);
  }

  private static boolean isFound(String asked, String body) {
    return new MessageSearch(asked).finds(message(body), "table-7", 5_000, _ -> false);
  }

  private static MessageContent message(String body) {
    return MessageContent.newBuilder()
        .setIdLow(7)
        .setBodyUtf8(ByteString.copyFromUtf8(body))
        .addAttributes(ContentAttribute.newBuilder().setName("kind").setText("urgent"))
        .build();
  }
}

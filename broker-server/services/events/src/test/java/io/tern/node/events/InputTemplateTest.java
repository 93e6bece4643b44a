package io.tern.node.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.targets.RawJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What paths select, and what a template makes of it in each position. */
class InputTemplateTest {
  private static final String EVENT =
      RawJson.compact(
          """
          {"a-b": "t e a", "n": 1.50, "yes": true, "list": ["A", "B"], "map": {"id": "7a", "k": [{"v": 1}, {"v": 2}]},
           "odd": "\\",\\"b\\":<x>\\\\"}
          """);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          $.a-b        | {"a":<x>}     | {"a":"t e a"}
          $.a-b        | {"a":"p/<x>"} | {"a":"p/t e a"}
          $.n          | [<x>,"<x>"]   | [1.50,"1.50"]
          $.yes        | "is <x>"      | "is true"
          $.list       | {"a":<x>}     | {"a":["A","B"]}
          $.list       | "is <x>"      | "is [A,B]"
          $.list[1]    | "\\"<x>\\""   | "\\"B\\""
          $.map        | "is <x>"      | "is {id:7a,k:[{v:1},{v:2}]}"
          $.map.k[*].v | <x>           | [1,2]
          $.none.x     | [<x>,"-<x>"]  | ["","-"]
          $.odd        | {"a":"<x>"}   | {"a":"\\",\\"b\\":<x>\\\\"}
          """)
  void renders(String path, String template, String expected) {
    assertThat(new InputTemplate(template).isValid()).isTrue();
    assertThat(render(path, template)).isEqualTo(expected);
  }

  @Test
  void anObjectCannotBreakOutOfAString() {
    assertThatThrownBy(() -> render("$.map", "{\"a\":\"<x>\"}"))
        .hasMessageContaining("not valid JSON");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "detail", "$.", "$..a", "$[a]", "$a"})
  void isNoPath(String text) {
    assertThat(EventPath.parse(text)).isEmpty();
  }

  private static String render(String path, String template) {
    return new InputTemplate(template)
        .render(_ -> EventPath.parse(path).orElseThrow().select(EVENT));
  }
}

package io.tern.node.jq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries give what jq 1.6 gives, and none runs or grows without end. */
class JqQueryTest {

  @TestFactory
  Stream<DynamicTest> theOutputsAreThoseOfJq() throws IOException {
    List<String> lines;
    try (InputStream cases = JqQueryTest.class.getResourceAsStream("cases.txt")) {
      lines = new String(Objects.requireNonNull(cases).readAllBytes(), UTF_8).lines().toList();
    }
    return IntStream.iterate(2, at -> at < lines.size(), at -> at + 2)
        .mapToObj(at ->
            DynamicTest.dynamicTest(
                lines.get(at),
                () ->
                    assertThat(outputs(lines.get(at), lines.get(1))).isEqualTo(lines.get(at + 1))));
  }

  @Test
  void keysAreTheScalarMembersOfOneObject() throws IOException {
    assertThat(keys("{a, b, c, d, e}", "{\"a\":\"x\",\"b\":7.0,\"c\":true,\"e\":[1]}"))
        .isEqualTo(Map.of("a", "x", "b", "7", "c", "true"));
    for (String query : List.of(".a", "empty", "{a: (1, 2)}")) {
      assertThatThrownBy(() -> keys(query, "{}")).hasMessageContaining("exactly one JSON object");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "def f: f; f",
        "def f(g): f(g | g); f(.)",
        "def f: try f catch f; f",
        "last(repeat(.))",
        "until(false; .)",
        "try (range(1e300) | empty) catch 1",
        "[range(1e9)]",
        "\"x\" * 1e9",
        "reduce range(99) as $i (\"x\"; . + .)",
        "reduce range(99) as $i ([1]; . + .)",
        "reduce range(99) as $i (1; [., .]) | tojson",
        "reduce range(99) as $i (1; [., .]) | . == .",
        "reduce range(99) as $i (1; [., .]) | contains(.)",
        "reduce range(99) as $i (1; {a: ., b: .}) | [..]",
        "reduce range(999) as $i (1; [.]) | tojson",
        "reduce range(99) as $i (\"\\\"\"; tojson)",
        "reduce range(99) as $i (\"x\"; @base64)",
        "\"a\" | test(\"((a{1000}){1000}){1000}\")",
        "\"a\" * 9999 | test(\"(a|aa){1,99}b\")",
        "\"a\" * 9999 | . as $a | gsub(\"a\"; $a)",
        "\"a\" * 50000 | contains(\"a\" * 20000 + \"b\")"
      })
  void aQueryThatWouldNotEndFails(String query) {
    assertThatThrownBy(() -> keys("{k: (" + query + ")}", "{}"))
        .isInstanceOf(JqError.class)
        .hasMessageMatching(
            "the query (did not finish within 20008 steps|recurses deeper than 500 levels)");
  }

  @Test
  void nowIsTheArrivalOfTheRecord() throws IOException {
    assertThat(outputs("now, ([1] | map(now)[0] | todate)", "{}"))
        .isEqualTo("[1565382027.5,\"2019-08-09T20:20:27Z\"]");
  }

  @Test
  void aLargeRecordMayTakeMoreSteps() throws IOException {
    String items = "[" + "1,".repeat(50_000) + "1]";

    assertThat(keys("{n: ([.[]] | length)}", items)).containsEntry("n", "50001");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          {a: .b => unexpected end at character 7
          .a ) => unexpected ')' at character 4
          "abc => a string is not closed
          env.HOME => env/0 is not defined or not supported
          $ENV => $ENV is not defined or not supported
          input => input/0 is not defined or not supported
          (1 as $x | $x), $x => $x is not defined
          .a |= 1 => the assignment operator |= is not supported
          """)
  void aMistakeIsNamed(String query, String message) {
    assertThatThrownBy(() -> new JqQuery(query))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"(", "[", "{a:", "-", "try ", "\"\\(", "reduce ", "def f:"})
  void nestingIsLimited(String opening) {
    assertThatThrownBy(() -> new JqQuery(opening.repeat(5_000)))
        .hasMessageContaining("levels of nesting");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[\\c\\](|)(?!)]",
        "[a",
        "[b-a]",
        "[a&&b]",
        "[[a]]",
        "(?<=a+)",
        "(a)\\1",
        "a*+",
        "\\p{S}",
        "a\\"
      })
  void aRegularExpressionThatIsNotSupportedIsRefused(String pattern) {
    assertThatThrownBy(() -> RegexParser.parse(pattern, false, new Budget(1_000)))
        .hasMessageContaining("is invalid or not supported");
  }

  @Test
  void regularExpressionsMatchAsThoseOfTheJdk() {
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      String pattern = pattern(random, 2);
      int[] text = random.ints(random.nextInt(8), 'a', 'd').toArray();
      Budget budget = new Budget(1_000_000);

      assertThat(RegexParser.parse(pattern, false, budget).matches(text, true, budget))
          .as("%s in %s", pattern, new String(text, 0, text.length))
          .map(match -> List.of(match[0], match[1]))
          .isEqualTo(
              Pattern.compile(pattern)
                  .matcher(new String(text, 0, text.length))
                  .results()
                  .map(match -> List.of(match.start(), match.end()))
                  .toList());
    }
  }

  /** No repeated group can be empty, because engines differ in how they leave such a loop. */
  private static String pattern(Random random, int depth) {
    List<String> atoms = List.of("a", "b", ".", "[bc]", "[^a]", "\\w", "[a-b]", "[\\D-]", "\\x62");
    List<String> repeats = List.of("", "", "*", "+", "?", "*?", "+?", "{2}", "{1,2}", "{2,}");
    StringBuilder pattern = new StringBuilder(random.nextInt(9) == 0 ? "^" : "");
    for (int i = random.nextInt(3); i >= 0; i--) {
      pattern.append(
          depth > 0 && random.nextInt(3) == 0
              ? "(a" + pattern(random, depth - 1) + "|" + pattern(random, depth - 1) + "c)"
              : atoms.get(random.nextInt(atoms.size())));
      pattern.append(repeats.get(random.nextInt(repeats.size())));
    }
    return pattern + (random.nextInt(9) == 0 ? "$" : "");
  }

  private static String outputs(String query, String input) throws IOException {
    try {
      return keys("{all: ([" + query + "\n] | tojson)}", input).getOrDefault("all", "");
    } catch (JqError error) {
      return error.isCatchable() ? "error" : String.valueOf(error.getMessage());
    }
  }

  private static Map<String, String> keys(String query, String input) throws IOException {
    return new JqQuery(query)
        .keys(Json.read(input.getBytes(UTF_8)), input.length(), 1_565_382_027_500L);
  }
}

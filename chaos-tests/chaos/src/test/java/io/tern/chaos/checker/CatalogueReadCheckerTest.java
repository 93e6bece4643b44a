package io.tern.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Handwritten histories of a rule that begins as "a". A call is: kind, value, start, end. */
class CatalogueReadCheckerTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reads during a write       | 0 | put b 2 9, get a 3 4, get b 5 6
          a slow read                | 0 | get a 2 9, put b 3 4, get b 5 6
          concurrent writes          | 0 | put b 2 5, put c 3 6, get b 7 8
          an unknown write is lost   | 0 | unknown b 2 3, get a 4 5
          an unknown write is late   | 0 | unknown b 2 3, put c 4 5, get c 6 7, get b 8 9
          a stale read               | 1 | put b 2 3, get a 4 5
          older than an earlier read | 1 | put b 2 9, get b 3 4, get a 5 6
          an unknown write is undone | 1 | unknown b 2 3, get b 4 5, get a 6 7
          two orders of two writes   | 1 | put b 2 4, put c 3 5, get b 6 7, get c 8 9
          a refused write is read    | 1 | refused b 2 3, get b 4 5
          a read before its write    | 1 | get b 2 3, put b 4 5
          the rule is gone           | 1 | get nothing 2 3
          """)
  void judges(String title, int violations, String calls) {
    List<Operation> operations =
        Stream.of(("put a 0 1, " + calls).split(", ", -1))
            .map(call -> operation(call.split(" ", -1)))
            .toList();
    History history = new History(operations, List.of(), List.of(), List.of());
    assertThat(new CatalogueReadChecker().check(history).violations())
        .as(title)
        .hasSize(violations);
  }

  private static Operation operation(String[] words) {
    boolean reads = words[0].equals("get");
    String value = words[1];
    long start = Long.parseLong(words[2]);
    Outcome outcome =
        Map.of("unknown", Outcome.UNKNOWN, "refused", Outcome.FAIL)
            .getOrDefault(words[0], Outcome.OK);
    return new Operation(
        start,
        "w",
        "c",
        "n",
        start,
        Long.parseLong(words[3]),
        outcome,
        null,
        reads ? new Call.DescribeRule("r") : new Call.PutRule("r", value),
        reads ? new Answer.Value(value.equals("nothing") ? null : value) : new Answer.Nothing());
  }
}

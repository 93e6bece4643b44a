package io.tern.node.mappings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.tern.node.streams.StoredRecord;
import io.tern.proto.lambda.FilterCriteria;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which records pass the filters of a mapping. */
class EventFilterTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"data":{"a":[{"exists":false}]}}                          | plain              | false
          {"data.a":[{"exists":false}]}                              | {"b":1} and more   | false
          {"data":{"a":[{"exists":false}]}}                          | {"b":1}            | true
          {"data":{"a":[{"exists":false}]}}                          | [1]                | true
          {"data":[{"exists":false}]}                                | {"b":1}            | false
          {"$or":[{"data":{"a":[1]}},{"data":["plain"]}]}            | plain              | true
          {"partitionKey":["k"]}                                     | plain              | true
          {"data":{"a":[{"numeric":[">",0]}]}}                       | {"a":0.000004}     | true
          {"data":{"a":[{"numeric":[">",0.0000001,"<",0.0000003]}]}} | {"a":2e-7}         | true
          {"data":{"a":[{"anything-but":[1.000001]}]}}               | {"a":1.000002}     | true
          {"data":{"a":[300]}}                                       | {"a":300.0}        | true
          {"data":{"a":[{"wildcard":"a*b*c*d*e"}]}}                  | {"a":"a1b2c3d4e"}  | true
          {"data":{"a":[{"wildcard":"*/*/*/*.png"}]}}                | {"a":"a/b/c.png"}  | false
          """)
  void formatsNumbersAndWildcards(String pattern, String data, boolean expected) {
    assertThat(accepts(pattern, data)).isEqualTo(expected);
  }

  @Test
  void anObjectThatIsTooDeepToReadIsNotDiscarded() {
    String deep =
        "[".repeat(MappingLimits.FILTERED_DEPTH) + "]".repeat(MappingLimits.FILTERED_DEPTH);

    assertThat(accepts("{\"data\":{\"a\":[1]}}", "{\"a\":1,\"b\":" + deep + "}")).isTrue();
  }

  @Test
  void wildcardsAreLimitedByTheirComplexity() {
    String pattern = "{\"data\":[{\"wildcard\":\"%s\"}]}";

    for (String allowed :
        List.of("*" + "a".repeat(20), "a*b*c*d*e", "x".repeat(4_000) + "a*b*c*d*")) {
      assertThatCode(() -> filter(pattern.formatted(allowed))).doesNotThrowAnyException();
    }
    assertThatThrownBy(() -> filter(pattern.formatted("*a".repeat(8))))
        .hasMessageContaining("Invalid filter");
  }

  private static boolean accepts(String pattern, String data) {
    StoredRecord record =
        new StoredRecord(1, 0, 0, ByteString.copyFromUtf8("k"), ByteString.copyFromUtf8(data));
    return filter(pattern).accepts(() -> EventRecord.forFilters("1", record));
  }

  private static EventFilter filter(String pattern) {
    FilterCriteria.Builder criteria = FilterCriteria.newBuilder();
    criteria.addFiltersBuilder().setPattern(pattern);
    return new EventFilter(criteria.build());
  }
}

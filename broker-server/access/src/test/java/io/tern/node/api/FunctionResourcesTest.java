package io.tern.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.access.AccessRequest;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which function an ARN reaches, by the placeholders in --lambda-url. */
class FunctionResourcesTest {
  @ParameterizedTest
  @CsvSource({
    "http://f, own, true, false",
    "http://f/{function}, own, true, true",
    "http://f/{account}/{function}/{qualifier}, other, true, false",
    "http://{region}.f, own, false, false"
  })
  void whatTheUrlLeavesOutDoesNotTellFunctionsApart(
      String url, String owner, boolean isInEveryRegion, boolean isUnqualified) {
    List<AccessRequest> names =
        new FunctionResources(url, "own", _ -> true)
            .of("arn:aws:lambda:r:other:function:f:live", "other");

    assertThat(names)
        .allMatch(name -> name.owner().equals(owner) && name.isInEveryRegion() == isInEveryRegion);
    assertThat(names.getLast().resource().endsWith(":f")).isEqualTo(isUnqualified);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"layer:f", "function:..", "function:a/b", "function:f:live:more", "function:f:"})
  void anythingElseIsNoFunction(String resource) {
    assertThat(
            new FunctionResources("http://f", "own", _ -> true)
                .of("arn:aws:lambda:r:own:" + resource, "own"))
        .isEmpty();
  }
}

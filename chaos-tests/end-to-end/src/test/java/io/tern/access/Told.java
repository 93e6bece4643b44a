package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.StatusException;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a caller is told, at whichever port.
 *
 * @param code of the error; {@link #DONE} for none
 */
record Told(String code, String text) {
  static final String DONE = "done";

  /** The text of an element of a good answer. */
  String get(String element) {
    done();
    return element(text, element);
  }

  void done() {
    is(DONE);
  }

  void is(String expected) {
    assertThat(code).as(text).isEqualTo(expected);
  }

  void refused() {
    assertThat(code)
        .as(text)
        .isIn("AccessDenied", "AuthorizationError", "MissingAuthenticationToken");
  }

  static Told of(HttpResponse<String> answer) {
    return new Told(
        answer.statusCode() == 200 ? DONE : element(answer.body(), "Code"), answer.body());
  }

  static Told ofJson(HttpResponse<String> answer) {
    String code =
        answer.body().replaceFirst("\\{\"__type\":\"(?:[^\"]*#)?(\\w+?)(Exception)?\".*", "$1");
    return new Told(answer.statusCode() == 200 ? DONE : code, answer.body());
  }

  static Told of(StatusException failure) {
    Metadata trailers = Objects.requireNonNullElseGet(failure.getTrailers(), Metadata::new);
    return new Told(
        String.valueOf(
            trailers.get(Metadata.Key.of("tern-error-code", Metadata.ASCII_STRING_MARSHALLER))),
        failure.toString());
  }

  private static String element(String xml, String name) {
    Matcher found = Pattern.compile("<" + name + ">([^<]*)<").matcher(xml);
    assertThat(found.find()).as("%s in %s", name, xml).isTrue();
    return found.group(1);
  }
}

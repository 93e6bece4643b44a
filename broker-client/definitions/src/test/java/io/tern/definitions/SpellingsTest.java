package io.tern.definitions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A file of each format as people save it gives the same resources as the clean one, or an error
 * with the line and the cause.
 */
class SpellingsTest {
  private static final String MARK = "\uFEFF";

  /** Every word but the names and values that the files choose, which are case-sensitive. */
  private static final Pattern KEYWORD =
      Pattern.compile("\\b(?!work|dead\\b|news|city|K\u00f6ln|ln\\b|arn:|Ref\")[A-Za-z]+");

  private static final List<String> YAML =
      List.of(
          """
          format: tern
          queues:
            dead: {}
            work:
              attributes: {DelaySeconds: 5}
              deadLetters: {queue: dead, maxReceives: 3}
              tags: {city: K\u00f6ln}
          topics:
            news:
              subscriptions: [{queue: work, attributes: {RawMessageDelivery: "true"}}]
          """,
          """
          Local:
            Host: K\u00f6ln
            Queues:
              - Name: dead
              - Name: work
                DelaySeconds: 5
                RedrivePolicy: '{"deadLetterTargetArn": "dead", "maxReceiveCount": 3}'
            Topics:
              - Name: news
                Subscriptions: [{QueueName: work, Raw: true}]
          """,
          """
          Resources:
            dead: {Type: AWS::SQS::Queue}
            work:
              Type: AWS::SQS::Queue
              Properties:
                DelaySeconds: 5
                RedrivePolicy: {deadLetterTargetArn: !GetAtt dead.Arn, maxReceiveCount: 3}
                Tags: [{Key: city, Value: !Sub "K\u00f6ln ${AWS::Region}"}]
          """);

  private static final List<String> WITH_BRACES =
      List.of(
          """
          queues {
            dead {}
            work {
              delay = 5 seconds
              deadLettersQueue { name = dead, maxReceiveCount = 3 }
              tags { city = "K\u00f6ln" }
            }
          }
          """,
          """
          {
            "format": "tern",
            "queues": {
              "dead": {},
              "work": {
                "attributes": {"DelaySeconds": 5},
                "deadLetters": {"queue": "dead", "maxReceives": 3},
                "tags": {"city": "K\u00f6ln"}
              }
            }
          }
          """,
          """
          {
            "Resources": {
              "dead": {"Type": "AWS::SQS::Queue"},
              "work": {
                "Type": "AWS::SQS::Queue",
                "Properties": {
                  "DelaySeconds": 5,
                  "RedrivePolicy": {
                    "deadLetterTargetArn": {"Fn::GetAtt": ["dead", "Arn"]}, "maxReceiveCount": 3
                  },
                  "Tags": [{"Key": "city", "Value": "K\u00f6ln"}]
                }
              }
            }
          }
          """);

  @TempDir private Path folder = Path.of("");

  static Stream<String> files() {
    return Stream.concat(YAML.stream(), WITH_BRACES.stream());
  }

  @ParameterizedTest
  @MethodSource("files")
  void encodingsLineEndsBlanksAndLetterCaseDoNotMatter(String text) throws IOException {
    Plan clean = plan(text.getBytes(UTF_8));
    assertThat(clean.queues().getLast().attributes()).containsEntry("DelaySeconds", "5");
    assertThat(clean.queues().getLast().deadLetters()).contains(new Plan.DeadLetters("dead", 3));
    for (String form :
        List.of(
            text,
            text.strip(),
            "# saved by an editor\n\n" + text + "\n\n",
            text.replace("\n", " \t \n"),
            text.replace(": ", ":\t").replace(" = ", "\t=\t"),
            KEYWORD.matcher(text).replaceAll(word -> word.group().toUpperCase(Locale.ROOT)),
            KEYWORD.matcher(text).replaceAll(word -> word.group().toLowerCase(Locale.ROOT)))) {
      for (byte[] saved :
          List.of(
              form.getBytes(UTF_8),
              form.replace("\n", "\r").getBytes(UTF_8),
              (MARK + form).replace("\n", "\r\n").getBytes(UTF_8),
              (MARK + form).replace("\n", "\r\n").getBytes(UTF_16LE),
              (MARK + form).getBytes(UTF_16BE))) {
        assertThat(Plans.resources(plan(saved))).as(form).isEqualTo(Plans.resources(clean));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void tabsMayIndentEverythingButYaml(String text) throws IOException {
    byte[] indented = text.replace("  ", "\t").getBytes(UTF_8);
    if (YAML.contains(text)) {
      assertThatThrownBy(() -> plan(indented))
          .hasMessageMatching(".*line [23], column 1: YAML must be indented with spaces.*");
    } else {
      assertThat(Plans.resources(plan(indented)))
          .isEqualTo(Plans.resources(plan(text.getBytes(UTF_8))));
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void anotherEncodingIsRefusedByName(String text) {
    assertThatThrownBy(() -> plan(text.getBytes(ISO_8859_1)))
        .hasMessageContaining(folder.resolve("file") + " must be UTF-8");
    assertThatThrownBy(() -> plan(text.getBytes(UTF_16LE)))
        .hasMessageContainingAll(folder.resolve("file").toString(), "must be UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          format: tern~queues:~  a:~    atributes: {}                  | line 4: queue "a" has the unknown key "atributes"
          format: tern~queues:~  a:~    attributes:~      delayseconds: 901 | line 5: DelaySeconds of queue "a" is 901
          format: tern~queues:~  a: {tags: {}, Tags: {}}               | line 3: "tags" is defined twice
          format: tern~queues:~  a.FIFO: {}                            | line 3: "a.FIFO" is not a valid queue name
          format: tern~streams:~  s:~    mode: fast                    | line 4: the mode must be provisioned or on-demand
          format: tern~queues:~  - a                                   | line 2: queues must be a map
          Local:~  Queues: [{Name: a\b}]                              | line 2: the character U+0008 is not allowed
          queues {~  a {~    delay = soon~  }~}                        | line 3: delay must be a duration
          queues {~  a {~    fifo = maybe~  }~}                        | line 3: fifo must be true or false
          queues {~  a {~    delay = ${NOT_SET}~  }~}                  | line 3: delay has a substitution that is not defined
          Local:~  Queues:~    - Name: a~    - Nmae: b                 | line 4: a queue has no Name
          Local:~  Queues:~    - Name: a~      RedrivePolicy: "{a"     | line 4: RedrivePolicy is not JSON
          """)
  void mistakesAreToldWithLineAndCause(String text, String told) {
    assertThatThrownBy(() -> Plans.of(text.replace('~', '\n'))).hasMessageContaining(told);
  }

  private Plan plan(byte[] content) throws IOException {
    return ConfigurationFile.read(
            Files.write(folder.resolve("file"), content), ReadOptions.DEFAULTS)
        .plan(() -> Plans.ACCOUNT);
  }
}

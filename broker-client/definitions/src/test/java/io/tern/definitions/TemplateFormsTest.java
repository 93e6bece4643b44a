package io.tern.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Templates that lose a Deny, that need YAML 1.1, or that have several mistakes. */
class TemplateFormsTest {
  private static final String WITH_POLICY =
      """
      Conditions: {Never: !Equals [a, b], Unknown: !Equals [a, !ImportValue b], Always: !Equals [a, a]}
      Resources:
        Role: {Type: AWS::IAM::Role}
        Work: {Type: AWS::SQS::Queue}
        Guard: {Type: AWS::SQS::QueuePolicy, Condition: %s, Properties: {Queues: [%s], PolicyDocument: %s}}
      """;

  @Test
  void theDeniesThatCanBeReadAreKeptAndALostOneEndsTheImportIntoAClosedCluster() {
    Plan plan =
        Plans.of(
            WITH_POLICY.formatted(
                "Always",
                "!Ref Work",
                "{Statement: [{Effect: Allow}, {Effect: Deny, Sid: tls}, {Effect: Deny, Sid: !Ref Role}]}"));

    assertThat(plan.queues().getFirst().attributes())
        .containsEntry("Policy", "{\"Statement\":[{\"Effect\":\"Deny\",\"Sid\":\"tls\"}]}");
    plan.requireDenies(() -> false);
    assertThatThrownBy(() -> plan.requireDenies(() -> true))
        .hasMessageContaining("line 5: a Deny of Guard is lost");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Unknown | !Ref Work | {Statement: {Effect: Deny}}                  | 1
          Always  | elsewhere | {Statement: {Effect: Deny}}                  | 1
          Always  | !Ref Work | !ImportValue policy                          | 1
          Always  | !Ref Work | {Statement: [!If [Unknown, {}, {}]]}         | 1
          Never   | !Ref Work | {Statement: {Effect: Deny}}                  | 0
          Unknown | !Ref Work | {Statement: {Effect: Allow}}                 | 0
          Always  | !Ref Work | {Statement: {Effect: Allow, Sid: !Ref Role}} | 0
          """)
  void everyWayToLoseADenyIsNoticed(String condition, String target, String document, int lost) {
    assertThat(Plans.of(WITH_POLICY.formatted(condition, target, document)).lostDenies())
        .hasSize(lost);
  }

  @Test
  void aTemplateIsReadAsCloudFormationReadsIt() {
    Plan plan =
        Plans.of(
            """
            Parameters: {Long: {Type: String, Default: yes}}
            Conditions: {IsLong: !Equals [!Ref Long, true]}
            Mappings: {Delays: {yes: {Seconds: 0x10}}}
            Resources:
              Work:
                Type: AWS::SQS::Queue
                Description: jobs
                Version: 1
                Properties:
                  FifoQueue: on
                  DelaySeconds: 1
                  DelaySeconds: !FindInMap [Delays, !Ref Long, Seconds]
                  MessageRetentionPeriod: !If [IsLong, 1_209_600, 3600]
                  Tags: [{Key: a, Value: YES}, {Key: b, Value: "no"}, {Key: c, Value: !!str off}]
            """);

    assertThat(plan.queues().getFirst().attributes())
        .isEqualTo(
            Map.of("FifoQueue", "true", "DelaySeconds", "16", "MessageRetentionPeriod", "1209600"));
    assertThat(plan.queues().getFirst().tags())
        .isEqualTo(Map.of("a", "true", "b", "no", "c", "off"));
    assertThat(plan.notes())
        .containsExactly(
            "line 12, column 7: \"DelaySeconds\" is defined twice; the last one counts");
  }

  @Test
  void allMissingParametersAreNamedAtOnce() {
    String template =
        """
        Parameters: {A: {Type: String}, B: {Type: String}, C: {Type: Number}, Unused: {Type: String}}
        Resources:
          One: {Type: AWS::SQS::Queue, Properties: {QueueName: !Sub "${A}-${B}", DelaySeconds: !FindInMap [M, !Ref A, x]}}
          Two: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: !Ref C}}
        """;

    assertThatThrownBy(() -> Plans.of(template))
        .hasMessage("line 1: parameters A, B, C have no default, and no value was given");
  }

  /** A tilde stands for the end of a line, and an underscore for a no-break space. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Resources:~  Q:~    Type: AWS::SQS::Queue~   Properties: {}       | as YAML: line 4
          Resources:~  Q:~    Type:_AWS::SQS::Queue~    Properties: {}      | line 3: replace the no-break space
          Resources:~  Q:~    Type: AWS::SQS::Queue~    Properties:_~      A: b | line 4: replace the no-break space
          service: shop~provider: {name: aws}                               | serverless package
          Resources: {T: {Type: AWS::SNS::Topic, Properties: {TopicName: t, FifoTopic: true}}} | must end in .fifo
          """)
  void aMistakeIsNamedByItself(String text, String told) {
    assertThatThrownBy(() -> Plans.of(text.replace('~', '\n').replace('_', '\u00A0')))
        .hasMessageContaining(told)
        .hasMessageNotContaining("HOCON");
  }
}

package io.tern.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.definitions.setup.AlarmSetup;
import io.tern.definitions.setup.BusSetup;
import io.tern.definitions.setup.RuleSetup;
import io.tern.definitions.setup.ScheduleSetup;
import io.tern.definitions.setup.Setup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules, schedules and alarms in templates: their optional parts, SAM's events, and exports. */
class TemplateEventsTest {
  private static <S extends Setup> S first(Plan plan, Class<S> type) {
    return plan.setups().stream()
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void onlyThePartThatTernLacksIsSkipped() {
    Plan plan =
        Plans.of(
            """
            Resources:
              Aws: {Type: AWS::KMS::Key}
              News: {Type: AWS::SNS::Topic}
              Bus: {Type: AWS::Events::EventBus, Properties: {KmsKeyIdentifier: !Ref Aws, LogConfig: {Level: INFO}, New: 1}}
              Rule:
                Type: AWS::Events::Rule
                Properties:
                  Targets:
                    - {Id: kept, Arn: !Ref News, DeadLetterConfig: {Arn: !Ref Aws}}
                    - {Id: unknown, Arn: !Ref Aws}
                    - {Id: log, Arn: "arn:aws:logs:eu-west-1:111122223333:log-group:g"}
                    - {Id: input, Arn: !Ref News, Input: !Ref Aws}
              Empty: {Type: AWS::Events::Rule, Properties: {Targets: [{Id: a, Arn: !Ref Aws}]}}
              Paused: {Type: AWS::Events::Rule, Properties: {State: !Ref Aws}}
              Daily:
                Type: AWS::Scheduler::Schedule
                Properties: {KmsKeyArn: !Ref Aws, ScheduleExpression: rate(1 day), Target: {Arn: !Ref News}}
              Alarm:
                Type: AWS::CloudWatch::Alarm
                Properties: {EvaluationPeriods: 1, Threshold: 1, ComparisonOperator: x, AlarmActions: [!Ref Aws, !Ref News]}
            """);

    assertThat(plan.setups()).map(Setup::name).containsExactly("Bus", "Rule", "Daily", "Alarm");
    assertThat(first(plan, BusSetup.class).settings().getLogConfig().getLevel()).isEqualTo("INFO");
    assertThat(first(plan, RuleSetup.class).skippedIds()).containsOnly("unknown", "log", "input");
    assertThat(first(plan, AlarmSetup.class).alarm().getAlarmActionsCount()).isOne();
    assertThat(plan.notes()).hasSize(12);
  }

  @Test
  void anUnquotedOffAShortDateOrAnUnknownSettingOfATargetCostsNoResource() {
    Plan plan =
        Plans.of(
            """
            Resources:
              B: {Type: AWS::Events::EventBus, Properties: {LogConfig: {Level: OFF}}}
              R: {Type: AWS::Events::Rule, Properties: {Targets: [{Id: a, Arn: !GetAtt B.Arn, New: 1}]}}
              S:
                Type: AWS::Scheduler::Schedule
                Properties: {ScheduleExpression: x, EndDate: 2030-1-2 3:00:00, FlexibleTimeWindow: {Mode: OFF}, Target: {Arn: x, New: 1}}
            """);

    assertThat(plan.notes()).hasSize(2).allMatch(note -> note.contains("New of"));
    assertThat(first(plan, BusSetup.class).settings().getLogConfig().getLevel()).isEqualTo("OFF");
    assertThat(first(plan, ScheduleSetup.class).schedule().getFlexibleTimeWindow().getMode())
        .isEqualTo("OFF");
  }

  @Test
  void theEventsOfASamFunctionBecomeWhatSamGenerates() {
    Plan plan =
        Plans.of(
            """
            Parameters: {Needed: {Type: String}}
            Resources:
              News: {Type: AWS::SNS::Topic}
              Direct: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: lambda, Endpoint: !GetAtt F.Arn}]}}
              F:
                Type: AWS::Serverless::Function
                Properties:
                  AutoPublishAlias: live
                  Events:
                    Daily: {Type: Schedule, Properties: {Schedule: rate(1 day), Enabled: false, DeadLetterConfig: {Type: SQS}}}
                    Sold: {Type: EventBridgeRule, Properties: {RuleName: sold, EventBusName: shop, Pattern: {a: [1]}}}
                    Old: {Type: CloudWatchEvent, Properties: {Pattern: {a: [1]}}}
                    Local: {Type: ScheduleV2, Properties: {ScheduleExpression: rate(1 day), Input: "{}"}}
                    Told: {Type: SNS, Properties: {Topic: !Ref News, FilterPolicy: {a: [1]}}}
                    Queued: {Type: SNS, Properties: {Topic: !Ref News, SqsSubscription: true}}
                    Lost: {Type: SNS, Properties: {Topic: !Ref Needed}}
            """);
    String function = Plans.ACCOUNT.arn("lambda", "function:F");

    assertThat(plan.notes()).hasSize(2).first().asString().contains("event Lost of F is skipped");
    assertThat(plan.setups())
        .map(Setup::name)
        .containsExactly("FDaily", "shop/sold", "FOld", "FLocal", "FQueuedQueue -> F:live");
    assertThat(first(plan, RuleSetup.class).toString())
        .contains("DISABLED", function + ":live", ":FDailyQueue");
    assertThat(plan.queues().getFirst().attributes().get("Policy")).contains("rule/FDaily");
    assertThat(plan.subscriptions())
        .allMatch(Plan.Subscription::isOptional)
        .map(Plan.Subscription::target)
        .containsExactly(function, function + ":live", "FQueuedQueue");
    assertThat(plan.subscriptions().get(1).attributes())
        .containsEntry("FilterPolicy", "{\"a\":[1]}");
  }

  @Test
  void anImportedValueComesFromAnotherTemplateOrAParameter(@TempDir Path folder)
      throws IOException {
    Path base =
        Files.writeString(
            folder.resolve("base.yaml"),
            """
            Resources: {Q: {Type: AWS::SQS::Queue}}
            Outputs: {Q: {Value: !GetAtt Q.Arn, Export: {Name: !Sub "${AWS::StackName}:Q"}}}
            """);
    Path app =
        Files.writeString(
            folder.resolve("app.yaml"),
            """
            Resources:
              Q: {Type: AWS::SQS::Queue, Properties: {RedrivePolicy: {deadLetterTargetArn: !ImportValue "base:Q"}}}
              R: {Type: AWS::Events::Rule, Properties: {Targets: [{Id: a, Arn: !ImportValue "base:Q"}]}}
            """);
    String arn = Plans.ACCOUNT.arn("sqs", "base-Q");

    for (ConfigurationFile.Source source :
        List.of(
            ConfigurationFile.read(List.of(app, base), new ReadOptions("", "app,base", Map.of())),
            ConfigurationFile.read(app, new ReadOptions("", "app", Map.of("base:Q", arn))))) {
      Plan plan = source.plan(() -> Plans.ACCOUNT);
      assertThat(plan.notes()).isEmpty();
      assertThat(plan.queues().getFirst().deadLetters())
          .contains(new Plan.DeadLetters("base-Q", 10));
      assertThat(first(plan, RuleSetup.class).targets().getFirst().getArn()).isEqualTo(arn);
    }
  }

  @Test
  void aRuleIsNamedWithItsBusAndADashNeedsNoQuotes() {
    Plan plan =
        Plans.of(
            """
            Resources:
              A: {Type: AWS::Events::Rule, Properties: {EventBusName: shop}}
              B: {Type: AWS::Events::Rule}
              T: {Type: AWS::SNS::Topic, Properties: {DisplayName: !Join [-, [!Ref A, !Ref B, "[-]", -]]}}
            """);

    assertThat(plan.topics().getFirst().attributes())
        .containsEntry("DisplayName", "shop|A-B-[-]--");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "T00:00:00.000Z",
        " 00:00:00",
        " 01:30:00+01:30",
        "t2:00:00 +2",
        " 01:00:00 +0100"
      })
  void aDateCanBeAnyTimestampOfYaml(String time) {
    Plan plan =
        Plans.of(
            "format: tern\nschedules: {s: {ScheduleExpression: x, Target: {Arn: x}, EndDate: 2030-01-31%s}}"
                .formatted(time));

    assertThat(Instant.ofEpochMilli(first(plan, ScheduleSetup.class).schedule().getEndDate()))
        .isEqualTo("2030-01-31T00:00:00Z");
  }

  @Test
  void patternsAndRequestsFollowAnExportToAnotherAccountAndRegion() {
    String file =
        """
        format: tern
        exportedFrom: {account: "ID", region: HERE}
        buses:
          b: {Policy: '["arn:aws:cloudwatch:HERE:ID:alarm:*",{"aws:RequestedRegion":["HERE"]}]'}
        rules:
          r:
            EventPattern: '{"account":["ID"],"$or":[{"region":["HERE"]}],"resources":["arn:aws:events:HERE:ID:rule/a"],"detail":{"region":["us-west-2",1]}}'
        schedules:
          s:
            ScheduleExpression: x
            KmsKeyArn: arn:aws:kms:us-west-2:999999999999:key/k
            Target: {Arn: x, Input: '{"QueueUrl":"https://sqs.HERE.amazonaws.com/ID/q","TopicArn":"arn:aws:sns:HERE:ID:t"}'}
        """;

    assertThat(Plans.of(file.replace("ID", "999999999999").replace("HERE", "us-west-2")).setups())
        .isEqualTo(
            Plans.of(file.replace("ID", Plans.ACCOUNT.id()).replace("HERE", Plans.ACCOUNT.region()))
                .setups());
  }
}

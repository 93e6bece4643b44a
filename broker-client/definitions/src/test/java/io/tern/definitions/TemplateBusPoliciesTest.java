package io.tern.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.definitions.setup.BusSetup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The statements that a template gives to its event buses. */
class TemplateBusPoliciesTest {
  @Test
  void allStatementsOfABusAreJoined() {
    Plan plan =
        Plans.of(
            """
            Resources:
              Before:
                Type: AWS::Events::EventBusPolicy
                Properties: {EventBusName: !Ref Bus, StatementId: before, Statement: {Effect: Deny}}
              Bus: {Type: AWS::Events::EventBus, Properties: {Policy: '{"Statement":{"Sid":"own"}}'}}
              After:
                Type: AWS::Events::EventBusPolicy
                Properties:
                  EventBusName: Bus
                  StatementId: after
                  Action: events:PutEvents
                  Principal: "999999999999"
                  Condition: {Type: StringEquals, Key: "aws:PrincipalOrgID", Value: o-1}
            """);
    assertThat(plan.notes()).isEmpty();
    assertThat(((BusSetup) plan.setups().getFirst()).policy())
        .containsSubsequence(
            "own", "Deny", "before", "999999999999:root", "event-bus/Bus", "o-1", "after");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | EventBusPolicy | StatementId: s, EventBusName: "arn:aws:events:us-west-2:999999999999:event-bus/b", Statement: {Effect: Deny}
          0 | EventBusPolicy | StatementId: s, EventBusName: !ImportValue x, Statement: {Effect: Allow}
          0 | EventBusPolicy | StatementId: s, EventBusName: !ImportValue x, Principal: "*", Action: "events:PutEvents"
          1 | EventBusPolicy | StatementId: s, EventBusName: !ImportValue x, Statement: {Effect: Deny}
          1 | EventBusPolicy | StatementId: s, EventBusName: Bus, Statement: {Effect: Deny, Principal: !ImportValue x}
          1 | EventBusPolicy | EventBusName: Bus, Statement: {Effect: Deny}
          1 | EventBus | Policy: {Statement: {Effect: Deny, Principal: !ImportValue x}}
          0 | EventBus | Description: !ImportValue x, Policy: {Statement: {Effect: Deny}}
          1 | FuturePolicy | Document: {Statement: {Effect: Deny}}
          1 | EventBus | Name: !ImportValue x, Policy: {Statement: {Effect: Deny}}
          0 | EventBus | Description: !ImportValue x
          """)
  void aSkippedDenyIsRecorded(int lost, String type, String properties) {
    Plan plan =
        Plans.of(
            """
            Resources:
              Bus: {Type: AWS::Events::EventBus}
              Other: {Type: AWS::Events::%s, Properties: {%s}}
            """
                .formatted(type, properties));
    assertThat(plan.notes()).isNotEmpty();
    assertThat(plan.lostDenies()).hasSize(lost);
  }
}

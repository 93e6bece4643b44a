package io.tern.node.iam;

import static io.tern.node.iam.TestIam.ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.tern.node.access.AccessRequest;
import io.tern.node.access.BuiltInPolicies;
import io.tern.node.access.Origin;
import io.tern.proto.iam.IamGrpc;
import io.tern.proto.wire.WireProto;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.policy.Actions;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nobody gains a permission through the IAM API without iam: permissions. The requests are
 * generated from the table of operations, and aim at the caller's own user, key, group, role and
 * policy.
 */
class IamPermissionsTest {
  private static final String EVERYTHING = statement("Allow", "Action", "*", "*");
  private static final String ANYBODY = "{'Effect':'Allow','Action':'*','Principal':'*'}";
  private static final String OTHER_ACCOUNT = "111111111111";

  private final TestIam iam = TestIam.closed();

  private static Collection<Operation> operations() {
    return OperationTable.of(IamGrpc.getServiceDescriptor()).operations();
  }

  /** Policies that come close to IAM, as an earlier release could have stored them. */
  static Stream<String> withoutIam() {
    return Stream.of(
        statement("Allow", "Action", "sqs:*','sns:*','kinesis:*','sts:*','tern:Describe*", "*"),
        statement("Allow", "NotAction", "iam:*", "*"),
        statement("Allow", "NotAction", "tern:*", "*"),
        EVERYTHING + "," + statement("Deny", "Action", "tern:ApplyAccess", "*"),
        statement("Allow", "Action", "*", "arn:aws:*:*:" + ACCOUNT + ":*"));
  }

  @ParameterizedTest
  @MethodSource("withoutIam")
  void withoutIamPermissionsEveryOperationIsDenied(String statements) throws IOException {
    declare(ACCOUNT, "anna", statements);
    int commands = iam.log.size();

    for (Operation operation : operations()) {
      assertThat(iam.call("anna", request(operation, "anna")))
          .startsWith("AccessDenied")
          .contains("iam:" + operation.name() + " ");
    }
    assertThat(iam.log).hasSize(commands);
  }

  @ParameterizedTest
  @CsvSource({
    "AmazonEventBridgeFullAccess, events:PutRule scheduler:CreateSchedule, sqs:SendMessage",
    "CloudWatchEventsFullAccess, events:PutTargets, iam:PassRole",
    "AmazonEventBridgeReadOnlyAccess, events:DescribeRule scheduler:GetSchedule, events:PutEvents",
    "AmazonEventBridgeSchedulerFullAccess, scheduler:DeleteSchedule, events:PutRule",
    "AmazonEventBridgeSchedulerReadOnlyAccess, scheduler:ListSchedules, scheduler:UpdateSchedule",
    "CloudWatchFullAccessV2, cloudwatch:PutMetricAlarm sns:Subscribe, sns:Publish",
    "SecurityAudit, events:DescribeRule iam:GetRole sqs:GetQueueAttributes, sqs:ReceiveMessage",
    "job-function/ViewOnlyAccess, events:ListRules kinesis:ListStreams, kinesis:GetRecords",
    "AmazonDynamoDBReadOnlyAccess, dynamodb:Scan, dynamodb:PutItem",
    "ReadOnlyAccess, events:ListRules scheduler:GetSchedule cloudwatch:DescribeAlarms, events:PutRule"
  })
  void aManagedPolicyAllowsWhatItDoesOnAws(String policy, String allowed, String denied) {
    iam.given(
        "CreateUser UserName=ann",
        "AttachUserPolicy UserName=ann PolicyArn=arn:aws:iam::aws:policy/" + policy);

    assertThat(allowed.split(" ", -1)).allMatch(action -> iam.isAllowed("ann", action));
    assertThat(iam.isAllowed("ann", denied)).isFalse();
  }

  @Test
  void everyServiceOfAwsDeclaresItsPartOfReadOnlyAccess() {
    assertThat(BuiltInPolicies.find("arn:aws:iam::aws:policy/ReadOnlyAccess").orElseThrow())
        .contains(
            Actions.names().stream()
                .map(action -> action.replaceFirst(":.*", ":"))
                .filter(prefix -> !prefix.matches("(tern|webhooks|sts|s3):"))
                .toList());
  }

  @Test
  void aManagedPolicyPassesRolesToItsOwnServiceOnly() {
    iam.given(
        "CreateUser UserName=ann",
        "AttachUserPolicy UserName=ann PolicyArn=arn:aws:iam::aws:policy/AmazonEventBridgeSchedulerFullAccess");
    AccessRequest passing =
        AccessRequest.of("iam:PassRole", "arn:aws:iam::" + ACCOUNT + ":role/r", ACCOUNT);

    assertThat(List.of("scheduler", "firehose"))
        .map(service ->
            passing.with(Map.of("iam:passedtoservice", List.of(service + ".amazonaws.com"))))
        .map(request ->
            iam.access
                .authorizer()
                .askFor("ann", ACCOUNT, request, Origin.of("127.0.0.1"), "")
                .orElseThrow()
                .verdict()
                .isAllowed())
        .containsExactly(true, false);
  }

  @Test
  void anUnsignedRequestIsRefused() {
    for (Operation operation : operations()) {
      assertThat(iam.call("", request(operation, "anna"))).startsWith("MissingAuthenticationToken");
    }
  }

  @Test
  void noResourcePolicyGrantsAnOperation() throws IOException {
    declare(ACCOUNT, "anna", statement("Allow", "Action", "sns:*", "*"));

    assertThat(isGrantedByResource("sqs:SendMessage")).isTrue();
    assertThat(operations()).noneMatch(operation -> isGrantedByResource("iam:" + operation.name()));
  }

  private boolean isGrantedByResource(String action) {
    AccessRequest request =
        new AccessRequest(action, "*", ACCOUNT, document(ANYBODY), Map.of(), Map.of());
    return iam.access
        .authorizer()
        .askFor("anna", ACCOUNT, request, Origin.of("127.0.0.1"), "")
        .orElseThrow()
        .verdict()
        .isAllowed();
  }

  @Test
  void anotherAccountsAdministratorNeitherSeesNorChangesThisOne() throws IOException {
    declare(ACCOUNT, "anna", statement("Allow", "Action", "sqs:*", "*"));
    declare(OTHER_ACCOUNT, "foreign", statement("Allow", "Action", "iam:*", "*"));
    iam.given("CreateOpenIDConnectProvider Url=https://anna.invalid");
    String before = iam.export();

    for (Operation operation : operations()) {
      // Such a call creates an entity in the caller's own account.
      if (!operation.name().matches("Create(User|Group|Role|Policy)")) {
        String result = iam.call("foreign", request(operation, "anna"));
        assertThat(result.startsWith("ok") ? result : "").doesNotContain(ACCOUNT, "anna");
      }
    }
    assertThat(iam.export()).isEqualTo(before);
  }

  @Test
  void eachOperationNeedsOnlyItsOwnActionOnItsResource() throws IOException {
    for (Operation operation : operations()) {
      String action = "iam:" + operation.name();
      declare(ACCOUNT, "exact", statement("Allow", "Action", action, resource(operation)));

      assertThat(iam.call("exact", request(operation, "other")))
          .as(action)
          .matches("(ok|NoSuchEntity|DeleteConflict).*");
    }
  }

  private static String resource(Operation operation) {
    return switch (operation.needs().rights().getFirst().field()) {
      case "user_name" -> "{own}user/other";
      case "group_name" -> "{own}group/other";
      case "role_name" -> "{own}role/other";
      case "policy_name", "policy_arn" -> "{own}policy/other";
      case "url", "provider_arn" -> "{own}oidc-provider/other.invalid";
      case "access_key_id" -> "{own}root";
      case "path_prefix" -> "{own}*/";
      default -> "*";
    };
  }

  /**
   * A user with its key, a group, a role and a policy, all of this name and with these statements.
   */
  private void declare(String account, String name, String statements) throws IOException {
    iam.declare(
        """
        declaration {
          accounts { id: '%1$s' }
          policies { account: '%1$s' name: '%2$s' document: '%3$s' }
          groups { account: '%1$s' name: '%2$s' policies: '%2$s' }
          users { account: '%1$s' name: '%2$s' groups: '%2$s' }
          roles { account: '%1$s' name: '%2$s' policies: '%2$s' trust: '%4$s' }
          keys { account: '%1$s' id: '%2$s' user: '%2$s' secret: 'secret-%2$s' }
        }
        """
            .formatted(account, name, document(statements), document(ANYBODY)));
  }

  /** With every required parameter, and with a user name where the operation takes one. */
  private static String request(Operation operation, String name) {
    return operation.name()
        + operation.requestPrototype().getDescriptorForType().getFields().stream()
            .filter(field ->
                field.getName().equals("user_name")
                    || field.getOptions().getExtension(WireProto.required)
                    || field.getOptions().getExtension(WireProto.constraint).getRequired())
            .map(field -> " " + parameter(field, operation, name))
            .collect(Collectors.joining());
  }

  private static String parameter(FieldDescriptor field, Operation operation, String name) {
    if (field.getName().equals("tags")) {
      return "Tags.member.1.Key=team Tags.member.1.Value=administrators";
    }
    String value =
        switch (field.getName()) {
          case "policy_arn", "permissions_boundary" -> "{own}policy/" + name;
          case "provider_arn", "saml_provider_arn" -> "{own}oidc-provider/" + name + ".invalid";
          case "url" -> "https://" + name + ".invalid";
          case "assume_role_policy_document" -> document(ANYBODY);
          case "policy_document" ->
              document(operation.name().equals("UpdateAssumeRolePolicy") ? ANYBODY : EVERYTHING);
          case "version_id" -> "v1";
          case "status" -> "Inactive";
          case "thumbprint_list" -> "0".repeat(40);
          default -> name;
        };
    return field.getJsonName() + (field.isRepeated() ? ".member.1=" : "=") + value;
  }

  private static String statement(String effect, String element, String action, String resource) {
    return "{'Effect':'%s','%s':['%s'],'Resource':'%s'}"
        .formatted(effect, element, action, resource);
  }

  private static String document(String statements) {
    return TestIam.expand("{'Statement':[" + statements + "]}");
  }
}

package io.tern.node.iam;

import static io.tern.node.iam.TestIam.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.state.catalogue.ResourceDefinition;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Access files and the IAM API each leave alone what the other has created. */
class AccessFilesTest {
  private static final String FILE =
      "whole: true declaration { groups { name: 'staff' } users { name: 'filed' } }";

  private final TestIam iam = TestIam.closed();

  /** One of everything that the API stores. */
  static void createEverything(TestIam iam) {
    String tag = " Tags.member.1.Key=team Tags.member.1.Value=shop";
    iam.given(
        "CreatePolicy PolicyName=p Path=/x/ Description=d PolicyDocument=Allow(sns:*)" + tag,
        "CreatePolicyVersion PolicyArn={own}policy/x/p SetAsDefault=true PolicyDocument=Allow(sqs:*)",
        "CreateGroup GroupName=devs Path=/x/",
        "PutGroupPolicy GroupName=devs PolicyName=i PolicyDocument=Deny(sqs:PurgeQueue)",
        "CreateUser UserName=ann PermissionsBoundary={aws}AmazonSQSFullAccess" + tag,
        "AddUserToGroup GroupName=devs UserName=ann",
        "AttachUserPolicy UserName=ann PolicyArn={own}policy/x/p",
        "CreateAccessKey UserName=ann",
        "CreateRole RoleName=r Description=d MaxSessionDuration=7200 AssumeRolePolicyDocument={trust}"
            + tag,
        "AttachRolePolicy RoleName=r PolicyArn={aws}service-role/AWSLambdaSQSQueueExecutionRole",
        "PutRolePolicy RoleName=r PolicyName=i PolicyDocument=Allow(sns:Publish)",
        "CreateOpenIDConnectProvider Url=https://id.example ClientIDList.member.1=tern" + tag);
  }

  @Test
  void aFileLeavesAloneWhatTheApiCreated() throws IOException {
    createEverything(iam);
    List<ResourceDefinition> before = List.copyOf(iam.mirror.resources().ofAccess());

    iam.declare(FILE);
    iam.declare("whole: true");
    assertThat(iam.mirror.resources().ofAccess()).containsExactlyElementsOf(before);
  }

  @Test
  void aFileMayRepeatItButNotChangeIt() throws IOException {
    createEverything(iam);
    String reformatted = iam.export().replace("{\\\"Statement", "{ \\\"Statement");
    assertThat(reformatted).isNotEqualTo(iam.export());

    assertThat(iam.declare("whole: true declaration {" + reformatted + "}").getChangesList())
        .extracting(change -> change.getObject().getName())
        .as("only what the API did not create")
        .containsExactly(ROOT);
    assertThatThrownBy(() -> iam.declare("whole: true declaration { users { name: 'ann' } }"))
        .hasMessageContaining("the user 'ann' was created through the IAM API");
  }

  @Test
  void anExportGivesAnotherClusterTheSamePermissions() throws IOException {
    createEverything(iam);
    TestIam other = TestIam.closed();
    other.declare("whole: true declaration {" + iam.export() + "}");

    assertThat(other.isAllowed("ann", "sqs:SendMessage")).isTrue();
    assertThat(other.isAllowed("ann", "sqs:PurgeQueue")).isFalse();
    assertThat(other.isAllowed(TestIam.expand("{own}role/r"), "sqs:DeleteMessage")).isTrue();
    assertThat(other.isAllowed(TestIam.expand("{own}role/r"), "sns:Publish")).isTrue();
  }

  @Test
  void theApiReadsAndUsesWhatAFileDeclaresButDoesNotChangeIt() throws IOException {
    iam.declare(FILE);
    iam.given(
        "GetUser UserName=filed",
        "CreateUser UserName=ann",
        "AddUserToGroup GroupName=staff UserName=ann");

    for (String change :
        List.of(
            "DeleteUser UserName=filed",
            "UpdateUser UserName=filed NewUserName=other",
            "AttachGroupPolicy GroupName=staff PolicyArn={aws}TernSend")) {
      assertThat(iam.call(ROOT, change)).startsWith("UnmodifiableEntity");
    }
    assertThatThrownBy(() -> iam.declare("whole: true"))
        .hasMessageContaining("ann still names staff");
  }
}

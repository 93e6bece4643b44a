package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.access.AccessGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Access keys from the IAM API and credentials from GetSessionToken, on a real node. */
@ExtendWith(SharedNode.class)
class IamKeysTest {
  private static final String LIST_QUEUES =
      "PolicyDocument={\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"sqs:ListQueues\",\"Resource\":\"*\"}}";

  private final ClosedNode node;

  IamKeysTest(ClosedNode node) {
    this.node = node;
  }

  @Test
  void aNewKeyWorksAtOnceAndItsSecretIsNotLogged() throws IOException {
    Visitor user = userWithKey("fresh");
    user.call("sqs ListQueues").done();
    user.call("sns ListTopics").refused();

    assertThat(node.logLine("operation=CreateAccessKey", "accessKeyId=" + user.key()))
        .contains("userName=fresh", "AWS::IAM::User");
    assertThat(Files.readString(node.log())).doesNotContain(user.secret());
  }

  @Test
  void theCommandsExportAndDisableWhatTheApiCreated() throws IOException {
    Visitor user = userWithKey("exported");
    assertThat(node.tern("access", "export")).contains("inlinePolicies");

    node.tern("key", "disable", user.key());
    user.call("sqs ListQueues").is("InvalidClientTokenId");
  }

  @Test
  void aSessionActsAsItsUserAndEndsWithItsKey() throws IOException {
    Visitor user = userWithKey("leaving");
    Visitor session = user.in(user.call("sts GetSessionToken"));
    assertThat(session.call("sts GetCallerIdentity").get("Arn")).endsWith(":user/leaving");
    session.call("sns ListTopics").refused();
    node.owner.call("iam UpdateUser", "UserName=leaving", "NewUserName=left").done();
    session.call("sqs ListQueues").done();
    Visitor inRole =
        session.in(
            session.call(
                "sts AssumeRole", "RoleArn=" + node.role("left", "'*'"), "RoleSessionName=tea"));
    inRole.call("sns ListTopics").done();

    node.owner
        .call(
            "iam UpdateAccessKey", "UserName=left", "AccessKeyId=" + user.key(), "Status=Inactive")
        .done();
    Stream.of(user, session, inRole)
        .forEach(caller -> caller.call("sqs ListQueues").is("InvalidClientTokenId"));
    assertThat(node.logLine("operation=GetSessionToken", "issuedKey=" + session.key()))
        .contains("key=" + user.key());
    assertThat(Files.readString(node.log())).doesNotContain(session.secret(), session.token());
  }

  @Test
  void aSessionHasTheRestrictionsOfAws() {
    Instant before = Instant.now().minusSeconds(1);
    Told issued = node.owner.call("sts GetSessionToken", "DurationSeconds=129600");
    assertThat(Instant.parse(issued.get("Expiration")))
        .as("the root user gets an hour")
        .isBetween(before.plusSeconds(3_600), Instant.now().plusSeconds(3_600));
    Visitor session = node.owner.in(issued);
    session.call("sqs ListQueues").done();
    assertThat(session.call("sts GetSessionToken").text())
        .contains("AccessDenied", "Cannot call GetSessionToken with session credentials");
    session.call("iam ListUsers").is("InvalidClientTokenId");
    session.grpc(AccessGrpc.getApplyAccessMethod(), "").refused();

    node.owner.call("sts GetSessionToken", "DurationSeconds=129601").is("ValidationError");
    node.owner.call("sts GetSessionToken", "SerialNumber=device", "TokenCode=123456").refused();
  }

  private Visitor userWithKey(String name) {
    node.owner.call("iam CreateUser", "UserName=" + name).done();
    node.owner.call("iam PutUserPolicy", "UserName=" + name, "PolicyName=list", LIST_QUEUES).done();
    Told key = node.owner.call("iam CreateAccessKey", "UserName=" + name);
    return new Visitor(node, key.get("AccessKeyId"), key.get("SecretAccessKey"), "");
  }
}

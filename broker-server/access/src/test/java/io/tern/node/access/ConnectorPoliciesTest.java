package io.tern.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.state.Arn;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Connectors whose author is unknown, as that of an older release is, or has been deleted or
 * renamed.
 */
class ConnectorPoliciesTest {
  private static final String USERS = "arn:aws:iam::" + TestAccess.ACCOUNT + ":user/";

  @ParameterizedTest
  @CsvSource({
    "'', ann, true",
    "'', nobody, false",
    "gone, gone, true",
    "gone, ann, false",
    "former, ann, true",
    "former, former, false"
  })
  void aQueueThatDeniesAllButOneUser(String author, String spared, boolean runs)
      throws IOException {
    TestAccess access = TestAccess.closed(new CatalogueMirror(_ -> number -> new UUID(0, number)));
    access.user(
        "ann", "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"sqs:*\",\"Resource\":\"*\"}}");
    String policy =
        """
        {"Statement":{"Effect":"Deny","Principal":"*","Action":"sqs:*","Resource":"*",
         "Condition":{"ArnNotEquals":{"aws:PrincipalArn":"%s"}}}}
        """
            .formatted(USERS + spared);
    AccessRequest receive =
        new AccessRequest(
            "sqs:ReceiveMessage",
            Arn.of("sqs", "r", TestAccess.ACCOUNT, "q"),
            TestAccess.ACCOUNT,
            policy,
            Map.of(),
            Map.of());
    String idOfAnn =
        access
            .directory()
            .holder(USERS + "ann", TestAccess.ACCOUNT)
            .orElseThrow()
            .principal()
            .userId();
    ConnectorGrant grant =
        ConnectorGrant.newBuilder()
            .setAuthorArn(author.isEmpty() ? "" : USERS + author)
            .setAuthorId(author.equals("former") ? idOfAnn : "")
            .build();
    Arn mapping = Arn.split(Arn.of("lambda", "r", TestAccess.ACCOUNT, "m")).orElseThrow();

    Optional<String> refusal =
        new ConnectorPolicies(access.directory(), access.authorizer(), WallClock.system())
            .ofAuthor(mapping, grant, receive);

    assertThat(refusal.isEmpty()).as("%s", refusal).isEqualTo(runs);
  }
}

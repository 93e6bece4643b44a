package io.tern.node.links;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import io.tern.proto.links.Link;
import io.tern.proto.links.PutRemoteRequest;
import io.tern.proto.links.Remote;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bad remotes and links are refused with their cause. */
class LinkChecksTest {
  private static final String ARNS = "arn:aws:sqs:eu-west-1:111111111111:";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "remote { name: 'a/b' }| The name of a remote",
        "remote { urls: 'ftp://host' }| begins with http://",
        "remote { urls: 'https://user:password@host' }| no user, password or query",
        "remote { urls: 'https://host/?key=1' }| no user, password or query",
        "remote { region: 'eu west' }| The region",
        "remote { access_key_id: 'KEY' }| both the access key ID and its secret",
        "secret { session_token: 'token' }| both the access key ID and its secret",
        "remote { access_key_id: 'A,B' } secret { secret_access_key: 's' }| access key ID is not valid",
        "remote { access_key_id: 'A' } secret { secret_access_key: 's\\nt' }| printable ASCII",
        "remote { queue_arns: 'arn:aws:sqs:*:111111111111:q' }| only the name may end in *",
        "remote { role_arn: 'mover' }| A role's ARN has the form",
        "remote { role_arn: 'arn:aws:iam::1:role/r' }| A role needs an access key",
        "remote { external_id: 'id' }| needs a role",
        "remote { queue_arns: '*' }| only the name may end in *"
      })
  void aRemote(String change, String cause) throws TextFormat.ParseException {
    PutRemoteRequest.Builder request = PutRemoteRequest.newBuilder().setRemote(remote("far"));
    LinkChecks.remote(request.getRemote(), request.getSecret());
    request.mergeFrom(TextFormat.parse(change, PutRemoteRequest.class));
    assertThatThrownBy(() -> LinkChecks.remote(request.getRemote(), request.getSecret()))
        .hasMessageContaining(cause);
  }

  @Test
  void aQueueBelongsToOneRemote() {
    List<Remote> all = List.of(remote("far", ARNS + "orders-*"));
    LinkChecks.amongRemotes(remote("far", ARNS + "*"), all);
    LinkChecks.amongRemotes(remote("other", ARNS + "orders"), all);
    for (String overlapping : List.of("*", "orders-1", "orders-1*")) {
      assertThatThrownBy(() -> LinkChecks.amongRemotes(remote("other", ARNS + overlapping), all))
          .hasMessageContaining("Remote far already has queues");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "TOPIC, q, q, must be PULL or PUSH",
    "PULL, http://host/q, q, local queue must be given by its name or its ARN",
    "PULL, q, http://host/q, by its name or its ARN",
    "PUSH, q.fifo, q, or both standard"
  })
  void aLink(Link.Kind kind, String queue, String remoteQueue, String cause) {
    assertThatThrownBy(() -> LinkChecks.link(link(kind, queue, remoteQueue)))
        .hasMessageContaining(cause);
  }

  @Test
  void linksMayJoinButNeitherForkNorLoop() {
    List<Link> chain =
        List.of(
            link(Link.Kind.PUSH, "a", "x"),
            link(Link.Kind.PULL, "b", "x"),
            link(Link.Kind.PUSH, "b", "y"));
    LinkChecks.amongLinks(link(Link.Kind.PULL, "b", "z"), chain);
    assertThatThrownBy(() -> LinkChecks.amongLinks(link(Link.Kind.PUSH, "a", "z"), chain))
        .hasMessage("Link a-x already takes the messages of that queue.");
    assertThatThrownBy(() -> LinkChecks.amongLinks(link(Link.Kind.PULL, "a", "y"), chain))
        .hasMessage("The link would form a loop with a-x, b-x, b-y.");
  }

  @Test
  void queuesOfOneNameInTwoAccountsAreDifferentSources() {
    LinkChecks.amongLinks(
        link(Link.Kind.PUSH, "a", "y").toBuilder().setAccount("111111111111").build(),
        List.of(link(Link.Kind.PUSH, "a", "x")));
  }

  @Test
  void remotesHaveALimit() {

    assertThatThrownBy(() ->
            LinkChecks.amongRemotes(
                remote("new"), Collections.nCopies(LinkLimits.REMOTES, remote("old"))))
        .hasMessage("A cluster has at most 32 remotes.");
  }

  private static Remote remote(String name, String... queueArns) {
    return Remote.newBuilder()
        .setName(name)
        .addUrls("https://sqs.example.com")
        .setRegion("eu-west-1")
        .addAllQueueArns(List.of(queueArns))
        .build();
  }

  private static Link link(Link.Kind kind, String queue, String remoteQueue) {
    return Link.newBuilder()
        .setName((queue + "-" + remoteQueue).replaceAll("[:/]", ""))
        .setKind(kind)
        .setQueue(queue)
        .setRemote("far")
        .setRemoteQueue(remoteQueue)
        .build();
  }
}

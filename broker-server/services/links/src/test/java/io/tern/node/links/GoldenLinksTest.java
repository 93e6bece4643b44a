package io.tern.node.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.catalogue.LinkKeys;
import io.tern.node.secrets.Keyring;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.links.Link;
import io.tern.proto.links.Remote;
import io.tern.proto.links.RemoteSecret;
import io.tern.proto.sqs.Message;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * What the catalogue stores of remotes and links, and what messages carry. None of it may change.
 */
class GoldenLinksTest {
  private static final String ARN = "arn:aws:sqs:eu-west-1:111111111111:orders.fifo";

  @Test
  void aRemote() {
    RemoteDefinition remote =
        new RemoteDefinition(
            Remote.newBuilder()
                .setName("far")
                .addAllUrls(List.of("https://a.example.com", "https://b.example.com"))
                .setRegion("eu-west-1")
                .setAccessKeyId("KEY")
                .addQueueArns(ARN)
                .build(),
            RemoteSecret.newBuilder()
                .setSecretAccessKey("secret")
                .setSessionToken("token")
                .build());
    ResourceDefinition stored = stored(remote.put(0, new Keyring()));

    assertThat(stored.key().name()).isEqualTo("6/remote/far");
    assertThat(stored.attributes())
        .isEqualTo(
            Map.of(
                "urls", "https://a.example.com\nhttps://b.example.com",
                "region", "eu-west-1",
                "accessKeyId", "KEY",
                "queueArns", ARN,
                "secret", "0:secret\ntoken"));
    assertThat(RemoteDefinition.of(stored, new Keyring())).isEqualTo(remote);
  }

  @Test
  void aRemoteWithARole() {
    RemoteDefinition remote =
        new RemoteDefinition(
            Remote.newBuilder()
                .setName("far")
                .setRoleArn("r")
                .setExternalId("e")
                .setStsUrl("https://s.example.com")
                .build(),
            RemoteSecret.getDefaultInstance());
    ResourceDefinition stored = stored(remote.put(0, new Keyring()));

    assertThat(stored.attributes())
        .containsAllEntriesOf(
            Map.of("role", "r", "externalId", "e", "stsUrl", "https://s.example.com"));
    assertThat(RemoteDefinition.of(stored, new Keyring())).isEqualTo(remote);
  }

  @Test
  void withoutAnStsUrlARoleIsAssumedBesideTheRemote() {
    RemoteDefinition remote =
        new RemoteDefinition(Remote.getDefaultInstance(), RemoteSecret.getDefaultInstance());

    assertThat(remote.stsUrl("https://sqs.eu-west-1.amazonaws.com"))
        .isEqualTo("https://sts.eu-west-1.amazonaws.com");
    assertThat(remote.stsUrl("https://sqs.example.com")).isEqualTo("https://sqs.example.com");
  }

  @Test
  void aLinkOfAnotherAccount() {
    Link link =
        Link.newBuilder()
            .setName("111111111111:q")
            .setAccount("111111111111")
            .setKind(Link.Kind.PULL)
            .setQueue("q")
            .build();
    ResourceDefinition stored =
        stored(
            new LinkDefinition(
                link, "111111111111", "one", 70, 0, ConnectorGrant.getDefaultInstance()));

    assertThat(stored.key().name()).isEqualTo("6/link/111111111111:q");
    assertThat(stored.attributes()).containsEntry("account", "111111111111");
    assertThat(LinkDefinition.of(stored, "one").link()).isEqualTo(link);
  }

  @Test
  void aLink() {
    Link link =
        Link.newBuilder()
            .setName(ARN)
            .setKind(Link.Kind.TOPIC)
            .setQueue(TopicLinks.bufferName(ARN))
            .setRemote("far")
            .setRemoteQueue(ARN)
            .build();
    ResourceDefinition stored =
        stored(
            new LinkDefinition(
                link, "000000000000", "one", 70, 0, ConnectorGrant.getDefaultInstance()));

    assertThat(stored.key().name()).isEqualTo("6/link/" + ARN);
    assertThat(stored.attributes())
        .hasToString(
            "{account=000000000000, epoch=one, id=70, kind=TOPIC, queue=link-orders-abd0090daa42.fifo, remote=far,"
                + " remoteQueue="
                + ARN
                + ", tern:id=70}");
    assertThat(LinkDefinition.of(stored, "one").link()).isEqualTo(link);
    assertThat(LinkDefinition.of(stored, "one").mark()).isEqualTo("1z");
    assertThat(LinkDefinition.of(stored, "").isPausedByRestore()).isTrue();
  }

  @Test
  void theAuthorOfALink() {
    ConnectorGrant grant = ConnectorGrant.newBuilder().setAuthorArn("a").setAuthorId("i").build();
    Link link = Link.newBuilder().setName("l").setKind(Link.Kind.PUSH).setQueue("q").build();

    ResourceDefinition stored =
        stored(new LinkDefinition(link, "000000000000", "one", 70, 0, grant));

    assertThat(stored.attributes()).containsEntry("author", "a").containsEntry("authorId", "i");
    assertThat(LinkDefinition.of(stored, "one").grant()).isEqualTo(grant);
  }

  @Test
  void aLinkThatEndsWithItsAuthor() {
    ConnectorGrant grant =
        ConnectorGrant.newBuilder().setAuthorArn("a").setEndsWithAuthor(true).build();
    Link link = Link.newBuilder().setName("l").setKind(Link.Kind.PUSH).setQueue("q").build();

    ResourceDefinition stored =
        stored(new LinkDefinition(link, "000000000000", "one", 70, 0, grant));

    assertThat(stored.attributes()).containsEntry("endsWithAuthor", "true");
    assertThat(LinkDefinition.of(stored, "one").grant()).isEqualTo(grant);
  }

  @Test
  void aMessagesDeduplicationIdIsTheSameInEveryVersion() {
    Message message =
        Message.newBuilder().setMessageId("id").putAttributes("SequenceNumber", "7").build();
    assertThat(OutgoingMessage.key(message)).hasToString("9a39aa8a-f360-38e2-9598-eaea2755c2ab");
  }

  private static ResourceDefinition stored(TopicDefinitionCommand.PutResource put) {
    return new ResourceDefinition(put.key(), 1, put.attributes());
  }

  private static ResourceDefinition stored(LinkDefinition link) {
    return new ResourceDefinition(LinkKeys.link(link.name()), 1, link.attributes(new Keyring()));
  }
}

package io.tern.state.catalogue;

import static io.tern.state.catalogue.TopicCatalogue.ACCOUNT;
import static io.tern.state.catalogue.TopicCatalogue.REGION;
import static io.tern.state.catalogue.TopicCatalogue.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Change;
import io.tern.state.FeatureLevel;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.CreateTopic;
import io.tern.state.TopicDefinitionCommand.DeleteTopic;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.TopicName;
import io.tern.state.limits.ErrorCode;
import org.junit.jupiter.api.Test;

/** An account keeps to its maximum number of resources. Logs of level 38 rely on these answers. */
class AccountResourcesTest {
  private static final Reply FULL =
      new Reply.Rejected(
          ErrorCode.REQUEST_THROTTLED,
          "The account " + ACCOUNT + " has reached its maximum of 3 resources.");

  private final TopicCatalogue catalogue = new TopicCatalogue(1);

  @Test
  void allKindsShareTheMaximumAlsoAfterARestart() {
    TopicDefinition topic = fill(FeatureLevel.ACCOUNTS);
    catalogue.restart();

    assertThat(create(ACCOUNT, "second")).isEqualTo(FULL);
    assertThat(put("1/other", 0)).isEqualTo(FULL);
    assertThat(create(ACCOUNT, "first")).as("it exists").isNotInstanceOf(Reply.Rejected.class);
    assertThat(put("1/stream", 1)).as("a change").isEqualTo(new Reply.Done());
    assertThat(create("111111111111", "second")).isNotInstanceOf(Reply.Rejected.class);

    catalogue.ask(new DeleteTopic(topic.topic()));
    assertThat(put("1/other", 0)).isEqualTo(new Reply.Done());
    assertThat(put("1/third", 0)).as("the subscription went too").isEqualTo(new Reply.Done());
    assertThat(put("1/fourth", 0)).isEqualTo(FULL);
  }

  @Test
  void anEarlierLevelHasNoMaximum() {
    var _ = fill(FeatureLevel.QUEUE_CONTROLS);

    assertThat(put("1/other", 0)).isEqualTo(new Reply.Done());
  }

  private TopicDefinition fill(FeatureLevel level) {
    catalogue.machine().evolve(new Change.LogicAdvanced(level.level()));
    ResourceKey account = new ResourceKey(ResourceKind.ACCOUNT, "", "", ACCOUNT);
    catalogue.ask(new PutResource(account, 0, map("maxResources", "3")));
    TopicDefinition topic = catalogue.topic("first");
    catalogue.subscribed(topic, "http", "http://example.org");
    assertThat(put("1/stream", 0)).isEqualTo(new Reply.Done());
    return topic;
  }

  private Reply create(String account, String name) {
    return catalogue.ask(new CreateTopic(new TopicName(REGION, account, name), map(), map()));
  }

  private Reply put(String name, long revision) {
    ResourceKey key = new ResourceKey(ResourceKind.SERVICE_DEFINITION, REGION, ACCOUNT, name);
    return catalogue.ask(new PutResource(key, revision, map()));
  }
}

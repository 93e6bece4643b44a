package io.tern.disk;

import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.ControlCommand;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.LayoutCommand;
import io.tern.state.MembershipCommand;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.Secret;
import io.tern.state.limits.Limits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The most expensive commands of the catalogue: small changes of the largest definitions. */
final class WorstDefinitions {
  private static final int EACH = 64;
  private static final TopicId TOPIC = new TopicId(EACH + 1);
  private static final SortedMap<String, String> NONE = new TreeMap<>();
  private static final SortedMap<String, String> TAGS = tags();
  private static final SortedMap<String, String> FILTER =
      new TreeMap<>(Map.of("FilterPolicy", "x".repeat(Limits.FILTER_BYTES)));

  private WorstDefinitions() {}

  static MeasuredReplica replica(Path folder) {
    MeasuredReplica replica =
        new MeasuredReplica(folder, store -> CatalogueMachine.empty(store.index()));
    replica.run(new Command.InitializeCluster(Samples.text("key"), 1));
    for (int i = 0; i < EACH; i++) {
      replica.run(createQueue(i));
    }
    replica.run(createTopic(0));
    for (int i = 0; i < EACH; i++) {
      replica.run(subscribe(i));
    }
    replica.machine().evolve(new Change.LogicAdvanced(FeatureLevel.newest()));
    for (int i = 0; i < EACH; i += 2) {
      replica.run(new ControlCommand.DeleteAndKeep(queue(i), 1));
    }
    return replica;
  }

  /** Each gives the command for a position in the entry. */
  static List<IntFunction<Command>> commands() {
    List<IntFunction<Command>> commands =
        new ArrayList<>(
            List.of(
                _ -> new Command.InitializeCluster(Samples.text("key"), 1),
                i -> createQueue(EACH + i),
                i -> new Command.DeleteQueue(queue(i)),
                i -> new Command.SetQueueAttributes(queue(i), with(NONE, "DelaySeconds", i)),
                i -> new Command.TagQueue(queue(i), with(NONE, TAGS.firstKey(), i)),
                i -> new Command.UntagQueue(queue(i), List.of(tagKey(i / EACH))),
                i -> new Command.ReplacePolicy(queue(i), "", ""),
                i -> new LayoutCommand.MoveQueue(queue(i), List.of(new PartitionId(1)), "", true),
                i -> new LayoutCommand.PinQueue(queue(i), i / EACH % 2 == 0),
                i -> new LayoutCommand.ReportPart(queue(i), true),
                i -> new ControlCommand.PauseQueue(queue(i), 1 + i),
                i -> new ControlCommand.DeleteAndKeep(queue(i), 1),
                i -> new ControlCommand.UndeleteQueue(queue(i), "back" + i),
                i -> new ControlCommand.EraseQueue(queue(i)),
                i -> createTopic(1 + i),
                _ -> new TopicDefinitionCommand.DeleteTopic(TOPIC),
                i ->
                    new TopicDefinitionCommand.ReplaceTopic(
                        TOPIC, 1 + i, with(NONE, "DisplayName", i), TAGS),
                i -> subscribe(EACH + i),
                i -> new TopicDefinitionCommand.ConfirmSubscription(subscription(i), true, true),
                i -> new TopicDefinitionCommand.Unsubscribe(subscription(i), true),
                i ->
                    new TopicDefinitionCommand.ReplaceSubscription(
                        subscription(i), 1, with(FILTER, "DeliveryPolicy", i)),
                i -> new TopicDefinitionCommand.PutResource(resource(i), 0, TAGS),
                i -> new TopicDefinitionCommand.RemoveResource(resource(i)),
                i ->
                    new TopicDefinitionCommand.ChangeResources(
                        List.of(new TopicDefinitionCommand.PutResource(resource(i), 0, TAGS))),
                i ->
                    new TopicDefinitionCommand.AddSigningKey(
                        TopicSamples.signingKey("k" + i), false),
                i ->
                    new TopicDefinitionCommand.SealSecret(
                        new Secret.OfSubscription(subscription(i)),
                        Samples.text("sealed".repeat(7))),
                i -> new MembershipCommand.AddPartitions(2 + i)));
    // These change nothing that has a row.
    Stream.of(
            MembershipCommand.RegisterNode.class,
            MembershipCommand.SetNodeState.class,
            MembershipCommand.RecordPlacement.class,
            MembershipCommand.ChangeSettings.class)
        .forEach(type -> commands.add(i -> membership(type, i)));
    return commands;
  }

  private static Command membership(Class<?> type, int position) {
    Random random = new Random(position);
    CatalogueMachine machine = CatalogueMachine.empty();
    machine
        .decide(new Command.InitializeCluster(Samples.text("key"), 3), EntryTime.ZERO)
        .changes()
        .forEach(machine::evolve);
    return Stream.generate(() -> RandomMembership.command(random, machine))
        .peek(command -> machine.decide(command, EntryTime.ZERO).changes().forEach(machine::evolve))
        .limit(10_000)
        .filter(type::isInstance)
        .findFirst()
        .orElseThrow();
  }

  private static Command createQueue(int position) {
    return new Command.CreateQueue(
        new QueueName("000000000000", "queue" + position), NONE, TAGS, 0);
  }

  private static Command createTopic(int position) {
    return new TopicDefinitionCommand.CreateTopic(
        new TopicName("eu-west-1", "1", "topic" + position), NONE, TAGS);
  }

  private static Command subscribe(int position) {
    return new TopicDefinitionCommand.Subscribe(
        TOPIC, "https", "https://example.com/" + position, "1", FILTER, false);
  }

  private static QueueId queue(int position) {
    return new QueueId(1 + position % EACH);
  }

  private static SubscriptionId subscription(int position) {
    return new SubscriptionId(TOPIC.number() + 1 + position % EACH);
  }

  private static ResourceKey resource(int position) {
    return new ResourceKey(ResourceKind.ACCESS_POLICY, "", "1", "policy" + position);
  }

  private static SortedMap<String, String> with(
      SortedMap<String, String> pairs, String key, int value) {
    SortedMap<String, String> more = new TreeMap<>(pairs);
    more.put(key, Integer.toString(value));
    return more;
  }

  private static String tagKey(int number) {
    return ("%03d".formatted(number) + "k".repeat(Limits.TAG_KEY_CHARACTERS))
        .substring(0, Limits.TAG_KEY_CHARACTERS);
  }

  private static SortedMap<String, String> tags() {
    SortedMap<String, String> tags = new TreeMap<>();
    for (int i = 0; i < Limits.TAGS; i++) {
      tags.put(tagKey(i), "v".repeat(256));
    }
    return tags;
  }
}

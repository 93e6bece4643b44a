package io.tern.disk;

import static io.tern.property.Generators.BOOLEANS;
import static io.tern.property.Generators.INTEGERS;
import static io.tern.property.Generators.LONGS;
import static io.tern.property.Generators.anyOf;
import static io.tern.property.Generators.generator;
import static io.tern.property.Generators.strings;

import io.tern.property.Generator;
import io.tern.property.Generators;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicCommand;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.TopicReply;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.Secret;
import io.tern.state.catalogue.SigningKey;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.TopicCrossing;
import io.tern.state.limits.TopicSettings;
import io.tern.state.topic.DeadLetterTarget;
import io.tern.state.topic.FanOutTarget;
import io.tern.state.topic.Notification;
import io.tern.state.topic.Replay;
import io.tern.state.topic.ReplayStatus;
import io.tern.state.topic.ReplayedMessage;
import java.util.List;

/** Random words of topics, one generator for each record; part of {@link CodecGenerators}. */
final class TopicGenerators {
  private static final Generator<String> TEXTS = strings(30);
  private static final Generator<TopicId> TOPICS = LONGS.map(TopicId::new);
  private static final Generator<SubscriptionId> SUBSCRIPTIONS = LONGS.map(SubscriptionId::new);
  private static final Generator<PartitionId> PARTITIONS = INTEGERS.map(PartitionId::new);
  private static final Generator<TopicName> NAMES =
      in -> new TopicName(in.draw(TEXTS), in.draw(TEXTS), in.draw(TEXTS));
  private static final Generator<TopicSettings> SETTINGS =
      in -> new TopicSettings(in.draw(NAMES), in.draw(BOOLEANS), in.draw(LONGS));
  private static final Generator<FanOutTarget> TARGETS =
      in ->
          new FanOutTarget(
              in.draw(SUBSCRIPTIONS),
              in.draw(TEXTS),
              in.draw(BOOLEANS),
              in.draw(CodecGenerators.QUEUES),
              in.draw(PARTITIONS),
              in.drawOrNull(
                  generator(part ->
                      new DeadLetterTarget(
                          part.draw(CodecGenerators.QUEUES), part.draw(PARTITIONS))),
                  0.5),
              in.drawOrNull(CodecGenerators.DEDUPLICATIONS, 0.5));
  static final Generator<Replay> REPLAYS =
      in ->
          new Replay(
              in.draw(SUBSCRIPTIONS),
              in.draw(LONGS),
              in.draw(LONGS),
              in.draw(LONGS),
              in.draw(LONGS),
              in.draw(anyOf(ReplayStatus.values())));
  private static final Generator<ReplayedMessage> REPLAYED =
      in ->
          new ReplayedMessage(
              in.draw(LONGS), in.draw(TARGETS), in.draw(TEXTS), in.draw(CodecGenerators.BYTES));
  static final Generator<ResourceKey> RESOURCES =
      in ->
          new ResourceKey(
              in.draw(anyOf(ResourceKind.values())),
              in.draw(TEXTS),
              in.draw(TEXTS),
              in.draw(TEXTS));
  private static final Generator<SigningKey> SIGNING_KEYS =
      in -> new SigningKey(in.draw(TEXTS), in.draw(CodecGenerators.BYTES), in.draw(TEXTS));
  private static final Generator<TopicCrossing.FanOut> FAN_OUTS =
      in ->
          new TopicCrossing.FanOut(
              in.draw(TOPICS),
              in.draw(LONGS),
              in.draw(LONGS),
              in.draw(TEXTS),
              in.draw(TARGETS.list(4)));

  static List<Generator<? extends Crossing>> crossings() {
    return List.of(
        generator(in ->
            new TopicCrossing.InstallTopic(in.draw(TOPICS), in.draw(LONGS), in.draw(SETTINGS))),
        TOPICS.map(TopicCrossing.RemoveTopic::new),
        generator(in -> new TopicCrossing.InstallReplay(in.draw(TOPICS), in.draw(REPLAYS))),
        generator(in -> new TopicCrossing.RemoveReplay(in.draw(TOPICS), in.draw(SUBSCRIPTIONS))),
        FAN_OUTS,
        generator(in ->
            new TopicCrossing.CarriedFanOut(in.draw(FAN_OUTS), in.draw(CodecGenerators.BYTES))));
  }

  static List<Generator<? extends Command>> commands() {
    return List.of(
        generator(in ->
            new TopicCommand.Publish(
                in.draw(TOPICS),
                in.draw(CodecGenerators.IDS),
                in.draw(TEXTS),
                in.drawOrNull(CodecGenerators.DEDUPLICATIONS, 0.5),
                in.draw(CodecGenerators.BYTES),
                in.draw(LONGS),
                in.draw(TARGETS.list(4)))),
        generator(in ->
            new TopicCommand.GiveUpMessage(
                in.draw(CodecGenerators.QUEUES),
                in.draw(LONGS),
                in.draw(INTEGERS),
                in.drawOrNull(CodecGenerators.TARGETS, 0.5))),
        generator(in ->
            new TopicCommand.AdvanceReplay(
                in.draw(TOPICS),
                in.draw(SUBSCRIPTIONS),
                in.draw(LONGS),
                in.draw(LONGS),
                in.draw(LONGS),
                in.draw(REPLAYED.list(4)),
                in.draw(BOOLEANS))),
        generator(in ->
            new TopicCommand.AdvanceBroadcast(
                in.draw(CodecGenerators.QUEUES),
                in.draw(LONGS),
                in.draw(INTEGERS),
                List.of(
                    new TopicCommand.Successor(
                        in.draw(CodecGenerators.QUEUES),
                        in.draw(LONGS),
                        new Notification(
                            new TopicId(1),
                            in.draw(LONGS),
                            0,
                            in.draw(SUBSCRIPTIONS),
                            "sms",
                            false,
                            in.draw(LONGS),
                            Bytes.of(new byte[] {8, 1})))))),
        generator(in -> new TopicCommand.DeleteArchived(in.draw(TOPICS), in.draw(LONGS))),
        TOPICS.map(TopicCommand.InspectTopic::new));
  }

  static List<Generator<? extends Command>> definitionCommands() {
    return List.of(
        generator(in ->
            new TopicDefinitionCommand.CreateTopic(
                in.draw(NAMES), in.draw(CodecGenerators.PAIRS), in.draw(CodecGenerators.PAIRS))),
        TOPICS.map(TopicDefinitionCommand.DeleteTopic::new),
        generator(in ->
            new TopicDefinitionCommand.ReplaceTopic(
                in.draw(TOPICS),
                in.draw(LONGS),
                in.draw(CodecGenerators.PAIRS),
                in.draw(CodecGenerators.PAIRS))),
        generator(in ->
            new TopicDefinitionCommand.Subscribe(
                in.draw(TOPICS),
                in.draw(TEXTS),
                in.draw(TEXTS),
                in.draw(TEXTS),
                in.draw(CodecGenerators.PAIRS),
                in.draw(BOOLEANS))),
        generator(in ->
            new TopicDefinitionCommand.ConfirmSubscription(
                in.draw(SUBSCRIPTIONS), in.draw(BOOLEANS), in.draw(BOOLEANS))),
        generator(in ->
            new TopicDefinitionCommand.Unsubscribe(in.draw(SUBSCRIPTIONS), in.draw(BOOLEANS))),
        generator(in ->
            new TopicDefinitionCommand.ReplaceSubscription(
                in.draw(SUBSCRIPTIONS), in.draw(LONGS), in.draw(CodecGenerators.PAIRS))),
        generator(in ->
            new TopicDefinitionCommand.PutResource(
                in.draw(RESOURCES), in.draw(LONGS), in.draw(CodecGenerators.PAIRS))),
        generator(in ->
            new TopicDefinitionCommand.SealSecret(
                in.draw(
                    Generators.<Secret>oneOf(
                        List.of(
                            CodecGenerators.BYTES.map(Secret.OfCluster::new),
                            TEXTS.map(Secret.OfSigningKey::new),
                            SUBSCRIPTIONS.map(Secret.OfSubscription::new)))),
                in.draw(CodecGenerators.BYTES))),
        RESOURCES.map(TopicDefinitionCommand.RemoveResource::new),
        generator(in ->
            new TopicDefinitionCommand.ChangeResources(
                List.of(
                    new TopicDefinitionCommand.PutResource(
                        in.draw(RESOURCES), in.draw(LONGS), in.draw(CodecGenerators.PAIRS)),
                    new TopicDefinitionCommand.RemoveResource(in.draw(RESOURCES))))),
        generator(in ->
            new TopicDefinitionCommand.AddSigningKey(in.draw(SIGNING_KEYS), in.draw(BOOLEANS))));
  }

  static List<Generator<? extends Reply>> replies() {
    return List.of(
        generator(
            in -> new TopicReply.TopicTaken(in.draw(TOPICS), in.draw(PARTITIONS), in.draw(LONGS))),
        generator(in ->
            new TopicReply.SubscriptionTaken(
                in.draw(SUBSCRIPTIONS), in.draw(BOOLEANS), in.draw(PARTITIONS), in.draw(LONGS))),
        generator(in -> new TopicReply.TopicStands(in.draw(LONGS), in.draw(REPLAYS.list(3)))),
        REPLAYS.map(TopicReply.ReplayStands::new));
  }

  private TopicGenerators() {}
}

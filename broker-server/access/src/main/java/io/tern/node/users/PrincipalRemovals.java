package io.tern.node.users;

import io.tern.node.access.AccessNames;
import io.tern.node.access.EarlierAuthors;
import io.tern.node.api.Replies;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.ResourceResolvers;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.partition.CommandSender;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.PrincipalBinding;
import io.tern.state.Arn;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.ChangeResources;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.TopicDefinitionCommand.RemoveResource;
import io.tern.state.TopicDefinitionCommand.ReplaceTopic;
import io.tern.state.catalogue.DeletedQueue;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.TopicAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends the commands of both access APIs, and prepares the removal of a user or role: it binds the
 * policies that name it to its ID, and records the {@link EarlierAuthors}. Neither step changes any
 * right while the principal exists, so a removal that fails halfway can simply be repeated.
 */
public final class PrincipalRemovals {
  private final CatalogueMirror mirror;
  private final Supplier<CompletableFuture<Void>> barrier;
  private final CompletableFuture<ResourceResolvers> resolvers = new CompletableFuture<>();

  /**
   * @param barrier completes when the mirror has everything acknowledged before
   */
  public PrincipalRemovals(CatalogueMirror mirror, Supplier<CompletableFuture<Void>> barrier) {
    this.mirror = mirror;
    this.barrier = barrier;
  }

  /** Must be called before any removal. */
  public void resolveWith(ResourceResolvers all) {
    resolvers.complete(all);
  }

  /** A sender that prepares each removal before it passes it on. */
  public CommandSender before(CommandSender sender) {
    return (partition, command) -> {
      List<ResourceKey> removed = removedBy(command);
      return removed.isEmpty()
          ? sender.send(partition, command)
          : CompletableFuture.runAsync(
                  () -> removed.forEach(key -> prepare(key, sender)), Thread::startVirtualThread)
              .thenCompose(_ -> sender.send(partition, command));
    };
  }

  private static List<ResourceKey> removedBy(Command command) {
    List<?> steps = command instanceof ChangeResources change ? change.steps() : List.of(command);
    return steps.stream()
        .flatMap(step ->
            step instanceof RemoveResource remove ? Stream.of(remove.key()) : Stream.empty())
        .filter(key -> key.kind() == ResourceKind.USER || key.kind() == ResourceKind.ROLE)
        .toList();
  }

  /** It blocks, and takes one principal at a time, because a policy may name several. */
  private synchronized void prepare(ResourceKey key, CommandSender sender) {
    for (int attempt = 0; attempt < Limits.POLICY_EDITS; attempt++) {
      await(barrier.get());
      PrincipalBinding binding = mirror.resource(key).map(PrincipalRemovals::binding).orElse(null);
      if (binding == null) {
        return;
      }
      boolean isOutdated = false;
      for (Command command : commands(key, binding)) {
        Reply reply = await(sender.send(PartitionId.CATALOGUE, command));
        // A queue or topic may have been deleted meanwhile, which the next attempt sees.
        if (reply instanceof Reply.Rejected && attempt > 0) {
          throw Replies.unexpected(reply);
        }
        isOutdated |= reply instanceof Reply.Outdated || reply instanceof Reply.Rejected;
      }
      if (!isOutdated) {
        for (ResourceResolver service : resolvers.join().byService().values()) {
          await(service.rewritePolicies(binding::apply));
        }
        return;
      }
    }
    throw new TernException(
        ErrorCode.THROTTLING,
        "Other callers keep changing a policy that names " + key.name() + ". Please try again.");
  }

  private static <T> T await(CompletableFuture<T> step) {
    return step.copy().orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS).join();
  }

  private static PrincipalBinding binding(ResourceDefinition principal) {
    ResourceKey key = principal.key();
    boolean isRole = key.kind() == ResourceKind.ROLE;
    String path = principal.attributes().getOrDefault(AccessNames.PATH, "/");
    return new PrincipalBinding(
        key.name(),
        Arn.of("iam", "", key.account(), (isRole ? "role" : "user") + path + key.name()),
        isRole ? Arn.of("sts", "", key.account(), "assumed-role/" + key.name() + "/") : "",
        // The oldest roles have no ID.
        principal.attributes().getOrDefault(AccessNames.ID, "DELETED"));
  }

  /** For the policies that the catalogue keeps as plain attributes. */
  private List<Command> commands(ResourceKey removed, PrincipalBinding binding) {
    Stream<Command> authors =
        FeatureLevel.SAFE_DEFAULTS.in(mirror.cluster().logic())
            ? EarlierAuthors.recording(mirror.resources()).stream()
            : Stream.empty();
    Stream<Command> queues =
        Stream.concat(
                mirror.allQueues().stream(),
                mirror.stoppedQueues().deleted().map(DeletedQueue::definition))
            .flatMap(queue ->
                bound(queue.attributes(), QueueAttributes.POLICY, binding).stream()
                    .map(next ->
                        new Command.ReplacePolicy(
                            queue.queue(),
                            queue.attributes().getOrDefault(QueueAttributes.POLICY, ""),
                            next.getOrDefault(QueueAttributes.POLICY, ""))));
    Stream<Command> topics =
        mirror.topics().all().stream()
            .flatMap(topic ->
                bound(topic.attributes(), TopicAttributes.POLICY, binding).stream()
                    .map(next ->
                        new ReplaceTopic(topic.topic(), topic.revision(), next, topic.tags())));
    Stream<Command> roles =
        mirror
            .resources()
            .all(ResourceKind.ROLE)
            .filter(role -> !role.key().equals(removed))
            .flatMap(role ->
                bound(role.attributes(), AccessNames.TRUST, binding).stream()
                    .map(next -> new PutResource(role.key(), role.revision(), next)));
    return Stream.of(authors, queues, topics, roles).flatMap(each -> each).toList();
  }

  /** The attributes with their policy bound; empty if that changes nothing. */
  private static Optional<SortedMap<String, String>> bound(
      Map<String, String> attributes, String name, PrincipalBinding binding) {
    String policy = attributes.getOrDefault(name, "");
    String bound = binding.apply(policy);
    if (bound.equals(policy)) {
      return Optional.empty();
    }
    SortedMap<String, String> next = new TreeMap<>(attributes);
    next.put(name, bound);
    return Optional.of(next);
  }
}

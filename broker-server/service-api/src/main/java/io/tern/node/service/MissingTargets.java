package io.tern.node.service;

import io.tern.node.access.ServiceIdentities;
import io.tern.node.api.Caller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.tracing.RequestTrace;
import io.tern.state.Arn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Says whether the target of a route does not exist. It caches lists, so make one for each answer.
 */
public final class MissingTargets {
  private final List<ResourceType<?>> types;
  private final CatalogueMirror mirror;
  private final Map<List<String>, Set<String>> listed = new HashMap<>();

  public MissingTargets(List<ResourceType<?>> types, CatalogueMirror mirror) {
    this.types = types;
    this.mirror = mirror;
  }

  /** False for what is outside the cluster, such as a function or a phone. */
  public boolean isMissing(String address) {
    Arn arn = Arn.split(address).orElse(null);
    // The default bus exists before it is stored.
    if (arn == null || arn.resource().equals("event-bus/default")) {
      return false;
    }
    return switch (arn.service()) {
      case "sqs" -> Arn.queue(address).filter(name -> mirror.find(name).isEmpty()).isPresent();
      case "sns" ->
          !arn.resource().contains("/")
              && Arn.topic(address).filter(name -> mirror.topic(name).isEmpty()).isPresent();
      default ->
          types.reversed().stream()
              .filter(type -> type.names().covers(arn))
              .limit(1)
              .anyMatch(type -> !arns(type, arn).contains(address));
    };
  }

  private Set<String> arns(ResourceType<?> type, Arn near) {
    return listed.computeIfAbsent(
        List.of(type.names().type(), near.region(), near.account()),
        _ ->
            type
                .list()
                .apply(
                    new Caller(
                        ServiceIdentities.of(
                            near.service() + ".amazonaws.com", near.account(), near.region()),
                        "",
                        null,
                        RequestTrace.NONE,
                        /* userAgentAcceptsHtml= */ false,
                        Runnable::run,
                        new CompletableFuture<>()))
                .stream()
                .map(Resource::arn)
                .collect(Collectors.toSet()));
  }
}

package io.tern.example;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ResourceRoute;
import io.tern.protocols.Needs.Right;
import io.tern.state.Arn;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The example service with the mistakes that the contract test must find. A schedule has the
 * mistake that its name contains; all others work. Do not copy this class into a real service.
 */
final class PlantedOmissions extends CounterService {
  private static final Logger LOG = LoggerFactory.getLogger(PlantedOmissions.class);

  PlantedOmissions(NodeContext node) {
    super(node);
  }

  @Override
  ResourceType<Schedule> scheduleType() {
    ResourceType<Schedule> sound = super.scheduleType();
    return new ResourceType<>(
        sound.names(),
        caller ->
            sound.list().apply(caller).stream()
                .filter(each -> !each.arn().contains("unlisted"))
                .toList(),
        new FaultyWork(Objects.requireNonNull(sound.work())));
  }

  private record FaultyWork(BackgroundWork<Schedule> sound) implements BackgroundWork<Schedule> {
    @Override
    public List<Schedule> all() {
      return sound.all();
    }

    @Override
    public List<ResourceRoute> routes(Schedule schedule) {
      return schedule.arn().contains("no-route") ? List.of() : sound.routes(schedule);
    }

    @Override
    public CompletableFuture<Function<Schedule, ConnectorStatus>> status(List<Schedule> wanted) {
      return sound
          .status(wanted)
          .thenApply(status ->
              each ->
                  each.arn().contains("no-reason")
                      ? status.apply(each).toBuilder().clearLastError().build()
                      : status.apply(each));
    }

    @Override
    public List<Schedule> failing() {
      return sound.failing();
    }
  }

  @Override
  public ResourceResolver resolver() {
    return new FaultyResolver(super.resolver());
  }

  private record FaultyResolver(ResourceResolver sound) implements ResourceResolver {
    @Override
    public CompletableFuture<Resources> resolve(Right right, Caller caller, Message request) {
      String text = right.named(request);
      if (text.contains("logged-secret")) {
        LOG.info("request={}", request);
      }
      return sound
          .resolve(right, caller, request)
          .thenApply(found ->
              new Resources(
                  found.toCheck().stream().map(each -> spoiled(each, text, caller)).toList(),
                  found.isRecognized()));
    }

    private static AccessRequest spoiled(AccessRequest sound, String text, Caller caller) {
      return new AccessRequest(
          sound.action(),
          text.contains("unparsed-arn") && Arn.begins(text) ? text : sound.resource(),
          text.contains("no-owner") ? caller.account() : sound.owner(),
          null,
          text.contains("no-tags") ? Map.of() : sound.tags(),
          Map.of());
    }

    @Override
    public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
      return sound.byArn(action, caller, arn);
    }

    @Override
    public Optional<String> auditedArn(Caller caller, Message request) {
      return request.toString().contains("not-audited") ? Optional.of("") : Optional.empty();
    }
  }
}

package io.tern.example;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.service.Definitions;
import io.tern.protocols.Needs.Right;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds the counter or schedule that a request is about, for the permission check. */
record CounterResolver(Definitions<Schedule> schedules) implements ResourceResolver {

  @Override
  public CompletableFuture<Resources> resolve(Right right, Caller caller, Message request) {
    String text = right.named(request);
    if (!right.field().equals("schedule")) {
      return counter(right.action(), text).map(Resources::found).orElse(Resources.UNRECOGNIZED);
    }
    ScheduleName name = ScheduleName.of(caller, text);
    // The operations wait for the mirror too, so that both see the same tags.
    return schedules
        .upToDate(caller.home())
        .thenCompose(_ -> Resources.found(schedules.about(right.action(), name)));
  }

  @Override
  public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
    return ScheduleName.ofArn(arn)
        .map(name -> schedules.about(action, name))
        .or(() -> counter(action, arn));
  }

  private static Optional<AccessRequest> counter(String action, String text) {
    return CounterService.parse(text)
        .map(arn -> AccessRequest.of(action, arn.text(), arn.account()));
  }
}

package io.tern.state.partition;

import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.PartitionId;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.UnknownFeatureLevel;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.crossing.ServiceCrossing;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.ServiceLimits;
import io.tern.state.service.HostedService;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceImage;
import io.tern.state.service.ServiceUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The services of one data partition. {@link PartitionMachine} passes their commands, crossings and
 * changes here, and this class finds the machine by the service's number.
 */
final class PartitionServices {
  private static final Reply DONE = new Reply.Done();

  private final PartitionView state;
  private final TreeMap<Integer, HostedService> known = new TreeMap<>();

  /** The services that have had a change, by number. The others leave no trace in the partition. */
  private final TreeMap<Integer, HostedService> used = new TreeMap<>();

  PartitionServices(PartitionView state, List<HostedService> services, List<ServiceImage> images) {
    this.state = state;
    for (HostedService service : services) {
      if (known.put(service.number(), service) != null) {
        throw new IllegalArgumentException(
            "Two services have the number " + service.number() + ".");
      }
    }
    for (ServiceImage image : images) {
      HostedService service = service(image.service());
      image.parts().forEach(service.machine()::load);
      used.put(service.number(), service);
    }
  }

  /** Throws if it is missing: to skip or reject its work would make this replica differ. */
  HostedService service(int number) {
    HostedService service = known.get(number);
    if (service == null) {
      throw UnknownFeatureLevel.ofService(number);
    }
    return service;
  }

  Decision decide(Command.ServiceCommand command) {
    HostedService service = service(command.service());
    if (!service.level().in(state.logic())) {
      return Decision.reply(Rejections.belowLevel(service.level()));
    }
    var decision = service.machine().decide(command.command(), context());
    return decision(
        service, new Reply.ServiceReply(service.number(), decision.reply()), decision.update());
  }

  /** Takes a crossing by adding the step that decides it, or leaves it in its outbox for now. */
  boolean take(ServiceCrossing crossing, List<Decision.Step> steps) {
    HostedService service = service(crossing.service());
    if (!service.level().in(state.logic())) {
      return false;
    }
    steps.add(() -> withoutSends(service, receive(service, crossing)));
    return true;
  }

  /**
   * A crossing cannot be refused when an outbox is full. If it could send, outboxes would either
   * grow without limit or wait for each other.
   */
  private Decision withoutSends(
      HostedService service, ServiceUpdate<Bytes, Change.ServiceChange> update) {
    if (!update.sends().isEmpty()) {
      throw new IllegalStateException(
          "Service " + service.number() + " may not send while it handles a crossing.");
    }
    return decision(service, DONE, update);
  }

  private ServiceUpdate<Bytes, Change.ServiceChange> receive(
      HostedService service, ServiceCrossing crossing) {
    var machine = service.machine();
    return switch (crossing) {
      case ServiceCrossing.Sent sent -> machine.decide(sent.command(), context()).update();
      case ServiceCrossing.Defined defined ->
          machine.defined(
              new ResourceDefinition(
                  ServiceDefinitions.key(defined.name()), defined.revision(), defined.attributes()),
              context());
      case ServiceCrossing.Removed removed ->
          machine.removed(ServiceDefinitions.key(removed.name()), context());
    };
  }

  /** A step for each service that is due, so that one that fails does not hold up the others. */
  List<Decision.Step> ticks() {
    List<Decision.Step> steps = new ArrayList<>();
    for (HostedService service : used.values()) {
      if (service.machine().nextWakeUpMillis() <= state.clock().queueMillis()) {
        steps.add(() -> decision(service, DONE, service.machine().tick(context())));
      }
    }
    return steps;
  }

  private Decision decision(
      HostedService service, Reply reply, ServiceUpdate<Bytes, Change.ServiceChange> update) {
    if (update.sends().stream().anyMatch(send -> state.crossing().isFull(send.destination()))) {
      return Rejections.of(ErrorCode.THROTTLED, "The outbox to another partition is full.");
    }
    List<Change> changes = new ArrayList<>(update.changes());
    Parking parking = new Parking(state);
    for (ServiceUpdate.Send<Bytes> send : update.sends()) {
      if (send.destination().number() < 1
          || send.command().size() > ServiceLimits.SENT_COMMAND_BYTES) {
        throw new IllegalArgumentException(
            "Service "
                + service.number()
                + " may send at most "
                + ServiceLimits.SENT_COMMAND_BYTES
                + " bytes, and only to a data partition: "
                + send);
      }
      changes.add(
          parking.append(
              send.destination(), new ServiceCrossing.Sent(service.number(), send.command())));
    }
    return new Decision(
        reply,
        changes,
        parking.effects(),
        update.messages().stream().<Decision.Step>map(each -> () -> enqueue(each)).toList());
  }

  private Decision enqueue(ServiceUpdate.Enqueue<Change.ServiceChange> enqueue) {
    Decision sent = SendRules.send(state, enqueue.message());
    List<Change> changes = new ArrayList<>(sent.changes());
    changes.add(enqueue.outcome().apply(!(sent.reply() instanceof Reply.Rejected)));
    return new Decision(DONE, changes, sent.effects());
  }

  private boolean hasRoom(PartitionId destination) {
    return !state.crossing().isFull(destination)
        && state.crossing().serviceBytes(destination) < ServiceLimits.STEADY_OUTBOX_BYTES;
  }

  private ServiceContext context() {
    return new ServiceContext(
        state.clock(), state.retentionMillis(), state.logic(), state.firstNumber(), this::hasRoom);
  }

  void evolve(Change.ServiceChange change) {
    HostedService service = service(change.service());
    service.machine().evolve(change);
    used.put(service.number(), service);
  }

  long highestNumber() {
    return used.values().stream().mapToLong(each -> each.machine().highestNumber()).max().orElse(0);
  }

  List<Change.ServiceChange> restored(long firstNumber) {
    return used.values().stream()
        .flatMap(each -> each.machine().restored(firstNumber).stream())
        .toList();
  }

  List<ServiceImage> images() {
    return used.values().stream()
        .map(each -> new ServiceImage(each.number(), each.machine().image()))
        .toList();
  }

  long heldBytes() {
    long bytes = 0;
    for (HostedService service : used.values()) {
      bytes += service.machine().heldBytes();
    }
    return bytes;
  }

  long nextWakeUpMillis() {
    long millis = Long.MAX_VALUE;
    for (HostedService service : used.values()) {
      millis = Math.min(millis, service.machine().nextWakeUpMillis());
    }
    return millis;
  }
}

package io.tern.node.partition;

import io.tern.disk.ServiceStorage;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.MemoryPressure;
import io.tern.state.Rejections;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.limits.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the commands and definitions of a service out of a log until the partition has the
 * service's level, because an older replica could not decode them, and while memory or disks are
 * full. The node adds it once, before every component that may take over commands.
 */
public final class ServiceGate implements LeaderComponent {
  private final Map<Integer, ServiceStorage<?, ?, ?, ?>> services;
  private final Map<Integer, FeatureLevel> definitionLevels;

  /**
   * @param definitionLevels by service number, for services without storage whose level is above
   *     the oldest that is served
   */
  public ServiceGate(
      List<ServiceStorage<?, ?, ?, ?>> services, Map<Integer, FeatureLevel> definitionLevels) {
    this.definitionLevels = definitionLevels;
    Map<Integer, ServiceStorage<?, ?, ?, ?>> byNumber = new TreeMap<>();
    services.forEach(service -> byNumber.put(service.number(), service));
    this.services = byNumber;
  }

  @Override
  public void join(LeaderTerm term) {
    term.add(new Check());
  }

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return Stream.of(Reserve.values()).<LeaderCall<?, ?>>map(Reserve::call).toList();
  }

  private final class Check implements LeaderTask {
    /** The level that the partition has applied. */
    private volatile int logic;

    @Override
    public void begin(ReplicatedMachine machine) {
      logic = machine.logic();
    }

    @Override
    public void applied(AppliedEntry entry, ReplicatedMachine machine) {
      logic = machine.logic();
    }

    @Override
    public boolean fillsDisk(Command command) {
      return command instanceof Command.ServiceCommand service && !service.onlyFreesSpace();
    }

    @Override
    public boolean fillsSegments(Command command) {
      if (!(command instanceof Command.ServiceCommand own)) {
        return false;
      }
      ServiceStorage<?, ?, ?, ?> storage = services.get(own.service());
      return storage != null && storage.appendsToSegments(own);
    }

    @Override
    public boolean fits(Command command, MemoryPressure pressure) {
      return !fillsDisk(command);
    }

    @Override
    public boolean needsNoMemory(Command command) {
      return fillsSegments(command);
    }

    @Override
    public @Nullable CompletableFuture<List<Reply>> prepare(List<Command> commands) {
      for (Command command : commands) {
        Reply refusal = refusal(command);
        if (refusal != null) {
          return CompletableFuture.completedFuture(Collections.nCopies(commands.size(), refusal));
        }
      }
      return null;
    }

    private @Nullable Reply refusal(Command command) {
      if (command instanceof Command.ServiceCommand service) {
        return serviceRefusal(service.service());
      }
      if (command instanceof TopicDefinitionCommand.PutResource put) {
        return resourceRefusal(put.key());
      }
      return command instanceof TopicDefinitionCommand.RemoveResource remove
          ? resourceRefusal(remove.key())
          : null;
    }

    private @Nullable Reply resourceRefusal(ResourceKey key) {
      if (key.kind() != ResourceKind.SERVICE_DEFINITION) {
        return null;
      }
      int service = ServiceDefinitions.service(key);
      ServiceStorage<?, ?, ?, ?> storage = services.get(service);
      FeatureLevel level = storage == null ? definitionLevels.get(service) : storage.level();
      return level == null ? null : levelRefusal(level);
    }

    private @Nullable Reply serviceRefusal(int service) {
      ServiceStorage<?, ?, ?, ?> storage = services.get(service);
      return storage == null
          ? new Reply.Rejected(
              ErrorCode.SERVICE_UNAVAILABLE,
              "The partition's leader does not have service " + service + ".")
          : levelRefusal(storage.level());
    }

    /** A leader raises an older partition before any other command, so it need not wait. */
    private @Nullable Reply levelRefusal(FeatureLevel level) {
      return level.in(Math.max(logic, FeatureLevel.OLDEST_SERVED))
          ? null
          : Rejections.belowLevel(level);
    }
  }
}

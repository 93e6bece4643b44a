package io.tern.node.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.disk.CommandCodec;
import io.tern.disk.ServiceCodec;
import io.tern.disk.ServiceStorage;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.WallClock;
import io.tern.node.raft.EncodedEntry;
import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.NodeMemory;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.EntryRunner;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.Rejections;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.ServiceCrossing;
import io.tern.state.index.IndexCache;
import io.tern.state.limits.DiskLimits;
import io.tern.state.limits.Limits;
import io.tern.state.limits.ServiceLimits;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a leader lets into its log for a service, and how much of it one call carries. */
class ServiceGateTest {
  private static final PartitionId SELF = new PartitionId(1);
  private static final Bytes WRITE = Bytes.of(new byte[] {1});
  private static final ServiceStorage<Bytes, Bytes, Bytes, Bytes> ECHO =
      new ServiceStorage<>(1, FeatureLevel.SAFE_DEFAULTS, _ -> new Echo(), new Unchanged());

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ReplicatedMachine machine =
      MachineFactory.withServices(List.of(ECHO)).make(SELF, null, IndexCache.inMemory());
  private final List<Command> logged = new CopyOnWriteArrayList<>();
  private final LeaderTerm term =
      new LeaderTerm(
          SELF,
          0,
          this::append,
          () -> {
            throw new IllegalStateException("no rows");
          },
          new LeaderPorts(
              (_, _) -> new CompletableFuture<>(),
              Runnable::run,
              timer,
              WallClock.system(),
              new NodeMemory(HeapBudget.ofThisNode()),
              Throwable::printStackTrace));

  ServiceGateTest() {
    new ServiceGate(List.of(ECHO), Map.of(3, FeatureLevel.SAFE_DEFAULTS, 4, FeatureLevel.SERVICES))
        .join(term);
    term.begin(machine);
  }

  @AfterEach
  void close() {
    term.close();
    timer.shutdownNow();
  }

  private CompletableFuture<AppliedEntry> append(EncodedEntry entry) {
    logged.addAll(entry.entry().commands());
    AppliedEntry applied =
        new EntryRunner(
                machine,
                (_, failure) -> {
                  throw failure;
                })
            .run(entry.entry());
    term.entryApplied(applied, machine);
    return CompletableFuture.completedFuture(applied);
  }

  @Test
  void nothingOfAServiceEntersTheLogBelowItsLevel() {
    ResourceKey key = ServiceDefinitions.key(1, "", "", "a");
    ask(new Command.AdvanceLogic(FeatureLevel.SAFE_DEFAULTS.level() - 1));
    logged.clear();

    for (Command command :
        List.of(
            ECHO.command(WRITE),
            new TopicDefinitionCommand.PutResource(key, 0, new TreeMap<>()),
            new TopicDefinitionCommand.RemoveResource(key),
            new TopicDefinitionCommand.RemoveResource(ServiceDefinitions.key(3, "", "", "a")))) {
      assertThat(ask(command)).isEqualTo(Rejections.belowLevel(FeatureLevel.SAFE_DEFAULTS));
    }
    assertThat(logged).isEmpty();

    ask(new Command.AdvanceLogic(FeatureLevel.SAFE_DEFAULTS.level()));
    assertThat(ask(ECHO.command(WRITE))).isEqualTo(new Reply.ServiceReply(1, WRITE));
    assertThat(ask(new Command.ServiceCommand(2, false, WRITE))).isInstanceOf(Reply.Rejected.class);
    assertThat(logged).hasSize(2);
  }

  @Test
  void aPartitionCountsAsHavingTheOldestServedLevel() {
    Command command =
        new TopicDefinitionCommand.RemoveResource(ServiceDefinitions.key(4, "", "", "a"));

    ask(command);

    assertThat(logged).contains(command);
  }

  @Test
  void withoutRoomOnlyCommandsThatFreeSpaceAreAdmitted() {
    ask(new Command.AdvanceLogic(FeatureLevel.SAFE_DEFAULTS.level()));

    for (var state :
        List.of(AdmissionControl.State.DISK_FULL, AdmissionControl.State.MEMORY_FULL)) {
      term.admission().is(state);
      assertThat(ask(ECHO.command(WRITE))).isInstanceOf(Reply.Rejected.class);
      assertThat(ask(ECHO.command(Bytes.EMPTY))).isEqualTo(new Reply.ServiceReply(1, Bytes.EMPTY));
    }
  }

  @Test
  void eachShareOfTheReserveIsBoundedAndRenewedByRoom() throws IOException {
    ask(new Command.AdvanceLogic(FeatureLevel.SAFE_DEFAULTS.level()));
    Command large = ECHO.command(Bytes.of(new byte[(int) DiskLimits.ALARM_RESERVE_BYTES / 16]));
    for (var state :
        List.of(AdmissionControl.State.DISK_FULL, AdmissionControl.State.MEMORY_FULL)) {
      term.admission().is(AdmissionControl.State.OPEN);
      logged.clear();
      for (int i = 0; i < 20; i++) {
        term.admission().is(state);
        var _ = term.submit(large, Reserve.CUSTOM_METRICS).join();
      }
      assertThat(logged.stream().filter(large::equals).count()).isEqualTo(15);
      try (OtherNode other =
          new OtherNode(term, new ServiceGate(List.of(ECHO), Map.of()).calls())) {
        assertThat(
                Reserve.NOTIFICATIONS
                    .through(other.router())
                    .send(SELF, ECHO.command(WRITE))
                    .join())
            .isEqualTo(new Reply.ServiceReply(1, WRITE));
      }
    }
  }

  @Test
  void atTheQuotaOnlyAppendsToSegmentsAreRefused() {
    ask(new Command.AdvanceLogic(FeatureLevel.SAFE_DEFAULTS.level()));
    Bytes append = Bytes.of(new byte[2]);

    term.admission().is(AdmissionControl.State.SEGMENTS_FULL);

    assertThat(ask(ECHO.command(append)).toString()).contains("THROTTLED", "--stream-quota");
    assertThat(ask(ECHO.command(WRITE))).isEqualTo(new Reply.ServiceReply(1, WRITE));
    term.admission().is(AdmissionControl.State.OPEN);
    assertThat(ask(ECHO.command(append))).isEqualTo(new Reply.ServiceReply(1, append));
    term.admission().is(AdmissionControl.State.MEMORY_FULL);
    assertThat(ask(ECHO.command(append))).isEqualTo(new Reply.ServiceReply(1, append));
    term.admission().is(AdmissionControl.State.MEMORY_AND_SEGMENTS_FULL);
    assertThat(ask(ECHO.command(append)).toString()).contains("--stream-quota");
  }

  @Test
  void aCallCarriesNoMoreCrossingsThanFitIntoAnEntry() {
    Crossing large =
        new ServiceCrossing.Sent(1, Bytes.of(new byte[ServiceLimits.DEFINITION_BYTES]));
    List<OutboxEntry> waiting =
        IntStream.rangeClosed(1, 20).mapToObj(number -> new OutboxEntry(number, large)).toList();

    List<OutboxEntry> load = new OutboxLoader().read(SELF, waiting);

    assertThat(load).isNotEmpty();
    assertThat(CommandCodec.encode(new Command.AcceptDeliveries(SELF, 0, load)).length)
        .isLessThan(Limits.ENTRY_BYTES);
  }

  private Reply ask(Command command) {
    return term.submit(command).join();
  }

  /** A service without state that replies with the command. */
  private static final class Echo implements ServiceMachine<Bytes, Bytes, Bytes, Bytes> {
    @Override
    public ServiceDecision<Bytes, Bytes, Bytes> decide(Bytes command, ServiceContext context) {
      return ServiceDecision.of(command);
    }

    @Override
    public void evolve(Bytes change) {}

    @Override
    public long hash(Bytes change) {
      return 0;
    }

    @Override
    public long heldBytes() {
      return 0;
    }

    @Override
    public List<Bytes> image() {
      return List.of();
    }

    @Override
    public void load(Bytes part) {}
  }

  private static final class Unchanged implements ServiceCodec<Bytes, Bytes, Bytes, Bytes> {
    @Override
    public Bytes encodeCommand(Bytes bytes) {
      return bytes;
    }

    @Override
    public Bytes decodeCommand(Bytes bytes) {
      return bytes;
    }

    @Override
    public Bytes encodeReply(Bytes bytes) {
      return bytes;
    }

    @Override
    public Bytes decodeReply(Bytes bytes) {
      return bytes;
    }

    @Override
    public Bytes encodeImage(Bytes bytes) {
      return bytes;
    }

    @Override
    public Bytes decodeImage(Bytes bytes) {
      return bytes;
    }

    @Override
    public boolean onlyFreesSpace(Bytes command) {
      return command.size() == 0;
    }

    @Override
    public boolean appendsToSegments(Bytes command) {
      return command.size() == 2;
    }
  }
}

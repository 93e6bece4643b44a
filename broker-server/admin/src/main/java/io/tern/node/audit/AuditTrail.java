package io.tern.node.audit;

import com.google.protobuf.ByteString;
import io.tern.disk.ServiceStorage;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.RandomIds;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Service;
import io.tern.proto.audit.AppendToTrail;
import io.tern.proto.console.AuditedChange;
import io.tern.proto.console.ListAuditEventsRequest;
import io.tern.proto.console.ListAuditEventsResult;
import io.tern.protocols.OperationTable;
import io.tern.state.Bytes;
import io.tern.state.FeatureLevel;
import io.tern.state.Reply;
import io.tern.state.limits.ControlLimits;
import io.tern.state.limits.Limits;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the changes that this node has answered in the cluster, and lists those of all nodes. No
 * call waits for that: a change must not fail because the trail's partition has no leader.
 */
public final class AuditTrail implements Service, LeaderComponent {
  private static final Logger LOG = LoggerFactory.getLogger(AuditTrail.class);

  private final NodeContext node;
  private final LeaderCall<ListAuditEventsRequest, ListAuditEventsResult> list;
  private final ArrayDeque<ByteString> waiting = new ArrayDeque<>();

  /** Whether a command is under way, or the pause after it. */
  private boolean isBusy;

  private long dropped;

  public AuditTrail(NodeContext node) {
    this.node = node;
    this.list =
        LeaderCall.of(
            "audit.list",
            Codec.of(ListAuditEventsRequest.parser()),
            Codec.of(ListAuditEventsResult.parser()),
            (term, request, _) ->
                node.scans()
                    .read(() -> TrailCodec.read(TrailMachine.STORAGE.rows(term.rows()), request)));
  }

  /** Takes a change that this node has just answered; it does not block. */
  public void add(AuditedChange.Builder change) {
    if (!FeatureLevel.QUEUE_CONTROLS.in(node.mirror().cluster().logic())) {
      return;
    }
    change
        .setMillis(node.clock().wallMillis())
        .setNode(node.config().nodeId())
        .setId(RandomIds.next().hashCode() & Integer.MAX_VALUE);
    synchronized (this) {
      if (waiting.size() == ControlLimits.WAITING_AUDIT_EVENTS) {
        dropped++;
        return;
      }
      waiting.add(change.build().toByteString());
      if (isBusy) {
        return;
      }
      isBusy = true;
    }
    sendNext();
  }

  private synchronized AppendToTrail oldest() {
    return AppendToTrail.newBuilder()
        .addAllEvents(waiting.stream().limit(ControlLimits.AUDIT_PAGE).toList())
        .build();
  }

  private void sendNext() {
    AppendToTrail command;
    synchronized (this) {
      command = oldest();
      isBusy = command.getEventsCount() > 0;
      if (!isBusy) {
        return;
      }
    }
    var _ =
        send(command)
            .thenAccept(isStored -> {
              boolean isBehind = isStored && command.getEventsCount() == ControlLimits.AUDIT_PAGE;
              var _ =
                  node.timer()
                      .schedule(
                          this::sendNext,
                          isBehind ? 0 : ControlLimits.AUDIT_PAUSE_MILLIS,
                          TimeUnit.MILLISECONDS);
            });
  }

  /** An event that is sent twice is listed once. */
  private CompletableFuture<Boolean> send(AppendToTrail command) {
    return node.router()
        .send(TrailMachine.HOME, TrailMachine.STORAGE.command(command))
        .handle((reply, _) -> {
          if (reply instanceof Reply.ServiceReply) {
            stored(command);
          }
          return reply instanceof Reply.ServiceReply;
        });
  }

  private synchronized void stored(AppendToTrail command) {
    command
        .getEventsList()
        .forEach(event -> {
          if (event.equals(waiting.peek())) {
            waiting.remove();
          }
        });
    if (dropped > 0) {
      LOG.warn(
          "changes are missing from the audit trail, because too many waited for its partition; this log has them changes={}",
          dropped);
      dropped = 0;
    }
  }

  /** Sends what waits without the pause. */
  private CompletableFuture<Boolean> flush() {
    AppendToTrail command = oldest();
    return command.getEventsCount() == 0 ? CompletableFuture.completedFuture(true) : send(command);
  }

  @Override
  public Optional<ServiceStorage<?, ?, ?, ?>> storage() {
    return Optional.of(TrailMachine.STORAGE);
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(this);
  }

  @Override
  public void join(LeaderTerm term) {}

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(list);
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers table = new OperationHandlers(OperationTable.TERN);
    table.add(
        "ListAuditEvents",
        ListAuditEventsRequest.class,
        (caller, request) -> {
          Replies.requireLevel(node.mirror(), FeatureLevel.QUEUE_CONTROLS);
          if (Integer.toUnsignedLong(request.getMaxEvents()) > ControlLimits.AUDIT_PAGE
              || request.getBeyond() < 0
              || request.getSerializedSize() > Limits.AUDITED_CHARACTERS) {
            throw Replies.invalid(
                "MaxEvents can be "
                    + ControlLimits.AUDIT_PAGE
                    + " at most, Beyond must come from an answer, and the texts must be short.");
          }
          ListAuditEventsRequest asked =
              caller.identity().isGuest()
                  ? request.toBuilder().setAccount(caller.account()).build()
                  : request;
          return caller.bringHome(
              flush().thenCompose(_ -> node.router().ask(TrailMachine.HOME, list, asked)));
        });
    return table;
  }

  @Override
  public void reset() {
    synchronized (this) {
      waiting.clear();
    }
    var _ = send(AppendToTrail.newBuilder().setClears(true).build()).join();
  }

  @Override
  public void stopping() {
    var _ = flush();
  }
}

package io.tern.disk;

import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Listing;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.service.RowEdit;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import io.tern.state.service.ServiceUpdate;
import java.util.ArrayList;
import java.util.List;

/**
 * Adapts a service's typed machine to the bytes that its partition deals in. Rows and hashes are
 * computed while deciding, where an exception rejects the command and does not stop the node.
 */
record EncodingMachine<C, E, R, I>(
    ServiceStorage<C, E, R, I> storage, ServiceMachine<C, E, R, I> typed)
    implements ServiceMachine<Bytes, Change.ServiceChange, Bytes, Bytes> {

  @Override
  public ServiceDecision<Bytes, Change.ServiceChange, Bytes> decide(
      Bytes command, ServiceContext context) {
    ServiceDecision<C, E, R> decision =
        typed.decide(storage.codec().decodeCommand(command), context);
    return new ServiceDecision<>(
        storage.codec().encodeReply(decision.reply()), encode(decision.update()));
  }

  @Override
  public ServiceUpdate<Bytes, Change.ServiceChange> tick(ServiceContext context) {
    return encode(typed.tick(context));
  }

  @Override
  public ServiceUpdate<Bytes, Change.ServiceChange> defined(
      ResourceDefinition definition, ServiceContext context) {
    return encode(typed.defined(definition, context));
  }

  @Override
  public ServiceUpdate<Bytes, Change.ServiceChange> removed(
      ResourceKey key, ServiceContext context) {
    return encode(typed.removed(key, context));
  }

  @Override
  public List<Change.ServiceChange> restored(long firstNumber) {
    return typed.restored(firstNumber).stream().map(this::wrap).toList();
  }

  private ServiceUpdate<Bytes, Change.ServiceChange> encode(ServiceUpdate<C, E> update) {
    return new ServiceUpdate<>(
        update.changes().stream().map(this::wrap).toList(),
        update.sends().stream()
            .map(send ->
                new ServiceUpdate.Send<>(
                    send.destination(), storage.codec().encodeCommand(send.command())))
            .toList(),
        update.messages().stream()
            .map(each ->
                new ServiceUpdate.Enqueue<Change.ServiceChange>(
                    each.message(), each.outcome().andThen(this::wrap)))
            .toList());
  }

  private Change.ServiceChange wrap(E change) {
    List<RowEdit> rows = new ArrayList<>();
    storage.codec().writeRows(change, new ServiceRows.Writer(rows));
    return new Change.ServiceChange(storage.number(), typed.hash(change), change, rows);
  }

  @Override
  public void evolve(Change.ServiceChange change) {
    typed.evolve(storage.unwrap(change));
  }

  @Override
  public long hash(Change.ServiceChange change) {
    return change.hash();
  }

  @Override
  public long heldBytes() {
    return typed.heldBytes();
  }

  @Override
  public List<Bytes> image() {
    return Listing.of(typed.image(), storage.codec()::encodeImage);
  }

  @Override
  public void load(Bytes part) {
    typed.load(storage.codec().decodeImage(part));
  }

  @Override
  public long nextWakeUpMillis() {
    return typed.nextWakeUpMillis();
  }

  @Override
  public long highestNumber() {
    return typed.highestNumber();
  }
}

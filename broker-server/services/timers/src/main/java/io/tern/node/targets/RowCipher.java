package io.tern.node.targets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.disk.MessageCodec;
import io.tern.node.secrets.Keyring;
import io.tern.node.timerstore.TimerKeys;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.PendingRow;
import io.tern.proto.timers.SavedFailures;
import io.tern.proto.timers.Sealed;
import io.tern.proto.timers.Timer;
import io.tern.state.Bytes;

/** Encrypts the rows of the timer store, each for its owner, if the cluster has a master key. */
public record RowCipher(Keyring keyring) {
  public Sealed seal(long owner, MessageLite message) {
    byte[] plain = message.toByteArray();
    boolean encrypts = keyring.seals();
    return Sealed.newBuilder()
        .setEncrypted(encrypts)
        .setData(
            UnsafeByteOperations.unsafeWrap(
                encrypts ? keyring.encrypt(context(owner), plain) : plain))
        .build();
  }

  public Timer timer(Bytes key, Bytes row) {
    return open(
        TimerKeys.owner(key), MessageCodec.parse(Sealed.parser(), row.array()), Timer.parser());
  }

  /** They are sealed for the owner 0. */
  public SavedFailures failures(Bytes row) {
    return open(0, MessageCodec.parse(Sealed.parser(), row.array()), SavedFailures.parser());
  }

  /** The delivery of a pending row, with its body. */
  public Delivery delivery(long owner, PendingRow row) {
    Delivery delivery = open(owner, row.getDelivery(), Delivery.parser());
    return delivery.hasBody()
        ? delivery
        : delivery.toBuilder()
            .setBodyBytes(
                keyring.messages().ofQueue(Bytes.of(row.getContent().toByteArray())).getBodyUtf8())
            .build();
  }

  private <M> M open(long owner, Sealed sealed, Parser<M> parser) {
    byte[] data = sealed.getData().toByteArray();
    return MessageCodec.parse(
        parser, sealed.getEncrypted() ? keyring.decrypt(context(owner), data) : data);
  }

  private static byte[] context(long owner) {
    return ("timers " + owner).getBytes(UTF_8);
  }
}

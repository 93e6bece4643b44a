package io.tern.node.peers;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.tern.proto.peer.PeerAnswer;
import io.tern.proto.peer.PeerCall;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The serving end of another node's stream: takes its bundles apart, and bundles the answers. */
public final class AnswerStream {
  private static final Logger LOG = LoggerFactory.getLogger(AnswerStream.class);

  private final StreamObserver<PeerAnswer> stream;
  private final Bundler<PeerAnswer> answers;

  /** That of the connection, as soon as a message has come on it. */
  private volatile Executor loop = PeerLoops.current();

  public AnswerStream(StreamObserver<PeerAnswer> stream) {
    this.stream = stream;
    this.answers =
        new Bundler<>(
            task -> Burst.gathering(loop).execute(task),
            all -> PeerAnswer.newBuilder().addAllBundle(all).build(),
            answer -> write(() -> stream.onNext(answer)));
  }

  /** The calls of a message that has come, in their order. */
  public List<PeerCall> calls(PeerCall message) {
    loop = PeerLoops.current();
    return message.getBundleCount() == 0 ? List.of(message) : message.getBundleList();
  }

  /** From any thread, the apply thread too: the answer is made on the loop, and must not fail. */
  public void add(Supplier<PeerAnswer.Builder> answer) {
    answers.add(() -> answer.get().setTakesBundles(true).build());
  }

  /** The other node calls no more. */
  public void end() {
    write(stream::onCompleted);
  }

  private synchronized void write(Runnable writing) {
    try {
      writing.run();
    } catch (IllegalStateException | StatusRuntimeException gone) {
      LOG.debug("the peer's stream has ended", gone);
    }
  }
}

package io.tern.chaos.workload;

import io.grpc.ManagedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The AWS SDK sends, and streams of {@code Consume} at any node receive. */
final class ConsumeStreamsWorkload implements LoadedWorkload {
  private static final int SENDERS = 2;
  private static final int RECEIVERS = 3;
  private static final int GROUPS = 5;

  /** A node that vanished says nothing; the server allows a question every five seconds. */
  private static final int KEEP_ALIVE_SECONDS = 6;

  private static final int KEEP_ALIVE_ANSWER_SECONDS = 4;

  private final Load load;
  private final List<ReceiveByStream.Node> nodes = new ArrayList<>();

  ConsumeStreamsWorkload(WorkloadContext context) {
    this.load = new Load("consume-streams", context);
    context
        .grpcTargets()
        .forEach(
            (name, target) -> nodes.add(new ReceiveByStream.Node(name, channel(context, target))));
  }

  private static ManagedChannel channel(WorkloadContext context, String target) {
    return context
        .clients()
        .channel(target)
        .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(KEEP_ALIVE_ANSWER_SECONDS, TimeUnit.SECONDS)
        .build();
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    List<LoadQueue> standard =
        List.of(load.queue(load.standardQueue("one")), load.queue(load.standardQueue("two")));
    LoadQueue fifo = load.queue(load.fifoQueue("ordered"));
    for (int i = 0; i < SENDERS; i++) {
      load.client(
          "send-" + i,
          new Choice(
              new Choice.Option(2, new Send(standard, Send::small)),
              new Choice.Option(1, new SendInOrder(List.of(fifo), GROUPS, Send::small))));
    }
    List<LoadQueue> all = List.of(standard.get(0), standard.get(1), fifo);
    for (int i = 0; i < RECEIVERS; i++) {
      load.client("receive-" + i, new ReceiveByStream(all, nodes));
    }
    load.limitBacklog();
  }

  @Override
  public void stop() {
    try {
      load.stop();
    } finally {
      nodes.forEach(node -> node.channel().shutdownNow());
    }
  }
}

package io.tern.chaos.workload;

import io.tern.client.TernClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Producers and consumers of our Java client, on standard queues and on a FIFO queue. */
final class JavaClientWorkload implements LoadedWorkload {
  /** Whom its calls reach the client decides, and does not say. */
  static final String NODE = "leader";

  private static final int SENDERS = 2;

  private final Load load;
  private final TernClient client;
  private final List<SendByClient.Target> targets = new ArrayList<>();
  private final List<ReceiveByClient> consumers = new ArrayList<>();

  JavaClientWorkload(WorkloadContext context) {
    this.load = new Load("java-client", context);
    this.client = context.clients().tern(context.grpcTargets().values());
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    List<LoadQueue> queues =
        List.of(
            load.queue(load.standardQueue("one")),
            load.queue(load.standardQueue("two")),
            load.queue(load.fifoQueue("ordered")));
    for (LoadQueue queue : queues) {
      // Each try is to be one message at most, as those of the AWS SDKs here are.
      targets.add(
          new SendByClient.Target(
              queue, client.producer(queue.url()).duplicatesAllowed(false).build()));
      ReceiveByClient consumer =
          new ReceiveByClient(
              queue,
              () ->
                  client
                      .consumer(queue.url())
                      .prefetch(ReceiveByClient.WINDOW)
                      .visibilityTimeout(Duration.ofSeconds(queue.fact().visibilitySeconds()))
                      .extendFor(Duration.ZERO)
                      .systemAttributes(GrpcMessages.SYSTEM_ATTRIBUTES)
                      .build());
      consumers.add(consumer);
      load.client("receive-" + consumers.size(), consumer);
    }
    for (int i = 0; i < SENDERS; i++) {
      load.client("send-" + i, new SendByClient(targets));
    }
  }

  /** What consumers have and did not hand out goes back to the queues. */
  @Override
  public void stop() {
    try {
      load.stop();
    } finally {
      consumers.forEach(ReceiveByClient::close);
      targets.forEach(target -> target.producer().close());
      client.close();
    }
  }
}

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Runs sqsload's cycle on NATS JetStream, with one request outstanding on each connection. A
 * request that fails ends it with an exception.
 */
public final class NatsLoad {
  private static final byte[] BODY = new byte[256];
  private static final int REPLICAS = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** A stream's only subject is its name. Each of its consumers gets every message. */
  private record Stream(String name, RetentionPolicy retention, int consumers) {}

  private final List<Stream> streams;

  private final Window window;

  private NatsLoad(List<Stream> streams, Window window) {
    this.streams = streams;
    this.window = window;
  }

  /**
   * The arguments are the URLs, a name, "queues" or "fan-out", the numbers of queues and of
   * connections, and the seconds of the lead-in and of the window.
   */
  static void main(String[] arguments) {
    String name = arguments[1];
    int queues = Integer.parseInt(arguments[3]);
    List<Stream> streams =
        arguments[2].equals("fan-out")
            ? List.of(new Stream(name, RetentionPolicy.Interest, queues))
            : IntStream.range(0, queues)
                .mapToObj(i -> new Stream(name + "-" + i, RetentionPolicy.WorkQueue, 1))
                .toList();
    // The client's threads would keep the JVM alive.
    try {
      new NatsLoad(streams, new Window(arguments[5], arguments[6]))
          .run(arguments[0].split(","), Integer.parseInt(arguments[4]));
      System.exit(0);
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
  }

  private void run(String[] urls, int connections) throws Exception {
    JetStreamManagement management = connect(urls[0]).jetStreamManagement();
    try {
      for (Stream stream : streams) {
        create(management, stream);
      }
      List<Callable<Void>> cyclers = new ArrayList<>();
      for (int i = 0; i < connections; i++) {
        cyclers.add(cycler(connect(urls[i % urls.length]).jetStream(), i));
      }
      ExecutorService threads = Executors.newCachedThreadPool();
      List<Future<Void>> running = cyclers.stream().map(threads::submit).toList();
      window.measure("nats");
      for (Future<Void> cycler : running) {
        cycler.get();
      }
    } finally {
      for (String stream : management.getStreamNames()) {
        management.deleteStream(stream);
      }
    }
  }

  private static Connection connect(String url) throws Exception {
    return Nats.connect(
        Options.builder().server(url).noReconnect().connectionTimeout(TIMEOUT).build());
  }

  private static void create(JetStreamManagement management, Stream stream) throws Exception {
    management.addStream(
        StreamConfiguration.builder()
            .name(stream.name())
            .subjects(stream.name())
            .retentionPolicy(stream.retention())
            .storageType(StorageType.File)
            .replicas(REPLICAS)
            .build());
    for (int i = 0; i < stream.consumers(); i++) {
      management.createConsumer(
          stream.name(),
          ConsumerConfiguration.builder()
              .durable("c" + i)
              .ackPolicy(AckPolicy.Explicit)
              .numReplicas(REPLICAS)
              .build());
    }
  }

  /** Subscribes only once, because the nodes tell each other about each new subscription. */
  private Callable<Void> cycler(JetStream client, int firstTurn) throws Exception {
    List<List<JetStreamSubscription>> consumers = new ArrayList<>();
    for (Stream stream : streams) {
      consumers.add(new ArrayList<>());
      for (int i = 0; i < stream.consumers(); i++) {
        var consumer = PullSubscribeOptions.fastBind(stream.name(), "c" + i);
        consumers.getLast().add(client.subscribe(null, consumer));
      }
    }
    return () -> {
      for (int turn = firstTurn; !window.hasEnded(); turn++) {
        int index = turn % streams.size();
        long began = System.nanoTime();
        client.publish(streams.get(index).name(), BODY);
        window.sent(began);
        for (JetStreamSubscription consumer : consumers.get(index)) {
          consumer.pull(1);
          Message message = consumer.nextMessage(TIMEOUT);
          Objects.requireNonNull(message, "An acknowledged message did not come.").ackSync(TIMEOUT);
        }
        window.acknowledged(1);
      }
      return null;
    };
  }
}

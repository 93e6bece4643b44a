import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Runs sqsload's cycle on a topic with one partition and a share group. Half of the connections
 * send and half consume, and each waits for its answers. A request that fails ends the program.
 */
public final class ShareLoad {
  private static final byte[] BODY = new byte[256];
  private static final Duration POLL = Duration.ofMillis(200);
  private static final long JOIN_SECONDS = 60;

  private final String servers;
  private final String name;
  private final int batch;
  private final int consumers;
  private final Window window;

  /** As many messages are between their send and their acknowledgement as with sqsload. */
  private final Semaphore room;

  private final CountDownLatch joined;

  private ShareLoad(String[] arguments) {
    servers = arguments[0];
    name = arguments[1];
    batch = Integer.parseInt(arguments[2]);
    consumers = Integer.parseInt(arguments[3]) / 2;
    window = new Window(arguments[4], arguments[5]);
    room = new Semaphore(2 * consumers * batch);
    joined = new CountDownLatch(consumers);
  }

  /**
   * The arguments are the brokers, a name, the numbers of messages in a request and of connections,
   * and the seconds of the lead-in and of the window.
   */
  static void main(String[] arguments) {
    // The client's threads would keep the JVM alive.
    try {
      new ShareLoad(arguments).run();
      System.exit(0);
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
  }

  private void run() throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      short replicas = (short) servers.split(",").length;
      admin.createTopics(List.of(new NewTopic(name, 1, replicas))).all().get();
      var fromStart = new ConfigEntry("share.auto.offset.reset", "earliest");
      var change = List.of(new AlterConfigOp(fromStart, AlterConfigOp.OpType.SET));
      var group = new ConfigResource(ConfigResource.Type.GROUP, name);
      admin.incrementalAlterConfigs(Map.of(group, change)).all().get();
      ExecutorService threads = Executors.newCachedThreadPool();
      List<Future<Void>> running = new ArrayList<>();
      for (int i = 0; i < consumers; i++) {
        List.<Callable<Void>>of(this::send, this::consume)
            .forEach(job -> running.add(threads.submit(job)));
      }
      if (!joined.await(JOIN_SECONDS, TimeUnit.SECONDS)) {
        throw new IllegalStateException(joined.getCount() + " consumers have got no message.");
      }
      window.measure("kafka");
      room.release(consumers * batch);
      for (Future<Void> job : running) {
        job.get();
      }
      admin.deleteTopics(List.of(name)).all().get();
    }
  }

  private Void send() throws Exception {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", servers, "acks", "all", "linger.ms", 1_000);
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      while (!window.hasEnded()) {
        room.acquire(batch);
        long began = System.nanoTime();
        List<Future<?>> sent = new ArrayList<>();
        for (int i = 0; i < batch; i++) {
          sent.add(producer.send(new ProducerRecord<>(name, BODY)));
        }
        producer.flush();
        for (Future<?> each : sent) {
          each.get();
        }
        window.sent(began);
      }
    }
    return null;
  }

  private Void consume() {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", servers,
            "group.id", name,
            "max.poll.records", batch,
            "share.acquire.mode", "record_limit");
    try (var consumer =
        new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.subscribe(List.of(name));
      for (boolean isNew = true; !window.hasEnded(); ) {
        int count = consumer.poll(POLL).count();
        if (count == 0) {
          continue;
        }
        if (isNew) {
          isNew = false;
          joined.countDown();
        }
        for (var failure : consumer.commitSync().values()) {
          if (failure.isPresent()) {
            throw failure.get();
          }
        }
        window.acknowledged(count);
        room.release(count);
      }
    }
    return null;
  }
}

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes to and reads from Kafka as stream_clients.py does with Tern. kafka.py starts it once, so
 * that it gets warm, and gives it one command a line; it answers each with "done".
 */
public final class KafkaLoad {
  private static final int RECORD_BYTES = 1_000;

  private final String servers;
  private final Admin admin;
  private final List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private KafkaLoad(String servers) {
    this.servers = servers;
    this.admin = Admin.create(Map.of("bootstrap.servers", servers));
  }

  /** The argument names the brokers. */
  public static void main(String[] arguments) throws Exception {
    KafkaLoad load = new KafkaLoad(arguments[0]);
    var commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = commands.readLine(); line != null; line = commands.readLine()) {
      String[] words = line.split(" ");
      int[] numbers = IntStream.range(2, words.length).map(i -> Integer.parseInt(words[i])).toArray();
      switch (words[0]) {
        case "create" -> load.create(words[1], numbers[0], numbers[1]);
        case "write" -> load.write(words[1], numbers[0], numbers[1], numbers[2]);
        case "read" -> load.read(words[1], numbers[0], numbers[1]);
        case "delete" -> load.admin.deleteTopics(List.of(words[1])).all().get();
        default -> throw new IllegalArgumentException(line);
      }
      System.out.println("done");
    }
    System.exit(0);
  }

  private void create(String topic, int partitions, int replicas) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, partitions, (short) replicas))).all().get();
  }

  /** Each writer waits for the acknowledgement of a batch before it sends the next. */
  private void write(String topic, int writers, int batch, int batches) throws Exception {
    while (producers.size() < writers) {
      Map<String, Object> settings = new HashMap<>();
      settings.put("bootstrap.servers", servers);
      settings.put("acks", "all");
      settings.put("linger.ms", 1_000);
      settings.put("batch.size", 192 * 1_024);
      settings.put("buffer.memory", 128 << 20);
      producers.add(
          new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }
    byte[] data = new byte[RECORD_BYTES];
    new Random(1).nextBytes(data);
    List<Callable<Void>> jobs = new ArrayList<>();
    for (KafkaProducer<byte[], byte[]> producer : producers.subList(0, writers)) {
      jobs.add(
          () -> {
            for (int i = 0; i < batches; i++) {
              send(producer, topic, i * batch, batch, data);
            }
            return null;
          });
    }
    for (Future<Void> job : threads.invokeAll(jobs)) {
      job.get();
    }
  }

  private static void send(
      KafkaProducer<byte[], byte[]> producer, String topic, int firstKey, int batch, byte[] data)
      throws ExecutionException, InterruptedException {
    List<Future<?>> sent = new ArrayList<>();
    for (int i = 0; i < batch; i++) {
      byte[] key = ("key-" + (firstKey + i)).getBytes(StandardCharsets.UTF_8);
      sent.add(producer.send(new ProducerRecord<>(topic, key, data)));
    }
    producer.flush();
    for (Future<?> each : sent) {
      each.get();
    }
  }

  private void read(String topic, int partitions, int records) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", servers,
            "auto.offset.reset", "earliest",
            "max.poll.records", 10_000,
            "max.partition.fetch.bytes", 4 << 20);
    try (var consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(
          IntStream.range(0, partitions).mapToObj(i -> new TopicPartition(topic, i)).toList());
      for (int read = 0; read < records; ) {
        int count = consumer.poll(Duration.ofSeconds(30)).count();
        if (count == 0) {
          throw new IllegalStateException("Only " + read + " of " + records + " records came.");
        }
        read += count;
      }
    }
  }
}

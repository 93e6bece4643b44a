package io.tern.clients;

import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.protocols.jsoncore.JsonNode;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.GetRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.Shard;
import software.amazon.awssdk.services.kinesis.model.ShardIteratorType;

/** The two streams of the Flink example: writes sales, and computes what their sums must be. */
final class Sales implements AutoCloseable {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
  private static final List<String> PRODUCTS = List.of("tea", "water", "coffee", "cocoa");
  private static final int SHOPS = 20;

  /** A row of the stream revenue. */
  record Sum(String windowStart, String product, long cents) {}

  private final KinesisClient kinesis;
  private final Random random = new Random(1);
  private LocalDateTime time = LocalDateTime.of(2026, 3, 1, 12, 0);

  Sales(URI endpoint) {
    kinesis = SdkSettings.kinesis(endpoint);
    kinesis.createStream(request -> request.streamName("sales").shardCount(2));
    kinesis.createStream(request -> request.streamName("revenue").shardCount(1));
  }

  /** One sale in each shop, and so in both shards, for every ten seconds of event time. */
  void sellFor(int seconds) {
    for (int passed = 0; passed < seconds; passed += 10) {
      time = time.plusSeconds(10);
      List<PutRecordsRequestEntry> batch = IntStream.range(0, SHOPS).mapToObj(this::sale).toList();
      await()
          .atMost(FlinkJob.PATIENCE)
          .ignoreExceptionsInstanceOf(SdkException.class)
          .until(() ->
              kinesis.putRecords(put -> put.streamName("sales").records(batch)).failedRecordCount()
                  == 0);
    }
  }

  /**
   * The sums of the windows that the watermark has passed. They come from the stream, where a
   * repeated write can have stored a sale twice.
   */
  List<Sum> expected() {
    String open = minute(time.minusSeconds(5).format(TIME));
    Map<List<String>, Long> sums =
        read("sales").stream()
            .collect(
                Collectors.groupingBy(
                    sale -> List.of(minute(text(sale, "sold_at")), text(sale, "product")),
                    Collectors.summingLong(Sales::cents)));
    return sums.entrySet().stream()
        .map(sum -> new Sum(sum.getKey().getFirst(), sum.getKey().getLast(), sum.getValue()))
        .filter(sum -> sum.windowStart().compareTo(open) < 0)
        .toList();
  }

  /** What Flink has written, with its duplicates. */
  List<Sum> revenue() {
    return read("revenue").stream()
        .map(row -> new Sum(text(row, "window_start"), text(row, "product"), cents(row)))
        .toList();
  }

  @Override
  public void close() {
    kinesis.close();
  }

  private PutRecordsRequestEntry sale(int shop) {
    String json =
        "{\"product\": \"%s\", \"cents\": %d, \"sold_at\": \"%s\"}"
            .formatted(
                PRODUCTS.get(shop % PRODUCTS.size()),
                random.nextInt(1, 100_000),
                time.format(TIME));
    return PutRecordsRequestEntry.builder()
        .partitionKey("shop-" + shop)
        .data(SdkBytes.fromUtf8String(json))
        .build();
  }

  private List<JsonNode> read(String stream) {
    return await()
        .atMost(FlinkJob.PATIENCE)
        .ignoreExceptionsInstanceOf(SdkException.class)
        .until(() -> readOnce(stream), _ -> true);
  }

  private List<JsonNode> readOnce(String stream) {
    List<JsonNode> rows = new ArrayList<>();
    for (Shard shard : kinesis.listShards(list -> list.streamName(stream)).shards()) {
      String iterator =
          kinesis
              .getShardIterator(get ->
                  get.streamName(stream)
                      .shardId(shard.shardId())
                      .shardIteratorType(ShardIteratorType.TRIM_HORIZON))
              .shardIterator();
      GetRecordsResponse page;
      do {
        String position = iterator;
        page = kinesis.getRecords(get -> get.shardIterator(position));
        page.records().forEach(row -> rows.add(JsonNode.parser().parse(row.data().asUtf8String())));
        iterator = page.nextShardIterator();
      } while (!page.records().isEmpty() || page.millisBehindLatest() > 0);
    }
    return rows;
  }

  private static String minute(String timestamp) {
    return timestamp.replaceFirst("\\d\\d$", "00");
  }

  private static long cents(JsonNode row) {
    return Long.parseLong(text(row, "cents"));
  }

  private static String text(JsonNode row, String name) {
    return row.field(name).orElseThrow().text();
  }
}

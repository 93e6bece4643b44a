package io.tern.node.destinations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.config.WallClock;
import io.tern.node.parquet.DuckDb;
import io.tern.node.processing.DataRecord;
import io.tern.node.processing.Spool;
import io.tern.node.readers.DeliveryFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyInputStream;

/** The names and contents of the objects that a batch becomes. */
class BucketDeliveryTest extends DestinationCases {
  private static final String ERRORS =
      " error_output_prefix: 'errors/!{firehose:error-output-type}/' ";
  private static final String PARQUET =
      """
      data_format_conversion_configuration {
        schema_configuration { database_name: 'shop' table_name: 'Orders' }
        input_format_configuration { deserializer { openx_json_serde {} } }
        output_format_configuration { serializer { parquet_serde {} } } }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ``                                                        | 2016/02/25/13/NAME
          prefix: 'a b+é'                                           | a b\\+é2016/02/25/13/NAME
          prefix: 'y=!{timestamp:yyyy}/!{timestamp:MMM-DDD.SSS}/'   | y=2016/Feb-056.000/NAME
          prefix: '!{firehose:random-string}/'                      | [0-9a-f-]{11}/2016/02/25/13/NAME
          file_extension: '.json' compression_format: 'GZIP'        | 2016/02/25/13/NAME.json
          custom_time_zone: 'Asia/Tokyo'                            | 2016/02/25/22/orders-3-2016-02-25-22-14-15-.*
          """)
  void aKeyIsThePrefixAndAwsSuffix(String settings, String key) throws Exception {
    deliver("s3 {" + BUCKET + ERRORS + settings + "}", "a");

    assertThat(objects.keySet())
        .singleElement()
        .asString()
        .matches("data/" + key.replace("NAME", NAME));
  }

  @Test
  void recordsAreJoinedWithOrWithoutNewlines() throws Exception {
    deliver("s3 {" + BUCKET + "}", "a", "", "b");
    assertThat(object("data/").text()).isEqualTo("ab");

    deliver(
        "s3 {" + BUCKET + processors(List.of(List.of("AppendDelimiterToRecord"))) + "}", "a", "b");
    assertThat(object("data/").text()).isEqualTo("a\nb\n");
  }

  @ParameterizedTest
  @CsvSource({
    "GZIP,.gz,gzip",
    "ZIP,.zip,zip",
    "Snappy,.snappy,snappy-java",
    "HADOOP_SNAPPY,.snappy,hadoop-snappy"
  })
  void otherProgramsDecompressTheObject(String format, String extension, String encoding)
      throws Exception {
    Random random = new Random(1);
    String[] records =
        Stream.generate(() -> Long.toString(random.nextLong(), 36).repeat(random.nextInt(12)))
            .limit(3_000)
            .toArray(String[]::new);

    deliver("s3 {" + BUCKET + "compression_format: '" + format + "' }", records);

    Call object = object("data/");
    assertThat(object.path()).endsWith(extension);
    assertThat(object.headers().get("Content-Encoding")).isEqualTo(encoding);
    assertThat(new String(decompressed(encoding, object.body()), UTF_8))
        .isEqualTo(String.join("", records))
        .hasSizeGreaterThan(2 * object.body().length);
  }

  private static byte[] decompressed(String encoding, byte[] content) throws IOException {
    InputStream in = new ByteArrayInputStream(content);
    return switch (encoding) {
      case "gzip" -> new GZIPInputStream(in).readAllBytes();
      case "snappy-java" -> new SnappyInputStream(in).readAllBytes();
      case "zip" -> {
        ZipInputStream zip = new ZipInputStream(in);
        assertThat(zip.getNextEntry()).isNotNull();
        yield zip.readAllBytes();
      }
      default -> {
        DataInputStream blocks = new DataInputStream(in);
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        while (blocks.available() > 0) {
          int length = blocks.readInt();
          byte[] block = Snappy.uncompress(blocks.readNBytes(blocks.readInt()));
          assertThat(block).hasSize(length);
          plain.writeBytes(block);
        }
        yield plain.toByteArray();
      }
    };
  }

  @Test
  void aBatchThatIsDeliveredAgainReplacesItsObjects() throws Exception {
    String destination =
        partitioned("{k}", "!{firehose:random-string}/!{partitionKeyFromQuery:k}/")
            .replace(
                "s3 {", "s3 { s3_backup_mode: 'Enabled' s3_backup_configuration {" + BUCKET + "}");
    String[] records = {"{\"k\":1}", "{\"k\":2}", "no JSON"};
    deliver(destination, records);
    Set<String> first = Set.copyOf(objects.keySet());

    deliver(destination, records);

    assertThat(objects.keySet()).hasSize(4).isEqualTo(first);
    assertThat(object("data/2016/").text()).isEqualTo(String.join("", records));
  }

  @ParameterizedTest
  @ValueSource(ints = {403, 200})
  void onlyObjectsThatFailedAreSentAgain(int status) throws Exception {
    AtomicInteger puts = new AtomicInteger();
    store =
        call -> {
          puts.incrementAndGet();
          boolean fails = call.path().contains("/2/") && puts.get() <= 3;
          return new Reply(
              fails ? status : 200, fails ? "<Error><Code>AccessDenied</Code></Error>" : "");
        };

    ListBatch batch = deliver(partitioned("{k}"), "{\"k\":1}", "{\"k\":2}");

    assertThat(objects).hasSize(2);
    assertThat(batch.problems).isNotEmpty().allMatch(problem -> problem.contains("AccessDenied"));
    assertThat(puts.get()).isEqualTo(2 + batch.problems.size());
  }

  @Test
  void aBatchIsNotDoneWhileItsErrorOutputFails() {
    store = call -> new Reply(call.path().contains("/errors/") ? 503 : 200, "");

    assertThatThrownBy(() -> deliver(partitioned("{k}"), "no JSON"))
        .isInstanceOf(DeliveryFailure.class)
        .hasMessageContaining("503");
  }

  @Test
  void manyPrefixesSpillToDiskAndKeepTheirOrder() throws Exception {
    String filler = "x".repeat(5_000);
    List<String> records =
        IntStream.range(0, 1_000)
            .mapToObj(n -> "{\"k\":%d,\"n\":%d,\"f\":\"%s\"}".formatted(n % 20, n, filler))
            .toList();

    deliver(partitioned("{k}"), records.toArray(String[]::new));

    assertThat(objects).hasSize(20);
    for (int k = 0; k < 20; k++) {
      assertThat(object("data/" + k + "/").text())
          .isEqualTo(
              IntStream.iterate(k, n -> n < 1_000, n -> n + 20)
                  .mapToObj(records::get)
                  .collect(Collectors.joining()));
    }
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files).noneMatch(file -> file.toString().endsWith(".tmp"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"../other", "..", ".", "a/../../b", "a\\\\..\\\\b", "a\\u0000", "\\ud800"})
  void aKeyThatCouldLeaveItsPrefixKeepsTheRecordInTheErrorOutput(String key) throws Exception {
    String bad = "{\"k\":\"" + key + "\"}";

    ListBatch batch = deliver(partitioned("{k}"), bad, "{\"k\":\"a..b/.c\"}");

    assertThat(objects).hasSize(2);
    assertThat(object("data/a..b/.c/").path()).matches(".*/.c/" + NAME);
    assertThat(errors("data/errors/processing-failed/"))
        .containsExactly("DynamicPartitioning.InvalidPartitionKey " + bad);
    assertThat(batch.reports).singleElement().asString().contains("InvalidPartitionKey: 1 of");
  }

  @Test
  void keysThatGiveTheSamePrefixDoNotShareAName() throws Exception {
    deliver(
        partitioned("{a, b}", "!{partitionKeyFromQuery:a}!{partitionKeyFromQuery:b}/"),
        "{\"a\":\"x\",\"b\":\"yz\"}",
        "{\"a\":\"xy\",\"b\":\"z\"}",
        "{\"a\":\".\",\"b\":\".\"}");

    assertThat(objects.subMap("data/xyz/", "data/xyz0")).hasSize(2);
    assertThat(object("data/errors/").text())
        .contains("The prefix ../ contains . or .. as a folder");
  }

  @Test
  void aNameThatTheStoreRefusesKeepsItsRecordsInTheErrorOutput() throws Exception {
    store =
        call ->
            call.path().contains("//")
                ? new Reply(400, "<Error><Code>XMinioInvalidObjectName</Code></Error>")
                : new Reply(200, "");

    deliver(partitioned("{k}"), "{\"k\":\"a//b\"}", "{\"k\":\"c\"}");

    assertThat(object("data/c/").text()).isEqualTo("{\"k\":\"c\"}");
    assertThat(errors("data/errors/"))
        .containsExactly("DynamicPartitioning.InvalidPartitionKey {\"k\":\"a//b\"}");
  }

  @Test
  void aQueryThatNeverEndsFailsOnlyItsRecord() throws Exception {
    deliver(
        partitioned("{k: (.k | until(. == 0; . - 1))}"),
        "{\"k\":-1}",
        "{\"k\":3}",
        "[",
        "{\"k\":\"\"}");

    assertThat(object("data/0/").text()).isEqualTo("{\"k\":3}");
    assertThat(errors("data/errors/metadata-extraction-failed/"))
        .map(line -> line.replace("DynamicPartitioning.MetadataExtractionFailed ", ""))
        .containsExactly("{\"k\":-1}", "[", "{\"k\":\"\"}");
    assertThat(object("data/errors/").text())
        .contains("jq: the query did not finish within 20032 steps", "Non JSON record provided");
  }

  @Test
  void aMissingKeyAndTooManyPrefixesAreErrors() throws Exception {
    Spool spool = new Spool(folder);
    ErrorOutput errors = new ErrorOutput(spool, WallClock.system(), new SourceOutcomes());
    Plan plan = new Configurations(config()).plan(stream(partitioned("{k}"), false));
    ObjectNames names = new ObjectNames("orders", new ListBatch(List.of(), _ -> {}), plan.zone());
    Partitions partitions = new Partitions("records", plan.location(), names, spool, errors);
    byte[] none = new byte[0];

    partitions.add(new DataRecord("", 0, 0, none, null));
    assertThat(errors.lastCode()).isEqualTo("DynamicPartitioning.MetadataExtractionFailed");
    for (int k = 0; k <= DestinationLimits.ACTIVE_PREFIXES; k++) {
      partitions.add(
          new DataRecord("", 0, 0, none, none, null, Map.of("partitionKeyFromQuery:k", "k" + k)));
    }

    assertThat(errors.count()).isEqualTo(2);
    assertThat(errors.lastCode()).isEqualTo("DynamicPartitioning.ActivePartitionLimitExceeded");
  }

  @Test
  void recordsBecomeParquetAndThoseThatDoNotFitAreKept() throws Exception {
    deliver(
        "s3 {" + BUCKET + "prefix: 'p/'" + PARQUET + "}",
        "{\"ID\":1,\"items\":[\"tea\"]}{\"id\":2}",
        "{\"id\":3}{\"id\":\"x\"}",
        "{",
        " ");

    Call object = object("data/p/2016/");
    assertThat(object.path()).matches(".*/" + NAME + "\\.parquet");
    assertThat(
            DuckDb.query(
                "select concat(id, items[1]) from read_parquet(FILE)",
                Files.write(folder.resolve("object.parquet"), object.body())))
        .containsExactly("1tea", "2");
    assertThat(counted())
        .containsEntry("SucceedConversion.Records", "1/1")
        .containsEntry("FailedConversion.Records", "3/1");
    assertThat(errors("data/p/format-conversion-failed/2016/02/25/13/"))
        .containsExactly(
            "DataFormatConversion.MalformedData {\"id\":3}{\"id\":\"x\"}",
            "DataFormatConversion.ParseError {",
            "DataFormatConversion.MalformedData  ");
    assertThat(object("data/p/format").text()).contains("\"tableName\":\"Orders\"");
  }

  @Test
  void aKmsKeyIsPassedToTheStore() throws Exception {
    deliver(
        "s3 {"
            + BUCKET
            + "encryption_configuration { kms_encryption_config { aws_kms_key_arn: 'k' } } }",
        "a");

    assertThat(object("data/").headers().get("x-amz-server-side-encryption-aws-kms-key-id"))
        .isEqualTo("k");
  }

  private static String partitioned(String query) {
    return partitioned(query, "!{partitionKeyFromQuery:k}/");
  }

  private static String partitioned(String query, String prefix) {
    return "s3 { dynamic_partitioning_configuration { enabled: true } prefix: '%s' %s }"
        .formatted(prefix, BUCKET + ERRORS + processors(List.of(query(query))));
  }
}

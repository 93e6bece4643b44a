package io.tern.node.destinations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A destination that cannot work is refused when it is given, with the cause. */
class ConfigurationsTest extends DestinationCases {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          prefix: '!{timestamp:yyyy}'                          | ErrorOutputPrefix cannot be null
          prefix: 'a!{b'                                       | !{ can only appear in an expression
          prefix: '!{other:x}'                                 | !{other:x} is not supported
          prefix: '!{timestamp:jj}'                            | !{timestamp:jj} is invalid
          prefix: '!{firehose:error-output-type}' ERRORS       | Prefix must not contain
          prefix: 'a/../../other/'                             | contains . or .. as a folder
          prefix: '!{timestamp:../}' ERRORS                    | contains . or .. as a folder
          prefix: 'LONG'                                       | more than 512 characters
          error_output_prefix: '!{timestamp:yyyy}'             | must contain at least one
          error_output_prefix: '!{partitionKeyFromQuery:k}'    | can't be part of an error prefix
          prefix: '!{partitionKeyFromQuery:k}' ERRORS          | when Dynamic Partitioning is enabled.
          DYNAMIC                                              | should contain Dynamic Partitioning
          DYNAMIC prefix: '!{partitionKeyFromQuery:k}' ERRORS  | MetadataExtraction processor should
          DYNAMIC prefix: '!{partitionKeyFromLambda:k}' ERRORS | Lambda should be present
          custom_time_zone: 'Mars/Olympus'                     | is not a time zone
          s3_backup_mode: 'Enabled'                            | S3BackupConfiguration is required
          processing_configuration { enabled: true }           | a minimum of 1 processor
          CONVERT parquet_serde {} } } } buffering_hints { size_in_mbs: 63 } | must be at least 64
          CONVERT parquet_serde {} } } } compression_format: 'GZIP'          | must be set to UNCOMPRESSED
          CONVERT orc_serde {} } } }                           | OrcSerDe is not supported
          CONVERT parquet_serde {} } } }                       | shop.other is not among the schemas
          """)
  void aMistakeInTheBucketsSettings(String settings, String message) {
    String written =
        settings
            .replace("ERRORS", "error_output_prefix: 'errors/'")
            .replace("DYNAMIC", "dynamic_partitioning_configuration { enabled: true }")
            .replace("LONG", "x".repeat(513))
            .replace(
                "CONVERT",
                """
                data_format_conversion_configuration {
                  schema_configuration { database_name: 'shop' table_name: 'other' }
                  input_format_configuration { deserializer { hive_json_serde {} } }
                  output_format_configuration { serializer {
                """);

    assertRefused("s3 {" + BUCKET + written + "}", message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Lambda                                                   | LambdaArn is required
          Lambda LambdaArn f                                       | neither an ARN nor an HTTP URL
          Lambda LambdaArn f NumberOfRetries 301                   | between 0 and 300
          Lambda LambdaArn f NumberOfRetries many                  | between 0 and 300
          Lambda LambdaArn f BufferSizeInMBs 3.1                   | between 0.2 and 3
          Lambda LambdaArn f BufferIntervalInSeconds 901           | between 0 and 900
          Lambda LambdaArn f,Lambda LambdaArn g                    | more than 1 Lambda processor
          Decompression CompressionFormat ZIP                      | has to be GZIP
          CloudWatchLogProcessing DataMessageExtraction true       | with DecompressionProcessor
          RecordDeAggregation SubRecordType CSV                    | one of JSON, DELIMITED
          RecordDeAggregation SubRecordType DELIMITED              | Delimiter should be present
          RecordDeAggregation SubRecordType DELIMITED Delimiter ## | encoded in Base64
          MetadataExtraction MetadataExtractionQuery .             | one of JQ-1.6
          MetadataExtraction JsonParsingEngine JQ-1.6 MetadataExtractionQuery {a: | Query is invalid: unexpected end
          MetadataExtraction JsonParsingEngine JQ-1.6 MetadataExtractionQuery {a} | only be present when Dynamic
          """)
  void aMistakeInAProcessor(String listed, String message) {
    List<List<String>> processors =
        Stream.of(listed.split(",", -1)).map(each -> List.of(each.split(" ", -1))).toList();

    assertRefused("s3 {" + BUCKET + processors(processors) + "}", message);
  }

  @Test
  void onlyTheOperatorsBucketsMayBeNamed() throws Exception {
    String backup =
        "s3 { %s s3_backup_mode: 'Enabled' s3_backup_configuration { bucket_arn: 'arn:aws:s3:::%s' } }";
    deliver(backup.formatted(BUCKET, "backup-1"), "a");
    assertThat(object("backup-1/2016/").text()).isEqualTo("a");

    assertRefused(backup.formatted(BUCKET, "backups"), "--firehose-store-buckets");
    assertRefused("s3 { bucket_arn: 'arn:aws:s3:::data2' }", "--firehose-store-buckets");
    assertRefused("s3 { bucket_arn: 'arn:aws:s3:::..' }", "not the name of a bucket");
  }

  @Test
  void aMistakeInAnEndpoint() {
    String http = "http { s3_configuration { %s } endpoint_configuration { %s } }";
    assertRefused(http.formatted(BUCKET, "url: 'https://'"), "Url is not a valid URL");
    assertRefused(http.formatted(BUCKET, "url: 'SERVER' access_key: 'a\\r\\nb: c'"), "printable");
    allowed = "";
    assertRefused(http.formatted(BUCKET, "url: 'SERVER'"), "must begin with https://");
  }

  @Test
  void aFileOfSchemasThatCannotBeUsedIsNamed() throws Exception {
    Path file =
        Files.writeString(folder.resolve("other.json"), "{\"TableList\": [{\"Name\": \"a\"}]}");

    assertThatThrownBy(() -> new Schemas(file))
        .hasMessageContainingAll("--firehose-schemas", "other.json", "has no DatabaseName");
  }

  @Test
  void aTableThatCannotBeUsedIsRefusedOnlyToItsUsers() throws Exception {
    String table =
        "{'DatabaseName':'d','Name':'%s','StorageDescriptor':{'Columns':[{'Name':'c','Type':'%<s'}]}},";
    String tables =
        "{'TableList':["
            + table.formatted("binary")
            + table.formatted("int")
            + "{'DatabaseName':'d','Name':'view'}]}";
    Schemas schemas =
        new Schemas(Files.writeString(folder.resolve("mixed.json"), tables.replace('\'', '"')));

    assertThat(schemas.table("d", "int").children()).hasSize(1);
    for (String name : List.of("binary", "view")) {
      assertThatThrownBy(() -> schemas.table("d", name))
          .hasMessageStartingWith("The table d." + name + " cannot be used: ");
    }
  }

  @Test
  void aPasswordMustBePercentEncoded() {
    assertRefused(
        "search { cluster_endpoint: 'http://u:50%off@127.0.0.1:1' index_name: 'i' s3_configuration {"
            + BUCKET
            + "} }",
        "must be percent-encoded");
  }

  @Test
  void aLiteralPatternThatCannotRunIsRefusedButAStoredOneGoesOn() throws Exception {
    for (String call : List.of("test(\"a*+\")", "gsub(\"a\"; \"\"; \"x\")")) {
      String destination =
          "s3 { dynamic_partitioning_configuration { enabled: true } error_output_prefix: 'e/' prefix: '!{partitionKeyFromQuery:k}/' "
              + BUCKET
              + processors(List.of(query("{k: (try " + call + " catch 1)}")))
              + "}";
      assertRefused(destination, "supported");
      assertThat(new Configurations(config()).plan(stream(destination, false)).processors().query())
          .isNotNull();
    }
  }

  private void assertRefused(String destination, String message) {
    try (Destinations destinations = destinations()) {
      assertThatThrownBy(() -> destinations.check(stream(destination, false)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(message);
    }
  }
}

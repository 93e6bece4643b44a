package io.tern.node.webhooks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.protocols.TernException;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The events have the shapes that MinIO 2025-01-20 and SeaweedFS 4.18 post. */
class BucketEventTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String FILE = entry("cat.jpg", 100, "");

  private static List<BucketEvent> parse(String apostrophes) {
    return BucketEvent.parse(apostrophes.replace('\'', '"'), NOW);
  }

  private static String minio(String name, String object) {
    return """
    {'EventName':'%1$s','Key':'photos/x','Records':[{'eventVersion':'2.0','eventSource':'minio:s3',
     'awsRegion':'','eventTime':'2026-12-27T00:01:03.185Z','eventName':'%1$s',
     'userIdentity':{'principalId':'shop'},
     'requestParameters':{'principalId':'shop','region':'','sourceIPAddress':'10.0.0.7'},
     'responseElements':{'x-amz-id-2':'d48b','x-amz-request-id':'18F4','x-minio-deployment-id':'3099'},
     's3':{'s3SchemaVersion':'1.0','configurationId':'Config','bucket':{'name':'photos'},'object':%2$s},
     'source':{'host':'10.0.0.7','port':'','userAgent':'curl'}}]}
    """
        .formatted(name, object);
  }

  /** Attributes are written as NAME=VALUE, with spaces between them. */
  private static String entry(String name, long nanos, String attributes) {
    StringBuilder extended = new StringBuilder();
    for (String each : ("Seaweed-X-Amz-ETag=9dd4 " + attributes).strip().split(" ", -1)) {
      String[] parts = each.split("=", 2);
      extended.append(
          ",'%s':'%s'"
              .formatted(parts[0], Base64.getEncoder().encodeToString(parts[1].getBytes(UTF_8))));
    }
    return "{'name':'%s','chunks':[{'size':7,'modified_ts_ns':%d}],'attributes':{'file_size':7,'mtime':1},'extended':{%s}}"
        .formatted(name, 1_000_000_000 + nanos, extended.substring(1));
  }

  private static List<BucketEvent> seaweed(
      String path, String before, String folder, String after) {
    return parse(
        "{'key':'%s','message':{'old_entry':%s,'new_parent_path':'%s','new_entry':%s}}"
            .formatted(path, before, folder, after));
  }

  private static List<BucketEvent> changed(String before, String after) {
    return seaweed("/buckets/photos/cat.jpg", before, "/buckets/photos", after);
  }

  private static List<String> briefly(List<BucketEvent> events) {
    return events.stream()
        .map(each ->
            String.join(
                    " ", each.name(), each.bucket(), each.object().key(), each.object().versionId())
                .strip())
        .toList();
  }

  @Test
  void anEventOfMinioBecomesTheNotificationOfS3() {
    BucketEvent event =
        parse(
                minio(
                    "s3:ObjectCreated:Put",
                    "{'key':'a+b%2Fc%2B%C3%A9%252F.jpg','size':1,'eTag':'9dd4','contentType':'image/jpeg','sequencer':'18F5'}"))
            .getFirst();

    assertThat(event.object().key()).isEqualTo("a b/c+é%2F.jpg");
    assertThat(event.toJson("eu-west-1", "111111111111", "uploads").replace('"', '\''))
        .isEqualTo(
            """
            {'Records':[{'eventVersion':'2.1','eventSource':'aws:s3','awsRegion':'eu-west-1',\
            'eventTime':'2026-12-27T00:01:03.185Z','eventName':'ObjectCreated:Put',\
            'userIdentity':{'principalId':'shop'},'requestParameters':{'sourceIPAddress':'10.0.0.7'},\
            'responseElements':{'x-amz-request-id':'18F4','x-amz-id-2':'d48b'},\
            's3':{'s3SchemaVersion':'1.0','configurationId':'uploads','bucket':{'name':'photos',\
            'ownerIdentity':{'principalId':'111111111111'},'arn':'arn:aws:s3:::photos'},\
            'object':{'key':'a+b/c%2B%C3%A9%252F.jpg','size':1,'eTag':'9dd4','sequencer':'18F5'}}}]}\
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "s3:ObjectCreated:Copy, ObjectCreated:Copy, true",
    "s3:ObjectCreated:PutTagging, ObjectTagging:Put, false",
    "s3:ObjectRemoved:DeleteMarkerCreated, ObjectRemoved:DeleteMarkerCreated, false",
    "ObjectCreated:Put, ObjectCreated:Put, true"
  })
  void onlyNewObjectsHaveASizeEvenIfItIsZero(String given, String name, boolean hasSize) {
    String json = parse(minio(given, "{'key':'k'}")).getFirst().toJson("r", "a", "c");

    assertThat(json).contains("\"eventName\":\"" + name + "\"");
    assertThat(json.contains("\"size\":0")).isEqualTo(hasSize);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"s3:ObjectAccessed:Get", "s3:ObjectCreated:PutLegalHold", "s3:BucketCreated:*"})
  void whatS3DoesNotAnnounceIsLeftOut(String name) {
    assertThat(parse(minio(name, "{}"))).isEmpty();
  }

  @Test
  void seaweedFsTellsWritesFromChangesOfMetadata() {
    String tagged = entry("cat.jpg", 100, "X-Amz-Tagging-kind=cat");

    assertThat(briefly(changed("null", FILE))).containsExactly("ObjectCreated:Put photos cat.jpg");
    assertThat(briefly(changed(FILE, entry("cat.jpg", 200, "X-Seaweedfs-Upload-Id=7"))))
        .containsExactly("ObjectCreated:CompleteMultipartUpload photos cat.jpg");
    assertThat(briefly(changed(FILE, tagged))).containsExactly("ObjectTagging:Put photos cat.jpg");
    assertThat(briefly(changed(tagged, FILE)))
        .containsExactly("ObjectTagging:Delete photos cat.jpg");
    assertThat(changed(FILE, entry("cat.jpg", 100, "Seaweed-X-Amz-Owner=other"))).isEmpty();
    assertThat(briefly(changed(FILE, entry("dog.jpg", 100, ""))))
        .containsExactly("ObjectRemoved:Delete photos cat.jpg", "ObjectCreated:Put photos dog.jpg");
  }

  @Test
  void theChunksOfALargeObjectDoNotCountAsValues() {
    String chunks =
        "'chunks':["
            + "{'size':8388608,'modified_ts_ns':1,'fid':{'volume_id':3,'file_key':4}},"
                .repeat(10_000);
    String later = entry("cat.jpg", 200, "");

    assertThat(later).contains("'chunks':[");
    assertThat(changed(FILE.replace("'chunks':[", chunks), later.replace("'chunks':[", chunks)))
        .hasSize(1)
        .isEqualTo(changed(FILE, later));
  }

  @Test
  void sequencersOfSeaweedFsFollowTheWritesAndNotTheArrival() {
    String later = entry("cat.jpg", 200, "");

    assertThat(List.of(changed("null", FILE), changed(FILE, "null"), changed("null", later)))
        .extracting(events -> events.getFirst().object().sequencer())
        .containsExactly("000000003B9ACA64", "000000003B9ACA65", "000000003B9ACAC8");
  }

  @Test
  void versionsAndFoldersOfSeaweedFsHaveTheirKeys() {
    String versions = "/buckets/photos/a/b.versions";
    String version = "Seaweed-X-Amz-Version-Id=67";
    String marker = entry("v_67", 1, version + " Seaweed-X-Amz-Delete-Marker=true");
    String folder =
        "{'name':'a','is_directory':true,'attributes':{'md5':'1B2M2Y8AsgTpgAmY7PhCfg=='}}";

    assertThat(briefly(seaweed(versions + "/v_67", "null", versions, entry("v_67", 1, version))))
        .containsExactly("ObjectCreated:Put photos a/b 67");
    assertThat(briefly(seaweed(versions + "/v_67", "null", versions, marker)))
        .containsExactly("ObjectRemoved:DeleteMarkerCreated photos a/b 67");
    assertThat(briefly(seaweed("/buckets/photos/a", "null", "/buckets/photos", folder)))
        .containsExactly("ObjectCreated:Put photos a/");
  }

  @Test
  void whatIsNoObjectInSeaweedFsIsLeftOut() {
    for (String folder :
        List.of("/etc/s3", "/buckets", "/buckets/photos/.uploads/1", "/buckets/.system")) {
      assertThat(seaweed(folder + "/cat.jpg", "null", folder, FILE)).as(folder).isEmpty();
    }
    assertThat(changed("null", "{'name':'cat.jpg','is_directory':true}")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          secret                                                         | not a JSON object
          {'secret':1}                                                   | neither MinIO's
          {'Records':[7]}                                                | no eventName
          {'Records':[{'eventName':'s3:ObjectCreated:Put'}]}             | no s3.bucket.name
          {'Records':[{'eventName':'ObjectCreated:Put','eventTime':'secret'}]} | ISO 8601
          {'Records':[{'eventName':'ObjectCreated:Put','s3':{'bucket':{'name':'b'},'object':{'key':'%secret'}}}]} | not URL-encoded
          {'key':'/buckets/b/k','message':{'old_entry':{'attributes':{'md5':'secret!'}}}} | not Base64
          """)
  void aRefusalNamesTheCauseAndDoesNotRepeatTheBody(String body, String cause) {
    assertThatThrownBy(() -> parse(body))
        .isInstanceOf(TernException.class)
        .hasMessageContaining(cause)
        .hasMessageNotContaining("secret");
  }

  @Test
  void theRecordsOfARequestAreLimited() {
    String records = String.join(",", Collections.nCopies(WebhookLimits.EVENTS + 1, "{}"));

    assertThatThrownBy(() -> parse("{'Records':[" + records + "]}"))
        .hasMessage("A request may have at most 100 records.");
  }
}

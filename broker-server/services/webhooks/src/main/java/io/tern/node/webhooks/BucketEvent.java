package io.tern.node.webhooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.proto.events.PutEventsRequestEntry;
import io.tern.protocols.JsonObject;
import io.tern.protocols.JsonValue;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * What happened to an object in a bucket, whichever store reported it.
 *
 * @param name as S3 calls it, such as ObjectCreated:Put
 */
public record BucketEvent(String name, Instant time, String bucket, Item object, Request request) {
  static final String SOURCE = "aws.s3";
  static final String PUT = "ObjectCreated:Put";
  static final String MULTIPART = "ObjectCreated:CompleteMultipartUpload";
  static final String DELETE = "ObjectRemoved:Delete";
  static final String DELETE_MARKER = "ObjectRemoved:DeleteMarkerCreated";
  static final String PUT_TAGS = "ObjectTagging:Put";
  static final String DELETE_TAGS = "ObjectTagging:Delete";

  private static final String TYPE_CREATED = "Object Created";
  private static final String TYPE_DELETED = "Object Deleted";
  private static final String TYPE_TAGS_ADDED = "Object Tags Added";
  private static final String TYPE_TAGS_DELETED = "Object Tags Deleted";

  /** The types that such an event can have on a bus. */
  static final List<String> DETAIL_TYPES =
      List.of(TYPE_CREATED, TYPE_DELETED, TYPE_TAGS_ADDED, TYPE_TAGS_DELETED);

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  /**
   * The object. Strings are empty where the store does not say.
   *
   * @param key not encoded
   * @param sequencer hexadecimal; orders the events of one key
   */
  public record Item(String key, long sizeBytes, String eTag, String versionId, String sequencer) {}

  /** The request that caused the event. Strings are empty where the store does not say. */
  public record Request(String principal, String address, String id, String hostId) {
    static final Request UNKNOWN = new Request("", "", "", "");
  }

  /**
   * Reads what MinIO or SeaweedFS posts, and leaves out what S3 has no notification for.
   *
   * @param now the time of events that have none
   * @throws TernException if it is no such event; the message does not repeat the body
   */
  public static List<BucketEvent> parse(String body, Instant now) {
    Json document = new Json(JsonValue.parseObject(SeaweedChunks.folded(body)).orElse(null));
    if (document.get("Records").isList()) {
      return MinioEvents.read(document.get("Records").items(), now);
    }
    if (document.get("message").isObject() && !document.get("key").text().isEmpty()) {
      return SeaweedEvents.read(document.get("key").text(), document.get("message"), now);
    }
    throw WebhookError.INVALID_BODY.with(
        document.isObject()
            ? "The body is not a bucket event: it has neither MinIO's \"Records\" nor SeaweedFS's"
                + " \"key\" and \"message\"."
            : "The body is not a JSON object, or it has too many values.");
  }

  /** The event notification that S3 would send. */
  public String toJson(String region, String account, String configurationId) {
    JsonObject record =
        new JsonObject()
            .with("eventVersion", name.startsWith("ObjectTagging:") ? "2.3" : "2.1")
            .with("eventSource", "aws:s3")
            .with("awsRegion", region)
            .with("eventTime", TIME.format(time))
            .with("eventName", name)
            .with("userIdentity", new JsonObject().with("principalId", request.principal()))
            .with("requestParameters", new JsonObject().with("sourceIPAddress", request.address()))
            .with(
                "responseElements",
                new JsonObject()
                    .with("x-amz-request-id", request.id())
                    .with("x-amz-id-2", request.hostId()))
            .with(
                "s3",
                new JsonObject()
                    .with("s3SchemaVersion", "1.0")
                    .with("configurationId", configurationId)
                    .with(
                        "bucket",
                        new JsonObject()
                            .with("name", bucket)
                            .with("ownerIdentity", new JsonObject().with("principalId", account))
                            .with("arn", Arn.of("s3", "", "", bucket)))
                    .with("object", objectJson()));
    return new JsonObject().with("Records", List.of(record)).toJson();
  }

  /** The event that S3 would put on a bus. There its key is not encoded. */
  PutEventsRequestEntry toEntry(String busArn) {
    boolean isCreated = name.startsWith("ObjectCreated:");
    boolean isRemoved = name.contains("Delete") && !name.equals(DELETE_TAGS);
    JsonObject item = new JsonObject().with("key", object.key());
    JsonObject detail =
        new JsonObject()
            .with("version", "0")
            .with("bucket", new JsonObject().with("name", bucket))
            .with(
                "object",
                (isCreated ? item.with("size", object.sizeBytes()) : item)
                    .withIfPresent("etag", name.equals(DELETE) ? "" : object.eTag())
                    .withIfPresent("version-id", object.versionId())
                    .withIfPresent("sequencer", object.sequencer()))
            .with("request-id", request.id())
            .with("requester", request.principal())
            .withIfPresent("source-ip-address", request.address())
            .withIfPresent("reason", reason());
    if (isRemoved) {
      detail.with(
          "deletion-type",
          name.endsWith("Created") ? "Delete Marker Created" : "Permanently Deleted");
    }
    String other = name.equals(DELETE_TAGS) ? TYPE_TAGS_DELETED : TYPE_TAGS_ADDED;
    return PutEventsRequestEntry.newBuilder()
        .setEventBusName(busArn)
        .setSource(SOURCE)
        .setDetailType(isCreated ? TYPE_CREATED : isRemoved ? TYPE_DELETED : other)
        .setTime(time.toEpochMilli())
        .addResources(Arn.of("s3", "", "", bucket))
        .setDetail(detail.toJson())
        .build();
  }

  private String reason() {
    return switch (name) {
      case PUT -> "PutObject";
      case MULTIPART -> "CompleteMultipartUpload";
      case "ObjectCreated:Post" -> "POST Object";
      case "ObjectCreated:Copy" -> "CopyObject";
      case DELETE, DELETE_MARKER -> "DeleteObject";
      default -> "";
    };
  }

  private JsonObject objectJson() {
    // S3 encodes keys as a form does, but leaves their slashes.
    JsonObject json =
        new JsonObject().with("key", URLEncoder.encode(object.key(), UTF_8).replace("%2F", "/"));
    if (name.startsWith("ObjectCreated:")) {
      json.with("size", object.sizeBytes());
    }
    return json.withIfPresent("eTag", name.equals(DELETE) ? "" : object.eTag())
        .withIfPresent("versionId", object.versionId())
        .withIfPresent("sequencer", object.sequencer());
  }
}

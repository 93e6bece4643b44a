package io.tern.node.webhooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.protocols.JsonValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads what the filer of SeaweedFS posts: a file or directory before and after a change. Only some
 * of those are objects; the others are directories, parts of uploads and the store's own settings.
 */
final class SeaweedEvents {
  private static final Pattern PATH = Pattern.compile("(?s)/buckets/([^/.][^/]*)/(.+)");
  private static final String UPLOADS = ".uploads/";
  private static final String TAG = "X-Amz-Tagging-";

  private SeaweedEvents() {}

  /**
   * @param path of the old entry if there is one, else of the new
   */
  static List<BucketEvent> read(String path, Json change, Instant now) {
    Json newEntry = change.get("new_entry");
    String newPath = change.get("new_parent_path").text() + "/" + newEntry.get("name").text();
    Entry before = Entry.at(path, change.get("old_entry")).orElse(null);
    Entry after = Entry.at(newPath, newEntry).orElse(null);
    boolean stays = before != null && after != null && path.equals(newPath);
    List<BucketEvent> events = new ArrayList<>();
    if (before != null && !stays) {
      // Sorts after the write that it undoes and before any later one, whenever it arrives.
      events.add(before.event(BucketEvent.DELETE, now, sequencer(before.writtenNanos() + 1)));
    }
    if (after == null) {
      return events;
    }
    if (before == null || !stays || !before.content().equals(after.content())) {
      long nanos = after.writtenNanos();
      Instant written = nanos == 0 ? now : Instant.EPOCH.plusNanos(nanos);
      events.add(after.event(after.howWritten(), written, sequencer(nanos)));
    } else if (!before.tags().equals(after.tags())) {
      events.add(
          after.event(
              after.tags().isEmpty() ? BucketEvent.DELETE_TAGS : BucketEvent.PUT_TAGS, now, ""));
    }
    return events;
  }

  private static String sequencer(long nanos) {
    return HexFormat.of().withUpperCase().toHexDigits(nanos);
  }

  private static byte[] base64(Json value) {
    try {
      return Base64.getDecoder().decode(value.text());
    } catch (IllegalArgumentException malformed) {
      throw WebhookError.INVALID_BODY.with("An attribute of the entry is not Base64.");
    }
  }

  /** An entry of the filer that is an object, or a version of one. */
  private record Entry(String bucket, String key, Json json) {
    static Optional<Entry> at(String path, Json json) {
      Matcher parts = PATH.matcher(path);
      if (!json.isObject() || !parts.matches() || parts.group(2).startsWith(UPLOADS)) {
        return Optional.empty();
      }
      Entry entry = new Entry(parts.group(1), parts.group(2), json);
      if (json.get("is_directory").isTrue()) {
        // Only a directory that was put as an object, with a slash at the end, has an ETag.
        return entry.eTag().isEmpty() ? Optional.empty() : Optional.of(entry.as(entry.key + "/"));
      }
      String version = ".versions/v_" + entry.versionId();
      return Optional.of(
          entry.key.endsWith(version)
              ? entry.as(entry.key.substring(0, entry.key.length() - version.length()))
              : entry);
    }

    private Entry as(String otherKey) {
      return new Entry(bucket, otherKey, json);
    }

    private String extended(String name) {
      return new String(base64(json.get("extended").get(name)), UTF_8);
    }

    private String versionId() {
      return extended("Seaweed-X-Amz-Version-Id");
    }

    /** Files that were not written through S3 have only a checksum. */
    private String eTag() {
      String given = extended("Seaweed-X-Amz-ETag").replace("\"", "");
      return given.isEmpty()
          ? HexFormat.of().formatHex(base64(json.get("attributes").get("md5")))
          : given;
    }

    String howWritten() {
      if (extended("Seaweed-X-Amz-Delete-Marker").equals("true")) {
        return BucketEvent.DELETE_MARKER;
      }
      return extended("X-Seaweedfs-Upload-Id").isEmpty() ? BucketEvent.PUT : BucketEvent.MULTIPART;
    }

    /** Chunks have the exact time of a write; the entry has only the second. */
    long writtenNanos() {
      return json.get(SeaweedChunks.LIST).items().stream()
          .mapToLong(chunk -> chunk.get(SeaweedChunks.TIME).number())
          .reduce(
              TimeUnit.SECONDS.toNanos(json.get("attributes").get("mtime").number()), Math::max);
    }

    /** What changes when the object is written, and not when its metadata is. */
    List<Object> content() {
      return List.of(eTag(), writtenNanos(), json.get("content"));
    }

    Map<String, JsonValue> tags() {
      return json.get("extended").members().entrySet().stream()
          .filter(each -> each.getKey().startsWith(TAG))
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    BucketEvent event(String name, Instant time, String sequencer) {
      long size = json.get("attributes").get("file_size").number();
      return new BucketEvent(
          name,
          time,
          bucket,
          new BucketEvent.Item(key, size, eTag(), versionId(), sequencer),
          BucketEvent.Request.UNKNOWN);
    }
  }
}

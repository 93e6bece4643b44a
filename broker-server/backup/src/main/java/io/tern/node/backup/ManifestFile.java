package io.tern.node.backup;

import com.google.protobuf.TextFormat;
import io.tern.proto.cluster.BackupManifest;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The file that makes a backup complete, in a form that people can read. Its first line has the
 * format and a digest of the rest. Written last, read first.
 */
final class ManifestFile {
  static final String NAME = "tern-backup.txt";

  /** Adds the damaged segments that a rescue has kept. A backup gets the oldest format it can. */
  private static final int FORMAT = 3;

  /** An older version refuses it, instead of restoring without them. */
  private static final int FORMAT_WITH_SEGMENTS = 2;

  private static final int FORMAT_WITHOUT_SEGMENTS = 1;
  private static final Pattern FIRST_LINE = Pattern.compile("tern-backup (\\d{1,9})(?: (\\w+))?");

  private static final String CLUSTER = "# Cluster ";

  private static final String TIERED = "# May refer to records in tiered storage";

  private ManifestFile() {}

  static boolean isIn(BackupStore place) throws IOException {
    try (InputStream _ = place.open(NAME)) {
      return true;
    } catch (NoSuchFileException missing) {
      return false;
    }
  }

  static void requireAbsent(BackupStore place) throws IOException {
    if (isIn(place)) {
      throw CommandFailure.refused("a backup already exists there, see " + place.show(NAME));
    }
  }

  static void write(BackupStore place, BackupManifest manifest) throws IOException {
    String cluster = manifest.getClusterId();
    // Comments, so that the format stays the same for older versions.
    String text =
        "# Contains every message acknowledged before %s\n%s%s%s"
            .formatted(
                Instant.ofEpochMilli(manifest.getMarkMillis()),
                cluster.isEmpty() ? "" : CLUSTER + cluster + "\n",
                manifest.getTiered() ? TIERED + "\n" : "",
                TextFormat.printer()
                    .printToString(manifest.toBuilder().clearClusterId().clearTiered()));
    int format =
        manifest.getPartitionsList().stream()
            .flatMap(each -> each.getSegmentsList().stream())
            .mapToInt(each -> each.hasDamagedDigest() ? FORMAT : FORMAT_WITH_SEGMENTS)
            .reduce(FORMAT_WITHOUT_SEGMENTS, Math::max);
    place.complete(
        NAME,
        ("tern-backup " + format + " " + digest(text) + "\n" + text)
            .getBytes(StandardCharsets.UTF_8));
  }

  /** Reads it, or refuses in one line that names the file. */
  static BackupManifest read(BackupStore place) throws IOException {
    String file = place.show(NAME);
    try (InputStream in = place.open(NAME)) {
      // Somebody may have looked at it in an editor, which saved it in its own way.
      String whole = TextFile.decode(in.readAllBytes()).replace("\r\n", "\n");
      int end = whole.indexOf('\n');
      Matcher first = FIRST_LINE.matcher(end < 0 ? whole : whole.substring(0, end));
      if (!first.matches()) {
        throw damaged(file);
      }
      int format = Integer.parseInt(first.group(1));
      if (format > FORMAT) {
        throw CommandFailure.refused(
            "%s has format %d, this version reads up to %d: restore it with a newer version"
                .formatted(file, format, FORMAT));
      }
      String text = whole.substring(end + 1).stripTrailing() + "\n";
      if (end < 0 || !digest(text).equals(first.group(2))) {
        throw damaged(file);
      }
      BackupManifest.Builder manifest = BackupManifest.newBuilder();
      TextFormat.merge(text, manifest);
      text.lines()
          .filter(line -> line.startsWith(CLUSTER))
          .findFirst()
          .ifPresent(line -> manifest.setClusterId(line.substring(CLUSTER.length())));
      return manifest.setTiered(text.lines().anyMatch(TIERED::equals)).build();
    } catch (CharacterCodingException noText) {
      throw CommandFailure.refused(
          file + " is damaged or in another encoding: it must be UTF-8 text");
    } catch (NoSuchFileException missing) {
      throw new CommandFailure(
          Exit.FAILED, file + " is missing: there is no backup, or it was not completed", missing);
    }
  }

  private static CommandFailure damaged(String file) {
    return CommandFailure.refused(file + " is damaged: its content does not match its checksum");
  }

  private static String digest(String text) {
    CRC32C digest = new CRC32C();
    digest.update(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((int) digest.getValue());
  }
}

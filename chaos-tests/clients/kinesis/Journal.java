import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Where a consumer notes what it has processed. All workers of an application append to one file,
 * so its lines are in the order in which things happened.
 */
record Journal(String application, String worker) {
  void add(String shard, String sequenceNumber, long subSequenceNumber, String data) {
    String line = "%s %s %s %d %s\n".formatted(worker, shard, sequenceNumber, subSequenceNumber, data);
    try {
      Files.writeString(Path.of(application + ".journal"), line, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

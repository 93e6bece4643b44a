package io.tern.command.stream;

import com.google.protobuf.ByteString;
import io.tern.command.output.Console;
import io.tern.command.output.ItemStream;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.InputLines;
import io.tern.definitions.setup.StreamLimits;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern stream put}. */
@CommandLine.Command(
    name = "put",
    description = {
      "Writes records to a stream.",
      "The data is the DATA argument or the content of --file. If you give neither, each"
          + " non-empty line of standard input is a record. Without a key option, the line number is"
          + " the partition key, which spreads the records over all shards.",
      "Records that fail are retried for about 20 seconds. A retried record can be stored"
          + " twice, or after later records of its batch."
    },
    footer = {
      "  tern stream put clicks 'page=home' --key visitor-7",
      "  seq 1000 | tern stream put clicks",
      "  echo 'visitor-7,page=cart' | tern stream put clicks --key-separator ,"
    })
public final class PutRecords implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the stream.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DATA",
      description = "The data of the record.")
  private @Nullable String data;

  @CommandLine.Option(
      names = "--file",
      paramLabel = "FILE",
      description = "Reads the data of one record from this file, which may be binary.")
  private @Nullable Path file;

  @CommandLine.Option(
      names = "--key",
      paramLabel = "KEY",
      description = "The partition key of all records. Records with the same key keep their order.")
  private @Nullable String key;

  @CommandLine.Option(
      names = "--key-separator",
      paramLabel = "TEXT",
      description =
          "Splits each line at the first occurrence of this text into a partition key and data.")
  private @Nullable String separator;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PutRecords(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    ByteString single = single();
    if (separator != null && (separator.isEmpty() || key != null || single != null)) {
      throw CommandFailure.usage(
          "--key-separator needs a text, and cannot be combined with DATA, --file or --key");
    }
    if (key != null && !isKey(key)) {
      throw CommandFailure.usage(
          "--key must have 1 to " + StreamLimits.KEY_CHARACTERS + " characters");
    }
    if (single == null && console.terminal().getAsBoolean()) {
      throw CommandFailure.usage("no data; give it as an argument, as --file, or pipe lines");
    }
    return client.run(session -> {
      ItemStream output =
          ItemStream.begin(
              client.output(), console.out(), Value.fields().with("stream", name), "records");
      RecordBatches batches = new RecordBatches(session, name, output);
      try {
        put(single, batches);
      } finally {
        long stored = batches.stored();
        output.end(
            List.of(
                "put %d %s into \"%s\""
                    .formatted(stored, stored == 1 ? "record" : "records", name)),
            Value.fields().with("put", stored));
      }
      return 0;
    });
  }

  /** The data of the only record; null if the records come from standard input. */
  private @Nullable ByteString single() throws IOException {
    if (file == null) {
      return data == null ? null : ByteString.copyFromUtf8(data);
    }
    if (data != null) {
      throw CommandFailure.usage("give the data as an argument or as --file, not both");
    }
    if (!Files.isRegularFile(file)) {
      throw CommandFailure.refused("there is no file " + file);
    }
    if (Files.size(file) > StreamLimits.RECORD_BYTES) {
      throw CommandFailure.refused(
          file + " is larger than a record may be, " + StreamLimits.RECORD_BYTES + " bytes");
    }
    return ByteString.copyFrom(Files.readAllBytes(file));
  }

  /** The lines before a bad one are stored, so that the count says where to continue. */
  private void put(@Nullable ByteString single, RecordBatches batches) throws IOException {
    try {
      if (single != null) {
        add(single, 1, batches);
        return;
      }
      InputLines lines = new InputLines(console.in(), StreamLimits.RECORD_BYTES, "record");
      for (byte[] line = lines.next(); line != null; line = lines.next()) {
        int length =
            line.length > 0 && line[line.length - 1] == '\r' ? line.length - 1 : line.length;
        if (length > 0) {
          add(ByteString.copyFrom(line, 0, length), lines.number(), batches);
        }
        if (!lines.isReady()) {
          batches.flush();
        }
      }
    } finally {
      batches.flush();
    }
  }

  private void add(ByteString line, long number, RecordBatches batches) throws IOException {
    if (separator == null) {
      batches.add(key == null ? Long.toString(number) : key, line);
      return;
    }
    // In this encoding, each byte is one character.
    String mark = ByteString.copyFromUtf8(separator).toString(StandardCharsets.ISO_8859_1);
    int at = line.toString(StandardCharsets.ISO_8859_1).indexOf(mark);
    ByteString head = line.substring(0, Math.max(0, at));
    if (!head.isValidUtf8() || !isKey(head.toStringUtf8())) {
      throw CommandFailure.refused(
          "line %d does not begin with a key of 1 to %d characters and the separator"
              .formatted(number, StreamLimits.KEY_CHARACTERS));
    }
    batches.add(head.toStringUtf8(), line.substring(at + mark.length()));
  }

  private static boolean isKey(String text) {
    return !text.isEmpty() && text.codePointCount(0, text.length()) <= StreamLimits.KEY_CHARACTERS;
  }
}

package io.tern.command.values;

import io.tern.support.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** What a message is made of, whether it goes to a queue or to a topic. For those who send. */
public final class MessageOptions {
  @CommandLine.Option(
      names = "--file",
      paramLabel = "PATH",
      description = "Reads the message body from this file.")
  private @Nullable Path file;

  @CommandLine.Option(
      names = "--group",
      paramLabel = "ID",
      description =
          "The message group ID. FIFO queues and topics preserve the order within each group.")
  private @Nullable String group;

  @CommandLine.Option(
      names = "--deduplication-id",
      paramLabel = "ID",
      description =
          "The deduplication ID for FIFO. Another message with the same ID within five"
              + " minutes is dropped as a duplicate.")
  private @Nullable String deduplicationId;

  @CommandLine.Option(
      names = "--attribute",
      paramLabel = "NAME[:TYPE]=VALUE",
      converter = TypedAttribute.Converter.class,
      description =
          "A message attribute. The type is String unless you give Number or Binary"
              + " (base64). You can repeat this option.")
  private List<TypedAttribute> attributes = new ArrayList<>();

  /**
   * The body that was typed or the content of the file; null when there is neither.
   *
   * @throws CommandFailure when there are both
   */
  public @Nullable String body(@Nullable String typed) throws IOException {
    if (typed != null && file != null) {
      throw CommandFailure.usage("give the message as an argument or as --file, not both");
    }
    return file == null ? typed : BodyFile.read(file);
  }

  public @Nullable String group() {
    return group;
  }

  public @Nullable String deduplicationId() {
    return deduplicationId;
  }

  public List<TypedAttribute> attributes() {
    return attributes;
  }
}

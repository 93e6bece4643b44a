package io.tern.command.schedule;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options that the targets of schedules and of rules have in common. */
public final class TargetOptions {
  @CommandLine.Option(
      names = "--dead-letter-queue",
      paramLabel = "NAME",
      description = "The queue for what cannot be delivered.")
  private @Nullable String deadLetters;

  @CommandLine.Option(
      names = "--target-role",
      paramLabel = "NAME",
      description = "The role that it acts as. Without one it acts as you.")
  private @Nullable String role;

  @CommandLine.Option(
      names = {"--group", "--group-id"},
      paramLabel = "ID",
      description = "The message group for a FIFO queue.")
  private @Nullable String groupId;

  /** As a short ARN. */
  public Optional<String> deadLetterQueue() {
    return Optional.ofNullable(deadLetters).map(name -> "queue:" + name);
  }

  /** As a short ARN. */
  public Optional<String> role() {
    return Optional.ofNullable(role).map(name -> "role:" + name);
  }

  public Optional<String> groupId() {
    return Optional.ofNullable(groupId);
  }
}

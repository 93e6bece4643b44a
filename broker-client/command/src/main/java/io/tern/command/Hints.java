package io.tern.command;

import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * The next step after a common mistake. The node's errors are AWS's, which know nothing of tern's
 * options.
 */
final class Hints {
  private record Hint(String command, String error, String advice) {}

  private static final List<Hint> HINTS =
      List.of(
          new Hint(
              "queue send|topic publish",
              "parameter MessageGroupId\\.|MessageGroupId parameter is required",
              "Name the message group with --group."),
          new Hint(
              "queue send|topic publish",
              "either have ContentBasedDeduplication",
              "Give --deduplication-id, with a different value for each message."),
          new Hint(
              "queue create",
              "QueueAlreadyExists",
              "To change the queue, use 'tern queue update'."),
          new Hint(
              "queue create|queue update",
              "must be same type of queue",
              "Either both names end in .fifo, or neither does."),
          new Hint(
              "queue search",
              "queue \"[^:]*\" does not exist$",
              "Name the queue first, and then the text to find. The name '*' searches all queues."),
          new Hint("queue receive", "--visibility-timeout", "The option is called --visibility."),
          new Hint(
              "queue redrive",
              "configured as a Dead Letter Queue",
              "Name the dead-letter queue, not the queue that the messages return to. If nothing sends dead letters there any more, use 'tern queue move-messages'."),
          new Hint(
              "queue redrive",
              "CouldNotDetermineMessageSource",
              "The next message has no source queue. Give --to, or remove it with 'tern queue search' and 'tern queue delete-messages'."),
          new Hint(
              "queue redrive",
              "its target still fails",
              "Those messages stay in the queue. Repair the target, and redrive again."),
          new Hint(
              "queue redrive",
              "its rule .* no longer|payload was truncated|mapping's report",
              "Give --to to move those messages to a queue."),
          new Hint(
              "queue (move|delete)-messages",
              "Unmatched argument",
              "Give the number that 'tern queue search' shows, not the message ID."),
          new Hint(
              "subscription create",
              "already exists with different attributes",
              "To change the subscription, use 'tern subscription update'."),
          new Hint(
              "subscription .*",
              "FilterPolicy:",
              "Each key has a list of values, as in --filter '{\"kind\": [\"tea\"]}'."),
          new Hint(
              "subscription .*",
              "does not support nested filter policy",
              "To filter by the message body, add --filter-body."),
          new Hint(
              "trace",
              "must be a UUID",
              "To find a message by its text, use 'tern queue search NAME TEXT'. The name '*' searches all queues."),
          new Hint(
              "schedule put", "Invalid timezone", "Give an IANA time zone, such as Europe/Oslo."),
          new Hint(
              "schedule put", "MessageGroupId must be", "Name the message group with --group."),
          new Hint(
              "schedule put",
              "Invalid Schedule Expression",
              "Write 'at(2040-01-31T09:00:00)', 'rate(5 minutes)' (or hours, days) or 'cron(0 2 * * ? *)'."
                  + " Cron has six fields, and either the day or the weekday is '?'."
                  + " The time zone goes into --zone."),
          new Hint(
              ".*",
              "queue \"(arn|https?|queue):.*\" does not exist",
              "Give only the name of the queue."));

  private Hints() {}

  /** The error, followed on the same line by the hint that applies to it. */
  static String addedTo(String error, CommandLine command) {
    String name = command.getCommandSpec().qualifiedName();
    if (error.startsWith("Unmatched argument") && !command.getSubcommands().isEmpty()) {
      return error
          + ". The commands are: "
          + String.join(", ", command.getSubcommands().keySet())
          + ".";
    }
    return HINTS.stream()
        .filter(hint -> name.matches("tern (" + hint.command() + ")"))
        .filter(hint -> Pattern.compile(hint.error()).matcher(error).find())
        .map(hint -> error + ". " + hint.advice())
        .findFirst()
        .orElse(error);
  }
}

package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.CommandLimits;
import io.tern.proto.console.BrowseMessagesRequest;
import io.tern.proto.console.BrowseMessagesResult;
import io.tern.proto.console.GetSeriesRequest;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.sqs.ListMessageMoveTasksRequest;
import io.tern.proto.sqs.ListMessageMoveTasksResultEntry;
import io.tern.proto.sqs.StartMessageMoveTaskRequest;
import io.tern.support.CommandFailure;
import io.tern.support.Pause;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.RpcLimits;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern queue redrive}. */
@CommandLine.Command(
    name = "redrive",
    description = {
      "Moves messages from a dead-letter queue back to the queue, subscription or target at which they failed, or to another queue.",
      "The command shows its progress until the move is complete. Interrupting it does not"
          + " cancel the move.",
      "If subscriptions, rules or schedules use the queue, the command moves the messages itself, in batches."
          + " Interrupting it then leaves the remaining messages in the queue."
    },
    footer = {
      "  tern queue redrive failed",
      "  tern queue redrive failed --where 'customer.id = 17' --since 2h --dry-run",
      "  tern queue redrive failed --to work --rate 100 --no-wait"
    })
public final class RedriveQueue implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The name of the dead-letter queue.")
  private String name = "";

  @CommandLine.Option(
      names = "--to",
      paramLabel = "NAME",
      description =
          "The destination queue. If you omit it, each message returns to where it failed.")
  private @Nullable String destination;

  @CommandLine.Mixin private Matches matches = new Matches();

  @CommandLine.Option(
      names = "--status",
      description = "Only shows the progress of the queue's last redrive, move or deletion.")
  private boolean status;

  @CommandLine.Option(
      names = "--cancel",
      description = "Only ends the one that is running. What it has moved stays moved.")
  private boolean cancel;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public RedriveQueue(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session -> {
          MoveProgressView queue = new MoveProgressView(console, session, name);
          if (cancel && matches.isDryRun()) {
            throw CommandFailure.usage("--cancel has no dry run");
          }
          if (cancel || status) {
            return cancel ? queue.cancel() : queue.status();
          }
          String to = destination == null ? "source" : QueueNames.url(session, destination);
          if (!matches.isDryRun() && needsBatches(session)) {
            return inBatches(session, to);
          }
          if (matches.isDryRun() || !matches.search().isEmpty()) {
            return matches.take(queue, to, /* inFlight= */ false);
          }
          String arn = QueueNames.arn(session, name);
          String handle = start(session, arn);
          if (matches.returnsAtOnce()) {
            return Answer.of(
                "the move of \"" + name + "\" has begun",
                Value.fields()
                    .with("queue", name)
                    .with("status", "RUNNING")
                    .with("taskHandle", handle));
          }
          return await(session, arn);
        });
  }

  /** A move task knows only the dead letters of queues. */
  private boolean needsBatches(Session session) {
    GetSeriesRequest request =
        GetSeriesRequest.newBuilder().setQueueUrl(QueueNames.url(session, name)).build();
    QueueFigures queue = session.console().getSeries(request).getQueue();
    return queue.getOnlyForSubscriptions()
        || (queue.getForSubscriptions() && destination == null && !matches.returnsAtOnce())
        || (!queue.getTakesDeadLetters()
            && beginsWithLetterOfTarget(session, request.getQueueUrl()));
  }

  /** No route names the queue any more once its only schedule has deleted itself. */
  private static boolean beginsWithLetterOfTarget(Session session, String url) {
    BrowseMessagesRequest.Builder look =
        BrowseMessagesRequest.newBuilder().setQueueUrl(url).setMaxMessages(CommandLimits.PEEK_PAGE);
    BrowseMessagesResult page;
    do {
      page = session.console().browseMessages(look.build());
      if (page.getMessagesList().stream()
          .anyMatch(
              each -> each.getPeeked().getMessage().containsMessageAttributes("TARGET_ARN"))) {
        return true;
      }
      look.setPart(look.getPart() + 1);
    } while (look.getPart() < page.getParts());
    return false;
  }

  private Answer inBatches(Session session, String to) {
    if (matches.returnsAtOnce()) {
      throw CommandFailure.refused(
          "--no-wait does not work for the dead letters of subscriptions, rules and schedules; run the command without it");
    }
    return completed(
        session,
        new BatchRedrive(
                session, QueueNames.url(session, name), to, matches.search(), matches.checkedRate())
            .run(ProgressBar.on(console)));
  }

  private String start(Session session, String arn) {
    StartMessageMoveTaskRequest.Builder request =
        StartMessageMoveTaskRequest.newBuilder().setSourceArn(arn);
    if (destination != null) {
      request.setDestinationArn(QueueNames.arn(session, destination));
    }
    Integer rate = matches.rate();
    if (rate != null) {
      request.setMaxNumberOfMessagesPerSecond(rate);
    }
    return session.sqs().startMessageMoveTask(request.build()).getTaskHandle();
  }

  private Answer await(Session session, String arn) {
    ProgressBar progress = ProgressBar.on(console);
    try {
      while (true) {
        ListMessageMoveTasksResultEntry task = newest(session, arn);
        progress.show(
            "moved",
            task.getApproximateNumberOfMessagesMoved(),
            task.getApproximateNumberOfMessagesToMove());
        if (!task.getStatus().equals("RUNNING") && !task.getStatus().equals("CANCELLING")) {
          return answer(session, task);
        }
        Pause.forMillis(RpcLimits.PROGRESS_MILLIS);
      }
    } finally {
      progress.end();
    }
  }

  private Answer answer(Session session, ListMessageMoveTasksResultEntry task) {
    if (!task.getStatus().equals("COMPLETED")) {
      throw CommandFailure.refused(
          "the move of \"%s\" ended as %s after %d messages%s"
              .formatted(
                  name,
                  task.getStatus(),
                  task.getApproximateNumberOfMessagesMoved(),
                  task.getFailureReason().isEmpty() ? "" : ": " + task.getFailureReason()));
    }
    return completed(session, task.getApproximateNumberOfMessagesMoved());
  }

  private Answer completed(Session session, long moved) {
    Counts left = Counts.of(QueueNames.attributes(session, QueueNames.url(session, name)));
    long hidden = left.inFlight() + left.delayed();
    if (hidden > 0) {
      console
          .err()
          .println("tern: messages in flight or delayed are not moved; the queue has " + hidden);
    }
    return Answer.of(
        "moved " + moved + (moved == 1 ? " message" : " messages") + " out of \"" + name + "\"",
        Value.fields().with("queue", name).with("status", "COMPLETED").with("moved", moved));
  }

  /** The task that was started last. */
  private ListMessageMoveTasksResultEntry newest(Session session, String arn) {
    Optional<ListMessageMoveTasksResultEntry> task =
        session
            .sqs()
            .listMessageMoveTasks(
                ListMessageMoveTasksRequest.newBuilder().setSourceArn(arn).setMaxResults(1).build())
            .getResultsList()
            .stream()
            .findFirst();
    return task.orElseThrow(() ->
        CommandFailure.refused("the move of \"" + name + "\" is no longer listed by the cluster"));
  }
}

package io.tern.node.stats;

import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.Pauses;
import io.tern.node.api.RequestAuthorizer;
import io.tern.proto.console.CareReason;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.Severity;
import io.tern.proto.readings.PartReading;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.RedrivePolicy;
import java.util.List;
import java.util.Optional;

/**
 * The shared table as one caller may see it. Of a queue whose attributes he may not get he learns
 * the name alone: it has no share in sums, orders or reasons.
 */
record CallerView(
    Caller caller,
    RequestAuthorizer authorizer,
    StatsSnapshot survey,
    QueueTable table,
    CatalogueSummary definitions) {

  boolean sees(QueueDefinition queue) {
    return may("sqs:GetQueueAttributes", queue);
  }

  private boolean may(String action, QueueDefinition queue) {
    return !authorizer.isClosed()
        || authorizer.allows(caller, AccessRequest.of(action, caller.region(), queue));
  }

  /** The rows of his account that he may see. */
  List<QueueRow> rows() {
    List<QueueRow> all = table.rows(caller.account());
    return authorizer.isClosed()
        ? all.stream().filter(row -> sees(row.queue())).map(this::permitted).toList()
        : all;
  }

  private QueueRow permitted(QueueRow row) {
    return row.reading().hasMove() && !may("sqs:ListMessageMoveTasks", row.queue())
        ? row.with(row.reading().toBuilder().clearMove().build())
        : row;
  }

  /** Of any queue. */
  QueueFigures figures(QueueDefinition queue) {
    return queue.name().account().equals(caller.account()) && sees(queue)
        ? figures(table.row(queue)).build()
        : QueueFigures.newBuilder()
            .setName(queue.name().name())
            .setUnknown(true)
            .setDenied(true)
            .build();
  }

  /** Of one that he may see. */
  QueueFigures.Builder figures(QueueRow whole) {
    QueueRow row = permitted(whole);
    PartReading reading = row.reading();
    QueueFigures.Builder figures =
        QueueFigures.newBuilder()
            .setName(row.queue().name().name())
            .setUnknown(!row.known())
            .setVisible(reading.getVisible())
            .setInFlight(reading.getInFlight())
            .setDelayed(reading.getDelayed())
            .setOldestSeconds(reading.getOldestSeconds())
            .setRetentionSeconds(row.facts().retentionSeconds())
            .setSent(reading.getSent())
            .setReceived(reading.getReceived())
            .setDeleted(reading.getDeleted())
            .setSeverity(row.severity())
            .setExpired(reading.getExpired())
            .setForSubscriptions(!whole.facts().sender().isEmpty())
            .setOnlyForSubscriptions(row.facts().onlyForDeliveries())
            .setTakesDeadLetters(row.facts().takesDeadLetters());
    row.queue().activeParts().forEach(part -> figures.addPartitions(part.partition().number()));
    Pauses.until(row.facts().pausedUntilMillis()).ifPresent(figures::setPause);
    if (row.severity() != Severity.WELL) {
      figures.addAllReasons(reasons(row));
      String account = row.queue().name().account();
      if (!account.equals(caller.identity().homeAccount())) {
        // Without the option, a suggested command would change the operator's queue of that name.
        figures
            .getReasonsBuilderList()
            .forEach(each ->
                each.setAdvice(
                    each.getAdvice().replaceAll("tern queue [a-z-]+", "$0 --account " + account)));
      }
      if (reading.hasRedelivered() && !may("sqs:ReceiveMessage", row.queue())) {
        figures.getReasonsBuilderList().forEach(CareReason.Builder::clearGroup);
      }
    }
    RedrivePolicy policy = RedrivePolicy.of(row.queue().attributes());
    QueueName target = policy == null ? null : policy.target();
    if (policy != null && target != null) {
      figures.setDeadLetterQueue(target.name()).setMaxReceives(policy.maxReceiveCount());
      seen(target)
          .ifPresent(
              queue -> figures.setDeadLetters(PartStats.messages(table.row(queue).reading())));
    }
    return figures;
  }

  private Optional<QueueDefinition> seen(QueueName name) {
    return definitions.mirror().find(name).filter(this::sees);
  }

  /** Where dead letters come from is told to those who may read the policy that sends them. */
  private List<CareReason> reasons(QueueRow row) {
    if (!row.facts().takesDeadLetters()) {
      return QueueHealthRule.reasons(row.facts(), row.reading());
    }
    QueueName name = row.queue().name();
    boolean knowsSource =
        !authorizer.isClosed()
            || seen(new QueueName(name.account(), row.reading().getDeadLetterSource())).isPresent();
    boolean knowsSender =
        definitions
            .deadLetterSender(name)
            .filter(sender -> sender.isVisibleTo(caller, authorizer))
            .isPresent();
    return QueueHealthRule.reasons(
        knowsSender ? row.facts() : row.facts().withoutSender(),
        knowsSource ? row.reading() : row.reading().toBuilder().clearDeadLetterSource().build());
  }
}

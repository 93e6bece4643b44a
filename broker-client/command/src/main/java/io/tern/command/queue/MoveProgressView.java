package io.tern.command.queue;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Value;
import io.tern.command.values.CommandLimits;
import io.tern.proto.console.ListMovesRequest;
import io.tern.proto.console.MoveProgress;
import io.tern.proto.sqs.CancelMessageMoveTaskRequest;
import io.tern.support.CommandFailure;
import io.tern.support.Pause;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.RpcLimits;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.function.Predicate;

/** Follows and cancels the move tasks of one queue. */
record MoveProgressView(Console console, Session session, String name, String url) {
  private static final String RUNNING = "RUNNING";

  MoveProgressView(Console console, Session session, String name) {
    this(console, session, name, QueueNames.url(session, name));
  }

  List<MoveProgress> moves() {
    return session
        .console()
        .listMoves(ListMovesRequest.newBuilder().setQueueUrl(url).build())
        .getMovesList();
  }

  private MoveProgress newest(Predicate<MoveProgress> isMeant, String otherwise) {
    return moves().stream()
        .filter(isMeant)
        .findFirst()
        .orElseThrow(() -> CommandFailure.refused(otherwise.formatted(name)));
  }

  Answer status() {
    return answer(newest(_ -> true, "queue \"%s\" has had no move"));
  }

  Answer cancel() {
    String handle =
        newest(move -> move.getStatus().equals(RUNNING), "queue \"%s\" has no running move")
            .getTaskHandle();
    var _ =
        session
            .sqs()
            .cancelMessageMoveTask(
                CancelMessageMoveTaskRequest.newBuilder().setTaskHandle(handle).build());
    return answer(find(handle));
  }

  MoveProgress find(String handle) {
    return newest(
        move -> move.getTaskHandle().equals(handle),
        "the move of \"%s\" is no longer listed by the cluster");
  }

  /** The task outlives a change of leader, so the wait does too. */
  MoveProgress await(String handle) {
    ProgressBar bar = ProgressBar.on(console);
    try {
      for (int failures = 0; ; Pause.forMillis(RpcLimits.PROGRESS_MILLIS)) {
        try {
          MoveProgress move = find(handle);
          failures = 0;
          bar.show(
              verb(move) + " " + move.getMoved() + ", looked at",
              move.getLookedAt(),
              move.getTotal());
          if (!move.getStatus().equals(RUNNING)) {
            return move;
          }
        } catch (StatusRuntimeException failure) {
          if (failure.getStatus().getCode() != Status.Code.UNAVAILABLE
              || ++failures > CommandLimits.PROGRESS_FAILURES) {
            throw failure;
          }
        }
      }
    } finally {
      bar.end();
    }
  }

  private static String verb(MoveProgress move) {
    return move.getDeletes() ? "deleted" : "moved";
  }

  String words(MoveProgress move) {
    String state =
        switch (move.getStatus()) {
          case RUNNING ->
              "; still running, looked at " + move.getLookedAt() + " of " + move.getTotal();
          case "CANCELLED" -> "; cancelled";
          case "FAILED" -> "; failed: " + move.getFailure();
          default -> "";
        };
    String skipped =
        move.getSkipped() == 0
            ? ""
            : "; skipped " + move.getSkipped() + " that were in flight or have no source queue";
    return "%s %d messages out of \"%s\"%s%s"
        .formatted(verb(move), move.getMoved(), name, skipped, state);
  }

  Answer answer(MoveProgress move) {
    return Answer.of(
        words(move),
        Value.fields()
            .with("queue", name)
            .with("status", move.getStatus())
            .with(verb(move), move.getMoved())
            .with("skipped", move.getSkipped())
            .with("lookedAt", move.getLookedAt())
            .with("total", move.getTotal())
            .withIf(!move.getFailure().isEmpty(), "failure", move.getFailure())
            .with("taskHandle", move.getTaskHandle()));
  }
}

package io.tern.chaos.run;

import io.tern.chaos.DataFiles;
import io.tern.chaos.checker.Verdict;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import io.tern.chaos.nemesis.DaysPass;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a run checks in addition when its cluster has authentication or encryption. */
final class SecurityChecks {
  private static final int MAX_EXAMPLES = 20;

  /** The newest messages are those that the logs still hold. */
  private static final int SEARCHED_BODIES = 20;

  /** The start of a body is ASCII and names its sender, so it does not occur by chance. */
  private static final int SEARCHED_CHARACTERS = 24;

  private static final Pattern DENIED =
      Pattern.compile(
          "^403 |UNAUTHENTICATED|PERMISSION_DENIED|AccessDenied|UnrecognizedClient"
              + "|InvalidClientTokenId|SignatureDoesNotMatch|InvalidSignature");

  private SecurityChecks() {}

  /**
   * The workloads have a valid key with all permissions: only wrong clocks are a reason to reject
   * it.
   */
  static Verdict authentication(History history) {
    List<String> denied =
        history.operations().stream()
            .filter(operation -> DENIED.matcher(String.valueOf(operation.error())).find())
            .filter(operation -> !metWrongClocks(operation, history))
            .map(o -> "operation %d at %s: %s".formatted(o.id(), o.node(), o.error()))
            .toList();
    return new Verdict(
        "authentication",
        history.operations().size(),
        denied.size(),
        denied.stream().limit(MAX_EXAMPLES).toList(),
        Map.of());
  }

  /**
   * No Raft log or stream segment in these folders holds a message, record or item in plain text.
   */
  static Verdict encryption(History history, List<Path> dataFolders) {
    List<String> searched =
        Stream.of(
                newest(history, call -> call instanceof Call.Send send ? send.body() : ""),
                newest(history, call -> call instanceof Call.PutRecord put ? put.data() : ""),
                newest(history, call -> call instanceof Call.TakeLease take ? take.owner() : ""))
            .flatMap(Function.identity())
            .toList();
    List<String> found =
        dataFolders.stream()
            .flatMap(data -> new DataFiles(data).logsContaining(searched).stream())
            .map(log -> "a message is in plain text in " + log)
            .toList();
    return new Verdict("encryption", searched.size(), found.size(), found, Map.of());
  }

  private static Stream<String> newest(History history, Function<Call, String> content) {
    return history.operations().reversed().stream()
        .filter(Operation::isOk)
        .map(operation -> content.apply(operation.call()))
        .filter(text -> text.length() >= SEARCHED_CHARACTERS)
        .map(text -> text.substring(0, SEARCHED_CHARACTERS))
        .limit(SEARCHED_BODIES);
  }

  private static boolean metWrongClocks(Operation operation, History history) {
    // An SDK adopts the time of a node, and keeps it until it is rejected for that.
    boolean isAhead = String.valueOf(operation.error()).contains("Signature not yet current");
    return history.faults().stream()
        .anyMatch(fault ->
            DaysPass.NAMES.contains(fault.nemesis())
                && operation.endedNanos() >= fault.injectedNanos()
                && (isAhead || operation.invokedNanos() <= fault.recoveredNanos()));
  }
}

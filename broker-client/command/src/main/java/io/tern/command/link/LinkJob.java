package io.tern.command.link;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Value;
import io.tern.command.values.CommandLimits;
import io.tern.support.CommandFailure;
import io.tern.support.Printable;
import io.tern.support.rpc.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Does one thing to each chosen queue or link, and gathers the answers. */
record LinkJob(Console console, LinkChoice choice) {
  /**
   * One refusal does not hold up the others, but fails the command, which can be repeated.
   *
   * @param verb in the past tense
   */
  Answer run(String verb, List<String> names, Function<String, Answer> work) {
    if (choice.isSingle()) {
      return work.apply(names.getFirst());
    }
    List<Answer> answers = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    ProgressBar progress = ProgressBar.on(console);
    try {
      for (int i = 0; i < names.size() && problems.size() < CommandLimits.LINK_PROBLEMS; i++) {
        try {
          answers.add(work.apply(names.get(i)));
        } catch (StatusRuntimeException refusal) {
          if (Failures.code(refusal).isEmpty()) {
            throw refusal;
          }
          problems.add(Failures.at(names.get(i), refusal).line());
        }
        progress.show(verb, answers.size(), names.size());
      }
    } finally {
      progress.end();
    }
    if (!problems.isEmpty()) {
      throw failure(
          "%s %d of %d; repeat the command when this is solved: "
              .formatted(verb, answers.size(), names.size()),
          problems);
    }
    return together(answers);
  }

  Answer together(List<Answer> answers) {
    if (choice.isSingle()) {
      return answers.getFirst();
    }
    return new Answer(
        answers.isEmpty()
            ? List.of("no links")
            : answers.stream().flatMap(each -> each.lines().stream()).toList(),
        Value.fields().with("links", answers.stream().map(Answer::document).toList()));
  }

  /** Says on standard error which queues the command has not covered, if there are any. */
  void note(String sentence, List<String> queues) {
    if (!queues.isEmpty()) {
      console
          .err()
          .println(Printable.cell("tern: note: " + sentence + ": " + String.join(", ", queues)));
    }
  }

  static CommandFailure failure(String start, List<String> problems) {
    int named = Math.min(problems.size(), CommandLimits.LINK_PROBLEMS);
    String more = problems.size() > named ? "; and " + (problems.size() - named) + " more" : "";
    return CommandFailure.refused(
        Printable.cell(start + String.join("; ", problems.subList(0, named)) + more));
  }
}

package io.tern.node.jq;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * A compiled regular expression and its backtracking matcher, which pays for every step. The JDK's
 * matcher cannot be stopped, and some patterns keep it busy for years.
 *
 * @param groupNames of the groups from 1 on; empty for a group without a name
 */
record Regex(List<Instruction> program, List<String> groupNames) {

  private static final int ANYWHERE = -1;

  /** Jumps are relative, so that parts of a program can be copied. */
  sealed interface Instruction {}

  /** Takes one character. A large class costs more steps. */
  record Take(IntPredicate accepts, int steps) implements Instruction {}

  /** Tries the first jump, and then the second. */
  record Fork(int first, int second) implements Instruction {}

  /** Notes the position as the start or end of a group. */
  record Mark(int slot) implements Instruction {}

  /** One of {@code ^ $ z b B}. */
  record Anchor(char kind) implements Instruction {}

  /** A lookahead, or a lookbehind whose program has no loop. */
  record Look(Regex inner, boolean isBehind, boolean isNegated) implements Instruction {}

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Branch(int instruction, int at, int[] marks) {}

  /** Matches without overlaps; each has start and end of the whole and of every group, or -1. */
  List<int[]> matches(int[] text, boolean all, Budget budget) {
    List<int[]> matches = new ArrayList<>();
    int[] unset = new int[2 * (groupNames.size() + 1)];
    Arrays.fill(unset, -1);
    Set<Long> failed = new HashSet<>();
    int from = 0;
    while (from <= text.length && (all || matches.isEmpty())) {
      int[] match = matchAt(text, new Branch(0, from, unset), ANYWHERE, failed, budget);
      if (match.length == 0) {
        from++;
      } else {
        matches.add(match);
        failed = new HashSet<>();
        from = Math.max(match[1], from + 1);
      }
    }
    return matches;
  }

  /**
   * A fork that was tried at a position cannot succeed there later, which also ends empty loops.
   */
  private int[] matchAt(int[] text, Branch start, int end, Set<Long> tried, Budget budget) {
    Deque<Branch> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      Branch branch = open.pop();
      int next = branch.instruction();
      int at = branch.at();
      if (next == program.size()) {
        if (end == ANYWHERE || at == end) {
          return branch.marks();
        }
        continue;
      }
      budget.spend(program.get(next) instanceof Take take ? take.steps() : 1);
      switch (program.get(next)) {
        case Take(IntPredicate accepts, _) -> {
          if (at < text.length && accepts.test(text[at])) {
            open.push(new Branch(next + 1, at + 1, branch.marks()));
          }
        }
        case Fork(int first, int second) -> {
          budget.spend(1);
          if (tried.add((long) at * program.size() + next)) {
            open.push(new Branch(next + second, at, branch.marks()));
            open.push(new Branch(next + first, at, branch.marks()));
          }
        }
        case Mark(int slot) -> {
          budget.spend(groupNames.size() / 4);
          int[] marks = branch.marks().clone();
          marks[slot] = at;
          open.push(new Branch(next + 1, at, marks));
        }
        case Look look ->
            look(look, text, branch, budget)
                .ifPresent(marks -> open.push(new Branch(next + 1, at, marks)));
        case Anchor(char kind) -> {
          if (holds(kind, text, at)) {
            open.push(new Branch(next + 1, at, branch.marks()));
          }
        }
      }
    }
    return new int[0];
  }

  /** The marks to go on with, if the assertion holds. */
  private static Optional<int[]> look(Look look, int[] text, Branch branch, Budget budget) {
    int at = branch.at();
    int first = look.isBehind() ? Math.max(0, at - look.inner().program().size()) : at;
    for (int from = first; from <= at; from++) {
      int[] marks =
          look.inner()
              .matchAt(
                  text,
                  new Branch(0, from, branch.marks()),
                  look.isBehind() ? at : ANYWHERE,
                  new HashSet<>(),
                  budget);
      if (marks.length > 0) {
        return look.isNegated() ? Optional.empty() : Optional.of(marks);
      }
    }
    return look.isNegated() ? Optional.of(branch.marks()) : Optional.empty();
  }

  private static boolean holds(char anchor, int[] text, int at) {
    return switch (anchor) {
      case '^' -> at == 0;
      case 'z' -> at == text.length;
      case '$' -> at == text.length || (at == text.length - 1 && text[at] == '\n');
      default -> (isWord(text, at - 1) != isWord(text, at)) == (anchor == 'b');
    };
  }

  private static boolean isWord(int[] text, int at) {
    return at >= 0 && at < text.length && isWord(text[at]);
  }

  static boolean isWord(int character) {
    return character == '_' || Character.isLetterOrDigit(character);
  }
}

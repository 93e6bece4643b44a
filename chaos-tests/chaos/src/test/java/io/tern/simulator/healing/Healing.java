package io.tern.simulator.healing;

import org.jspecify.annotations.Nullable;

/** The steps of {@code PartitionHealing}, each at a moment that the seed chooses. */
final class Healing {
  /** A step that is left out, to show that the simulation would notice. */
  enum Shortcut {
    NONE,
    NO_ENTRY_AFTER_THE_QUESTION,
    KEPT_VOTE_KEEPS_ITS_TERM,
    LOST_VOTE_IS_NOT_REPLACED,
    MEMBERS_OLDER_THAN_THE_CHECKPOINT
  }

  private record Question(Voter leader, Log entry) {}

  private record Answer(Voter leader, int term, Log committed) {}

  private final Voter damaged;
  private final boolean voteLost;
  private final Shortcut shortcut;
  private @Nullable Question question;
  private @Nullable Answer answer;
  private @Nullable Log fetched;

  Healing(Voter damaged, boolean voteLost, Shortcut shortcut) {
    this.damaged = damaged;
    this.voteLost = voteLost;
    this.shortcut = shortcut;
    damaged.restart();
    damaged.heals = true;
    damaged.term = voteLost ? 0 : damaged.term;
  }

  /** Goes one step, asking this peer if somebody is to be asked; true when it is healed. */
  boolean step(Voter other) {
    if (answer == null) {
      ask(other);
    } else if (fetched == null) {
      fetch(answer);
    } else {
      finish(answer, fetched);
    }
    return !damaged.heals;
  }

  private void ask(Voter other) {
    if (question != null
        && question.leader.leads
        && question.leader.committed.holds(question.entry)) {
      answer = new Answer(question.leader, question.leader.term, question.leader.committed);
      question = null;
    } else if (other.leads) {
      other.write(other.members());
      boolean waits = shortcut != Shortcut.NO_ENTRY_AFTER_THE_QUESTION;
      question = new Question(other, waits ? other.log : other.committed);
    }
  }

  private void fetch(Answer first) {
    Log newest = first.leader.committed;
    if (first.leader.heals) {
      answer = null;
      return;
    }
    fetched = newest;
    if (newest.index > first.committed.index
        && shortcut != Shortcut.MEMBERS_OLDER_THAN_THE_CHECKPOINT) {
      answer = null;
    }
  }

  private void finish(Answer last, Log checkpoint) {
    Shortcut leavesTheVote =
        voteLost ? Shortcut.LOST_VOTE_IS_NOT_REPLACED : Shortcut.KEPT_VOTE_KEEPS_ITS_TERM;
    int term = Math.max(last.term, checkpoint.term);
    if (damaged.term < term && shortcut != leavesTheVote) {
      damaged.term = term;
      damaged.vote = damaged.peer;
    }
    damaged.beginFrom(checkpoint, last.committed);
  }
}

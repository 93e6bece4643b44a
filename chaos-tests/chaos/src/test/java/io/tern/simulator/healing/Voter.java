package io.tern.simulator.healing;

import io.tern.simulator.healing.Log.Members;
import java.util.Arrays;

/** One replica by the rules of Raft. A former member stays, and believes what it heard last. */
final class Voter {
  private static final int NOBODY = -1;

  final int peer;
  private final HealingSimulation world;
  private final int[] acknowledged = new int[HealingSimulation.PEERS];

  int term;
  int vote = NOBODY;
  Log log;
  Log committed;
  boolean leads;
  boolean heals;

  /** Counts its starts: an answer reaches only the process that asked. */
  int life;

  private int votes;

  /** The members that healing wrote down. They hold until an entry names newer ones. */
  private Log told;

  private Log checkpoint;

  Voter(int peer, Log first, HealingSimulation world) {
    this.peer = peer;
    this.world = world;
    this.log = first;
    this.committed = first;
    this.told = first;
    this.checkpoint = first;
  }

  Members members() {
    boolean newer = log.index > told.index && !log.members.equals(checkpoint.members);
    boolean passed = log.index > told.index && told.index >= checkpoint.index;
    return newer || passed ? log.members : told.members;
  }

  void restart() {
    life++;
    leads = false;
    votes = 0;
  }

  void beginFrom(Log fetched, Log withMembers) {
    log = fetched;
    committed = fetched;
    checkpoint = fetched;
    told = withMembers;
    heals = false;
  }

  void campaign() {
    if (leads || !members().include(peer)) {
      return;
    }
    int asked = ++term;
    Log shown = log;
    vote = peer;
    votes = 1 << peer;
    world.askMembers(this, other -> other.votes(asked, peer, shown), other -> count(asked, other));
  }

  private boolean votes(int inTerm, int candidate, Log shown) {
    hearOf(inTerm);
    boolean grants =
        inTerm == term && (vote == NOBODY || vote == candidate) && !shown.isBehind(log);
    vote = grants ? candidate : vote;
    return grants;
  }

  private void count(int inTerm, Voter other) {
    if (inTerm != term || leads || votes == 0) {
      return;
    }
    votes |= 1 << other.peer;
    if (members().agreeBy(votes)) {
      leads = true;
      Arrays.fill(acknowledged, 0);
      world.elected(this);
      write(members());
    }
  }

  /** As the leader, appends an entry and sends it out. */
  void write(Members members) {
    Log sent = new Log(log, term, members);
    Log known = committed;
    log = sent;
    acknowledged[peer] = sent.index;
    world.askMembers(this, other -> other.takes(sent, known), other -> acknowledge(sent, other));
  }

  private boolean takes(Log sent, Log known) {
    hearOf(sent.term);
    if (sent.term < term) {
      return false;
    }
    votes = 0;
    if (!log.holds(sent)) {
      if (!sent.holds(checkpoint)) {
        return false;
      }
      log = sent;
    }
    committed = known.index > committed.index ? known : committed;
    return true;
  }

  private void acknowledge(Log sent, Voter other) {
    if (!leads || sent.term != term) {
      return;
    }
    acknowledged[other.peer] = Math.max(acknowledged[other.peer], sent.index);
    int having = 0;
    for (int each = 0; each < acknowledged.length; each++) {
      having |= acknowledged[each] >= sent.index ? 1 << each : 0;
    }
    if (sent.index > committed.index && members().agreeBy(having)) {
      committed = sent;
      world.committed(sent);
      if (isSettled() && members().areJoint()) {
        write(new Members(members().after(), members().after()));
      }
    }
  }

  /** It leads, has committed in its term, and its members are committed too. */
  boolean isSettled() {
    return leads && committed.term == term && committed.members.equals(members());
  }

  private void hearOf(int otherTerm) {
    if (otherTerm > term) {
      term = otherTerm;
      vote = NOBODY;
      leads = false;
      votes = 0;
    }
  }
}

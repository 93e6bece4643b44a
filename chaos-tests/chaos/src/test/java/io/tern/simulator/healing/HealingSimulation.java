package io.tern.simulator.healing;

import io.tern.simulator.healing.Healing.Shortcut;
import io.tern.simulator.healing.Log.Members;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One history of a partition from one seed: messages come late or never, the network splits,
 * members change, replicas lose log and vote. It fails at two leaders in a term, or a lost
 * committed entry.
 */
final class HealingSimulation {
  static final int PEERS = 5;
  private static final int STEPS = 1_500;
  private static final int MESSAGES_UNDER_WAY = 30;

  /** What a history went through, so that an idle one proves nothing. */
  record Tally(long elections, long changes, long healings) {
    Tally and(Tally other) {
      return new Tally(
          elections + other.elections, changes + other.changes, healings + other.healings);
    }
  }

  private record Message(Voter from, Voter to, Runnable arrival) {}

  private final long seed;
  private final Shortcut shortcut;
  private final SplittableRandom random;
  private final List<Voter> voters = new ArrayList<>();
  private final List<Message> messages = new ArrayList<>();
  private final List<Healing> healings = new ArrayList<>();
  private final Set<Integer> ledTerms = new HashSet<>();
  private Log committed = new Log(null, 0, new Members(0b111, 0b111));
  private int oneSide;
  private int changes;
  private int healed;

  HealingSimulation(long seed, Shortcut shortcut) {
    this.seed = seed;
    this.shortcut = shortcut;
    this.random = new SplittableRandom(seed);
    for (int peer = 0; peer < PEERS; peer++) {
      voters.add(new Voter(peer, committed, this));
    }
  }

  Tally run() {
    // Each history has odds of its own: what is rare in one is usual in another.
    int[] odds = random.ints(6, 2, 9).map(power -> 1 << power).toArray();
    for (int step = 0; step < STEPS; step++) {
      deliver();
      sometimes(odds[0] * 2, Voter::campaign);
      sometimes(odds[1] / 2, this::lead);
      sometimes(odds[2] * 2, this::damage);
      sometimes(odds[3] / 4, other -> healings.removeIf(healing -> step(healing, other)));
      sometimes(odds[4] * 2, _ -> split());
      sometimes(odds[5] * 8, Voter::restart);
    }
    return new Tally(ledTerms.size(), changes, healed);
  }

  /** Each peer is on the far side with a chance of one in four. */
  private void split() {
    int half = random.nextInt(1 << PEERS);
    oneSide = half & random.nextInt(1 << PEERS);
  }

  private void sometimes(int oneIn, Consumer<Voter> act) {
    if (random.nextInt(oneIn) == 0) {
      Voter voter = voters.get(random.nextInt(PEERS));
      if (!voter.heals) {
        act.accept(voter);
      }
    }
  }

  private boolean step(Healing healing, Voter other) {
    boolean done = healing.step(other);
    healed += done ? 1 : 0;
    return done;
  }

  private void lead(Voter voter) {
    int wanted = random.nextInt(1 << PEERS) | 1 << voter.peer;
    if (voter.isSettled() && !voter.members().areJoint() && Integer.bitCount(wanted) >= 3) {
      changes++;
      voter.write(new Members(voter.members().after(), wanted));
    } else if (voter.leads) {
      voter.write(voter.members());
    }
  }

  /** A second one at the same time is rare, since two of three wait for ever. */
  private void damage(Voter voter) {
    if (healings.isEmpty() || random.nextInt(50) == 0) {
      healings.add(new Healing(voter, random.nextBoolean(), shortcut));
    }
  }

  private void deliver() {
    for (int attempt = 0; attempt < 4 && !messages.isEmpty(); attempt++) {
      int place = random.nextInt(messages.size());
      Message message = messages.get(place);
      if (!message.to.heals
          && ((oneSide >> message.from.peer ^ oneSide >> message.to.peer) & 1) == 0) {
        messages.remove(place).arrival.run();
      }
    }
  }

  private void send(Voter from, Voter to, Runnable arrival) {
    if (messages.size() == MESSAGES_UNDER_WAY) {
      messages.remove(random.nextInt(MESSAGES_UNDER_WAY));
    }
    messages.add(new Message(from, to, arrival));
  }

  /** Sends a request to each member that the asker knows, and a yes back to it. */
  void askMembers(Voter asker, Predicate<Voter> request, Consumer<Voter> yes) {
    int life = asker.life;
    for (Voter other : voters) {
      Runnable answer =
          () -> {
            if (asker.life == life) {
              yes.accept(other);
            }
          };
      if (other.peer != asker.peer && asker.members().include(other.peer)) {
        send(
            asker,
            other,
            () -> {
              if (request.test(other)) {
                send(other, asker, answer);
              }
            });
      }
    }
  }

  void elected(Voter leader) {
    require(ledTerms.add(leader.term), "two leaders in one term");
    require(
        leader.term < committed.term || leader.log.holds(committed),
        "a leader lacks a committed entry");
  }

  void committed(Log log) {
    require(log.holds(committed) || committed.holds(log), "a committed entry was replaced");
    committed = log.index > committed.index ? log : committed;
  }

  private void require(boolean holds, String violation) {
    if (!holds) {
      throw new AssertionError("Seed " + seed + ": " + violation);
    }
  }
}

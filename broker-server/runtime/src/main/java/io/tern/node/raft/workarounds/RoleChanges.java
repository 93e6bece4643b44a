package io.tern.node.raft.workarounds;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ServerImplUtils;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;

/**
 * Lets a partition elect a leader while a replica gains or loses its vote. Ratis has no API for
 * these corrections, hence the reflection; see docs/design/cluster.md.
 */
public final class RoleChanges {
  private RoleChanges() {}

  /**
   * Called before a new leader connects to its listeners. Ratis fails if the joint configuration
   * has a replica both as a voter and as a listener, so only the voter is kept. No majority
   * changes.
   */
  public static void prepareLeader(RaftConfiguration members) {
    Predicate<RaftPeer> onlyListens = peer -> members.getPeer(peer.getId()) == null;
    if (members.getAllPeers(RaftPeerRole.LISTENER).stream().allMatch(onlyListens)) {
      return;
    }
    RaftConfiguration corrected =
        ServerImplUtils.newRaftConfiguration(
            List.copyOf(members.getCurrentPeers()),
            members.getCurrentPeers(RaftPeerRole.LISTENER).stream().filter(onlyListens).toList(),
            members.getLogEntryIndex(),
            List.copyOf(members.getPreviousPeers()),
            members.getPreviousPeers(RaftPeerRole.LISTENER).stream().filter(onlyListens).toList());
    try {
      for (String name : List.of("conf", "oldConf")) {
        Field field = open(members.getClass().getDeclaredField(name));
        field.set(members, field.get(corrected));
      }
    } catch (ReflectiveOperationException changed) {
      throw unsupported(changed);
    }
  }

  /**
   * Called before Ratis decides on a vote. It grants none as a listener, or after a start in the
   * middle of a change, until a leader has reached it. But the only other voter cannot lead without
   * that vote. It is safe, because that candidate has every committed entry.
   */
  public static void prepareVote(RaftServer.Division replica, RaftPeerId candidate) {
    RaftConfiguration members = replica.getRaftConf();
    List<RaftPeerId> others =
        members.getAllPeers(RaftPeerRole.FOLLOWER).stream()
            .map(RaftPeer::getId)
            .filter(id -> !id.equals(replica.getId()))
            .toList();
    if (!others.equals(List.of(candidate)) || !hasStarted(replica)) {
      return;
    }
    try {
      // Ratis changes roles under this lock.
      synchronized (replica) {
        Class<?> type = replica.getClass();

        if (replica.getInfo().isListener()) {
          becomeFollower(replica, "asked for a vote");
        } else if (replica.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
          open(type.getDeclaredMethod("startAsPeer", RaftPeerRole.class))
              .invoke(replica, RaftPeerRole.FOLLOWER);
        }
      }
    } catch (ReflectiveOperationException changed) {
      throw unsupported(changed);
    }
  }

  /**
   * Called before Ratis takes entries. To promote a listener, Ratis waits for its election timer to
   * stop while it holds a lock that the timer needs. Changing the role first keeps the timer
   * running.
   */
  public static void preparePromotion(
      RaftServer.Division replica, AppendEntriesRequestProto append) {
    ByteString self = replica.getId().toByteString();
    boolean promotes =
        replica.getInfo().isListener()
            && append.getEntriesList().stream()
                .filter(LogEntryProto::hasConfigurationEntry)
                .map(LogEntryProto::getConfigurationEntry)
                .reduce((_, later) -> later)
                .filter(members -> members.getOldPeersCount() == 0)
                .filter(members ->
                    members.getPeersList().stream().anyMatch(voter -> voter.getId().equals(self)))
                .isPresent();
    if (promotes && hasStarted(replica)) {
      synchronized (replica) {
        if (replica.getInfo().isListener()
            && append.getLeaderTerm() >= replica.getInfo().getCurrentTerm()) {
          becomeFollower(replica, "promoted");
        }
      }
    }
  }

  private static void becomeFollower(RaftServer.Division replica, String reason) {
    try {
      open(replica.getClass().getDeclaredMethod("setRole", RaftPeerRole.class, Object.class))
          .invoke(replica, RaftPeerRole.FOLLOWER, reason);
    } catch (ReflectiveOperationException changed) {
      throw unsupported(changed);
    }
  }

  /**
   * Whether Ratis has given the replica its first role. An earlier change of role fails its start.
   */
  public static boolean hasStarted(RaftServer.Division replica) {
    return ((AtomicBoolean) RatisInternals.field(replica, "startComplete")).get();
  }

  private static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }

  private static IllegalStateException unsupported(ReflectiveOperationException cause) {
    return new IllegalStateException(
        "Cannot change a replica's role in this version of Ratis", cause);
  }
}

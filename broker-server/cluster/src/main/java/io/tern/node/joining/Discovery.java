package io.tern.node.joining;

import io.tern.node.config.Member;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.peers.PeerClient;
import io.tern.proto.peer.GreetAnswer;
import io.tern.state.limits.ClusterLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the other members by a DNS name that leads to all nodes, at the first start only: what it
 * finds stays in the data folder. {@link Joining} goes on with it as with a list that somebody
 * wrote. Why so: docs/design/cluster.md.
 */
public final class Discovery {
  private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);

  private final TernConfig config;
  private final TernConfig.Lookup lookup;
  private final NodeFolder folder;
  private final WallClock clock;
  private volatile String chooser = "";

  private Discovery(
      TernConfig config, TernConfig.Lookup lookup, NodeFolder folder, WallClock clock) {
    this.config = config;
    this.lookup = lookup;
    this.folder = folder;
    this.clock = clock;
  }

  /**
   * The configuration with its members. Returns at once when they are given or were found before;
   * otherwise it waits for a cluster, or for as many nodes as a new one begins with.
   *
   * @throws IOException with one clear line when another node has this one's name
   */
  public static TernConfig complete(
      TernConfig config, NodeFolder folder, Consumer<String> reasons, WallClock clock)
      throws IOException {
    if (config.lookup() == null) {
      return config;
    }
    if (folder.members().isEmpty()) {
      folder.remember(new Discovery(config, config.lookup(), folder, clock).find(reasons));
    }
    return config.withMembers(folder.members());
  }

  private List<Member> find(Consumer<String> reasons) throws IOException {
    PeerClient peers = new PeerClient(config.security().tls(), clock);
    GreetingService answers = new GreetingService(folder, this::introduction);
    try (Greetings greetings = new Greetings(config, folder, answers, peers, reasons, clock)) {
      DiscoveryVerdict.Seeker seeker =
          new DiscoveryVerdict.Seeker(
              config.self(),
              folder.disk(),
              folder.enrolment().filter(known -> known.dataPartitions() > 0).isPresent(),
              lookup);
      while (true) {
        Set<String> addresses = addresses();
        List.copyOf(peers.known()).stream()
            .filter(known -> !addresses.contains(known))
            .forEach(peers::forget);
        addresses.forEach(address -> peers.know(address, address));
        Map<String, GreetAnswer> told = greetings.exchange(addresses);
        switch (DiscoveryVerdict.of(seeker, addresses.size(), told.values())) {
          case DiscoveryVerdict.Found found -> {
            LOG.info(
                "found dns={} members={}",
                lookup.name(),
                found.members().stream().map(Member::text).toList());
            return found.members();
          }
          case DiscoveryVerdict.Waiting waiting -> {
            chooser = waiting.chooser();
            greetings.pause(waiting.reason());
          }
          case DiscoveryVerdict.NameTaken taken -> throw new IOException(taken.reason());
        }
      }
    }
  }

  private GreetAnswer introduction() {
    return GreetAnswer.newBuilder().setMember(config.self().text()).setChooser(chooser).build();
  }

  /** Where the name leads now, each as host:port; nowhere while DNS does not know it. */
  private Set<String> addresses() {
    try {
      return Stream.of(InetAddress.getAllByName(lookup.name()))
          .limit(ClusterLimits.NODES)
          .map(address -> address.getHostAddress() + ":" + config.self().peerPort())
          .collect(Collectors.toCollection(TreeSet::new));
    } catch (UnknownHostException notYet) {
      return Set.of();
    }
  }
}

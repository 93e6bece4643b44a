package io.tern.node.identity;

import io.tern.node.memory.BoundedMaps;
import io.tern.state.limits.ClusterLimits;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host names of other nodes, for the channels of both ports. A name keeps its last
 * addresses while lookups fail, because gRPC closes a working connection when its resolver fails.
 */
public final class PeerNames {

  /** Two ports for each node. */
  private static final int REMEMBERED = 2 * ClusterLimits.NODES;

  /** Asks the name server, and may block. */
  @FunctionalInterface
  public interface Lookup {
    List<SocketAddress> find(String host, int port) throws UnknownHostException;
  }

  private final Lookup lookup;
  private final Map<String, List<SocketAddress>> known = BoundedMaps.of(REMEMBERED);

  public PeerNames(Lookup lookup) {
    this.lookup = lookup;
  }

  /** Uses the operating system's resolver. */
  public static PeerNames system() {
    return new PeerNames((host, port) ->
        Stream.of(InetAddress.getAllByName(host))
            .<SocketAddress>map(address -> new InetSocketAddress(address, port))
            .toList());
  }

  /**
   * Begins to resolve host:port for one channel. Known addresses are reported at once.
   *
   * @param found gets the addresses whenever they change
   * @param unknown gets the failure of a name that has never been resolved
   * @return looks the name up again, unless a lookup is running; it does not block
   */
  public Runnable follow(
      String target,
      Executor blocking,
      Consumer<List<SocketAddress>> found,
      Consumer<UnknownHostException> unknown) {
    Follower follower = new Follower(target, blocking, found, unknown);
    follower.report();
    follower.run();
    return follower;
  }

  /** The lookups of one channel, one at a time. */
  private final class Follower implements Runnable {

    private final String target;
    private final Executor blocking;
    private final Consumer<List<SocketAddress>> found;
    private final Consumer<UnknownHostException> unknown;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile @Nullable List<SocketAddress> reported;

    Follower(
        String target,
        Executor blocking,
        Consumer<List<SocketAddress>> found,
        Consumer<UnknownHostException> unknown) {
      this.target = target;
      this.blocking = blocking;
      this.found = found;
      this.unknown = unknown;
    }

    @Override
    public void run() {
      if (running.compareAndSet(false, true)) {
        blocking.execute(this::lookUp);
      }
    }

    private void lookUp() {
      int colon = target.lastIndexOf(':');
      UnknownHostException failure = null;
      try {
        known.put(
            target,
            lookup.find(target.substring(0, colon), Integer.parseInt(target.substring(colon + 1))));
      } catch (UnknownHostException unresolved) {
        failure = unresolved;
      } finally {
        report();
        running.set(false);
      }
      if (failure != null && reported == null) {
        unknown.accept(failure);
      }
    }

    void report() {
      List<SocketAddress> addresses = known.get(target);
      if (addresses != null && !addresses.equals(reported)) {
        reported = addresses;
        found.accept(addresses);
      }
    }
  }
}

package io.tern.chaos;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds loopback ports nobody listens on, each once: clusters of other tests may be about to start.
 */
public final class FreePorts {
  // Below the range from which the kernel takes ports for outgoing connections: a killed node must
  // find its ports free again, whatever the clients did meanwhile. Each process that tests run in
  // at a time has its own.
  private static final int PORTS = 5_000;
  private static final int LOWEST_PORT =
      12_000 + PORTS * ((Integer.getInteger("tern.test.fork", 1) - 1) % 4);
  private static final int MAX_ATTEMPTS = 10_000;
  private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

  private FreePorts() {}

  public static List<Integer> find(int count) {
    Random random = new Random();
    Set<Integer> found = new LinkedHashSet<>();
    for (int attempt = 0; attempt < MAX_ATTEMPTS && found.size() < count; attempt++) {
      int port = LOWEST_PORT + random.nextInt(PORTS);
      if (isFree(port) && GIVEN.add(port)) {
        found.add(port);
      }
    }
    if (found.size() < count) {
      throw new IllegalStateException("found only " + found.size() + " free ports of " + count);
    }
    return List.copyOf(found);
  }

  private static boolean isFree(int port) {
    try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return probe.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}

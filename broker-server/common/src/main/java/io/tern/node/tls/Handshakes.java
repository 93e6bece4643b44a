package io.tern.node.tls;

import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Keeps the cost of TLS handshakes off the event loops, where it would delay Raft's heartbeats. */
final class Handshakes {
  private static final int MAX_WAITING = 1_024;
  private static final int BUFFER_BYTES = 64 * 1_024;

  private Handshakes() {}

  /** Threads for handshakes. When too many wait, the event loop computes and so stops reading. */
  static Executor newExecutor() {
    int threads = Runtime.getRuntime().availableProcessors();
    ThreadPoolExecutor executor =
        new ThreadPoolExecutor(
            threads,
            threads,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().daemon().name("tls-handshake-", 0).factory(),
            new ThreadPoolExecutor.CallerRunsPolicy());
    executor.allowCoreThreadTimeOut(true);
    return executor;
  }

  /**
   * Runs both sides of a mutual handshake in memory. The first one in a JVM loads and initializes
   * so much that it can take longer than the election timeout.
   */
  static void warmUp(SSLContext context) throws SSLException {
    SSLEngine client = context.createSSLEngine();
    client.setUseClientMode(true);
    SSLEngine server = context.createSSLEngine();
    server.setUseClientMode(false);
    server.setNeedClientAuth(true);
    ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    boolean hasAdvanced = true;
    while (hasAdvanced) {
      hasAdvanced = advance(client, toClient, toServer) || advance(server, toServer, toClient);
    }
  }

  private static boolean advance(SSLEngine engine, ByteBuffer in, ByteBuffer out)
      throws SSLException {
    Runnable task = engine.getDelegatedTask();
    if (task != null) {
      task.run();
      return true;
    }
    if (engine.wrap(ByteBuffer.allocate(0), out).bytesProduced() > 0) {
      return true;
    }
    int consumed = engine.unwrap(in.flip(), ByteBuffer.allocate(BUFFER_BYTES)).bytesConsumed();
    in.compact();
    return consumed > 0;
  }
}

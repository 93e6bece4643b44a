package io.tern.node.training;

import io.tern.client.ClusterTrust;
import io.tern.client.TernClient;
import io.tern.command.bench.MessageCycle;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Load on nodes whose JVM records profiles. It comes from a process of its own: in theirs, the
 * clients' classes would go into the cache, and their habits into the profiles of shared code.
 */
public final class TrainingLoad {
  /** What the nodes have to know as the key of their owner. */
  public static final String ACCESS_KEY = "training";

  private static final String SECRET_VARIABLE = "TRAINING_SECRET";
  private static final int CALLERS = 18;
  private static final int STREAMED_MESSAGES = 40;
  private static final int SPARE_SECONDS = 180;

  private TrainingLoad() {}

  /**
   * Loads nodes of this machine that serve both TLS and plaintext, and returns when that is over.
   */
  public static void run(List<TernConfig> nodes, Path authority, int seconds)
      throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+NeverActAsServerClassMachine",
            "-Xmx128m",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dhttp.maxConnections=" + CALLERS,
            "--class-path=" + System.getProperty("java.class.path"),
            TrainingLoad.class.getName(),
            addresses(nodes, TernConfig.Listen::port),
            addresses(nodes, TernConfig.Listen::grpcPort),
            nodes.getFirst().identity().region(),
            Integer.toString(seconds),
            authority.toString());
    String secret = nodes.getFirst().security().access().rootSecret();
    command.environment().put(SECRET_VARIABLE, secret);
    Process clients = command.inheritIO().start();
    try {
      if (!clients.waitFor((long) seconds + SPARE_SECONDS, TimeUnit.SECONDS)
          || clients.exitValue() != 0) {
        throw new IOException("The clients of the training failed.");
      }
    } finally {
      clients.destroyForcibly();
    }
  }

  private static String addresses(List<TernConfig> nodes, ToIntFunction<TernConfig.Listen> port) {
    return nodes.stream()
        .map(node -> "127.0.0.1:" + port.applyAsInt(node.listen()))
        .collect(Collectors.joining(","));
  }

  /** The process that {@link #run} starts. */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException, GeneralSecurityException {
    String secret = System.getenv().getOrDefault(SECRET_VARIABLE, "");
    WallClock clock = WallClock.system();
    trust(Path.of(arguments[4]));
    List<String> addresses = List.of(arguments[0].split(",", -1));
    SignedCalls owner =
        new SignedCalls(
            "http://" + addresses.getFirst() + "/",
            new Credentials(ACCESS_KEY, secret, arguments[2], ""),
            clock);
    Exercises exercises = new Exercises(owner);
    Credentials user = Exercises.user(owner);
    List<SignedCalls> nodes = new ArrayList<>(List.of(owner));
    addresses.stream()
        .skip(1)
        .forEach(each -> nodes.add(new SignedCalls("https://" + each + "/", user, clock)));
    try (TernClient client =
            TernClient.builder()
                .endpoints(arguments[1].split(",", -1))
                .accessKey(ACCESS_KEY, secret)
                .build();
        ExecutorService threads = Executors.newFixedThreadPool(CALLERS)) {
      MessageCycle streams =
          new MessageCycle(
              client,
              exercises.url(Exercises.STREAMED_QUEUE),
              new MessageCycle.Shape(1, 1, STREAMED_MESSAGES, Exercises.BODY_CHARACTERS, 0));
      long endNanos =
          clock.monotonicNanos() + TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[3]));
      // All exercises at once: a profile ends when its method is compiled, and lacks what came
      // later.
      List<Callable<Integer>> callers = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        SignedCalls node = nodes.get(i % nodes.size());
        Exercises.Exercise exercise =
            exercises.all().get(i / nodes.size() % exercises.all().size());
        callers.add(() -> repeat(exercise, node, endNanos));
      }
      int rounds = 0;
      for (Future<Integer> caller : threads.invokeAll(callers)) {
        rounds += caller.get();
      }
      System.out.printf(
          "trained nodes=%s rounds=%s lost=%s%n", nodes.size(), rounds, streams.finish());
    }
  }

  private static void trust(Path authority) throws GeneralSecurityException {
    TrustManager trust = ClusterTrust.trusting(ClusterTrust.read(authority));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {trust}, null);
    SSLContext.setDefault(context);
  }

  /** An election on a busy machine may fail a round; an exercise that never works is broken. */
  private static int repeat(Exercises.Exercise exercise, SignedCalls node, long endNanos)
      throws IOException {
    int rounds = 0;
    while (rounds == 0 || node.clock().monotonicNanos() - endNanos < 0) {
      boolean isLastTry = node.clock().monotonicNanos() - endNanos >= 0;
      try {
        exercise.run(node);
        rounds++;
      } catch (IOException failure) {
        if (rounds == 0 && isLastTry) {
          throw failure;
        }
      }
    }
    return rounds;
  }
}

package clientload;

import io.tern.client.TernClient;
import io.tern.command.bench.Latencies;
import io.tern.command.bench.MessageCycle;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.DeleteQueueRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The load generator that uses the Java client, beside sqsload, which speaks HTTP: the load of
 * {@code tern bench} with an account of the servers' CPU time. bench.sh builds it and bench.py runs
 * it; it prints one line of JSON with the names that sqsload uses.
 *
 * <pre>
 * clientload.ClientLoad cycle|calls --url HOST:GRPC_PORT,... --queue NAME --pid PID,... --messages N
 *     --duration SECONDS --warmup SECONDS [--rate MESSAGES_A_SECOND] [--body BYTES]
 * </pre>
 */
public final class ClientLoad {
  private static final String BODY_BYTES = "256";

  private ClientLoad() {}

  public static void main(String[] arguments) throws InterruptedException {
    Map<String, String> options = options(arguments);
    List<Integer> pids =
        Arrays.stream(options.get("pid").split(",")).map(Integer::valueOf).toList();
    int messages = Integer.parseInt(options.get("messages"));
    int perSecond = Integer.parseInt(options.getOrDefault("rate", "0"));
    int bodyBytes = Integer.parseInt(options.getOrDefault("body", BODY_BYTES));
    MessageCycle.Shape shape = new MessageCycle.Shape(1, 1, messages, bodyBytes, perSecond);
    TernClient.Builder builder =
        TernClient.builder().endpoints(options.get("url").split(",")).accessKey("test", "test");
    String authority = System.getenv("TERN_CA");
    try (TernClient client =
        (authority == null ? builder : builder.tls(Path.of(authority))).build()) {
      String queueUrl =
          client
              .call(
                  SqsGrpc.getCreateQueueMethod(),
                  CreateQueueRequest.newBuilder().setQueueName(options.get("queue")).build())
              .getQueueUrl();
      System.out.println(
          arguments[0].equals("calls")
              ? SingleCalls.run(client, queueUrl, shape, Double.parseDouble(options.get("duration")))
              : cycle(new MessageCycle(client, queueUrl, shape), options, pids));
      client.call(
          SqsGrpc.getDeleteQueueMethod(),
          DeleteQueueRequest.newBuilder().setQueueUrl(queueUrl).build());
    }
  }

  private static String cycle(MessageCycle cycle, Map<String, String> options, List<Integer> pids)
      throws InterruptedException {
    pass(options.get("warmup"));
    Account before = Account.read(pids);
    cycle.measure(true);
    pass(options.get("duration"));
    cycle.measure(false);
    Account used = Account.read(pids).minus(before);
    long lost = cycle.finish();
    return "{" + counts(cycle, lost, used.seconds()) + costs(cycle, used) + "}";
  }

  private static Map<String, String> options(String[] arguments) {
    Map<String, String> options = new HashMap<>();
    for (int i = 1; i + 1 < arguments.length; i += 2) {
      options.put(arguments[i].substring(2), arguments[i + 1]);
    }
    List<String> needed = List.of("url", "queue", "pid", "messages", "duration", "warmup");
    if (!options.keySet().containsAll(needed) || !arguments[0].matches("cycle|calls")) {
      throw new IllegalArgumentException("usage: cycle or calls, with a value for each of " + needed);
    }
    return options;
  }

  private static void pass(String seconds) throws InterruptedException {
    Thread.sleep((long) (1_000 * Double.parseDouble(seconds)));
  }

  private static String counts(MessageCycle cycle, long lost, double seconds) {
    long messages = cycle.deletions().count();
    return String.format(
        Locale.ROOT,
        "\"mode\":\"client-cycle\",\"rate\":0,\"seconds\":%.2f,\"ended_early\":0,\"msgs\":%d"
            + ",\"msgs_per_s\":%.0f,\"errors\":%d,\"entry_failures\":0,\"unanswered\":0"
            + ",\"duplicates\":%d,\"lost\":%d,\"first_error\":\"%s\",\"send_us\":%s"
            + ",\"end_to_end_us\":%s",
        seconds,
        messages,
        messages / seconds,
        cycle.errors(),
        cycle.duplicates(),
        lost,
        cycle.firstError().replaceAll("[\"\\\\\\p{Cntrl}]", " "),
        latencies(cycle.sends()),
        latencies(cycle.deliveries()));
  }

  private static String latencies(Latencies latencies) {
    return String.format(
        Locale.ROOT,
        "{\"n\":%d,\"p50\":%d,\"p99\":%d,\"max\":%d}",
        latencies.count(),
        latencies.quantileMicros(0.5),
        latencies.quantileMicros(0.99),
        latencies.longestMicros());
  }

  private static String costs(MessageCycle cycle, Account used) {
    double thousands = Math.max(1, cycle.deletions().count()) / 1_000.0;
    return String.format(
        Locale.ROOT,
        ",\"server_cpu_s\":%.2f,\"server_cpu_s_per_1k_msgs\":%.4f,\"server_cores\":%.2f"
            + ",\"client_cpu_s_per_1k_msgs\":%.4f,\"client_cores\":%.2f,\"host_busy_cores\":%.2f",
        used.serverSeconds(),
        used.serverSeconds() / thousands,
        used.serverSeconds() / used.seconds(),
        used.ownSeconds() / thousands,
        used.ownSeconds() / used.seconds(),
        used.hostSeconds() / used.seconds());
  }
}

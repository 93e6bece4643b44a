package io.tern.command.bench;

import io.tern.client.TernClient;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.Seconds;
import io.tern.command.values.Stopwatch;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.DeleteQueueRequest;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine;

/** {@code tern bench}. */
@CommandLine.Command(
    name = "bench",
    description = {
      "Measures the throughput and latency of a cluster.",
      "Creates a temporary queue, then sends, receives and deletes messages as fast as the"
          + " cluster allows, or at the rate that you set with --rate. The queue is deleted at"
          + " the end."
    },
    footer = {
      "  tern bench",
      "  tern bench --producers 4 --consumers 4 --time 20s",
      "  tern bench --rate 1000 --size 4096 --output json"
    })
public final class BenchCommand implements Callable<Integer> {
  private static final long STEP_MILLIS = 250;

  private final Console console;

  @CommandLine.Option(
      names = "--time",
      paramLabel = "TIME",
      defaultValue = "10s",
      converter = Seconds.Converter.class,
      description = "How long to measure, up to 1h (default: 10s).")
  private Seconds time = new Seconds(10);

  @CommandLine.Option(
      names = "--warm-up",
      paramLabel = "TIME",
      defaultValue = "3s",
      converter = Seconds.Converter.class,
      description = "How long to run the load before measuring starts (default: 3s).")
  private Seconds warmUp = new Seconds(3);

  @CommandLine.Option(
      names = "--producers",
      paramLabel = "N",
      defaultValue = "1",
      description = "The number of streams that send, up to 100 (default: 1).")
  private int producers = 1;

  @CommandLine.Option(
      names = "--consumers",
      paramLabel = "N",
      defaultValue = "1",
      description = "The number of streams that receive, up to 100 (default: 1).")
  private int consumers = 1;

  @CommandLine.Option(
      names = "--in-cycle",
      paramLabel = "N",
      defaultValue = "1000",
      description =
          "How many messages may be sent but not yet deleted at any time. A lower number"
              + " reduces both latency and throughput (default: 1000).")
  private int inCycle = 1_000;

  @CommandLine.Option(
      names = "--size",
      paramLabel = "BYTES",
      defaultValue = "256",
      description = "The message size in bytes, from 64 to 262144 (default: 256).")
  private int size = 256;

  @CommandLine.Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "0",
      description = "Messages to send per second. If you omit it, as many as possible are sent.")
  private int rate;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public BenchCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    MessageCycle.Shape shape = shape();
    return client.ask(
        console,
        session -> {
          String url = create(session);
          AtomicBoolean deleted = new AtomicBoolean();
          Runnable delete =
              () -> {
                if (deleted.compareAndSet(false, true)) {
                  session
                      .sqs()
                      .deleteQueue(DeleteQueueRequest.newBuilder().setQueueUrl(url).build());
                }
              };
          // Whoever interrupts the command wants no queue left behind either.
          Thread interrupted = new Thread(delete, "bench-end");
          Runtime.getRuntime().addShutdownHook(interrupted);
          TernClient.Builder streaming =
              TernClient.builder().endpoints(client.addresses()).credentials(client.transport());
          client.credentials().sign(streaming);
          try (TernClient streams = streaming.build()) {
            return measure(streams, url, shape);
          } finally {
            delete.run();
            Runtime.getRuntime().removeShutdownHook(interrupted);
          }
        });
  }

  private MessageCycle.Shape shape() {
    within("--time", time.count(), 1, CommandLimits.BENCH_SECONDS);
    within("--warm-up", warmUp.count(), 0, CommandLimits.BENCH_SECONDS);
    within("--producers", producers, 1, CommandLimits.BENCH_STREAMS);
    within("--consumers", consumers, 1, CommandLimits.BENCH_STREAMS);
    within("--in-cycle", inCycle, 1, CommandLimits.BENCH_MESSAGES);
    within("--size", size, CommandLimits.BENCH_LEAST_BYTES, CommandLimits.BENCH_BYTES);
    within("--rate", rate, 0, CommandLimits.MESSAGES);
    if ((long) inCycle * size > CommandLimits.BENCH_BYTES_HELD) {
      throw CommandFailure.usage(
          "--in-cycle multiplied by --size must be at most " + CommandLimits.BENCH_BYTES_HELD);
    }
    return new MessageCycle.Shape(producers, consumers, inCycle, size, rate);
  }

  private static void within(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw CommandFailure.usage(option + " must be from " + least + " to " + most);
    }
  }

  private static String create(Session session) {
    String name = "tern-bench-" + UUID.randomUUID();
    return session
        .sqs()
        .createQueue(CreateQueueRequest.newBuilder().setQueueName(name).build())
        .getQueueUrl();
  }

  private Answer measure(TernClient streams, String url, MessageCycle.Shape shape) {
    ProgressBar progress = ProgressBar.on(console);
    try {
      MessageCycle cycle = new MessageCycle(streams, url, shape);
      pass(progress, "seconds of warm-up", warmUp.count());
      cycle.measure(true);
      long started = Stopwatch.nanos();
      pass(progress, "seconds", time.count());
      cycle.measure(false);
      double seconds = (Stopwatch.nanos() - started) / 1e9;
      long missing = cycle.finish();
      if (cycle.errors() > 0 || missing > 0) {
        throw CommandFailure.refused(
            "%d errors, %d messages missing; the first error: %s"
                .formatted(cycle.errors(), missing, cycle.firstError()));
      }
      return answer(cycle, seconds);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(Exit.FAILED, "interrupted", e);
    } finally {
      progress.end();
    }
  }

  private static void pass(ProgressBar progress, String what, int seconds)
      throws InterruptedException {
    long millis = 1_000L * seconds;
    for (long passed = 0; passed < millis; passed += STEP_MILLIS) {
      progress.show(what, passed / 1_000, seconds);
      Thread.sleep(STEP_MILLIS);
    }
  }

  private static Answer answer(MessageCycle cycle, double seconds) {
    Table table =
        new Table(
            List.of("STEP", "MESSAGES/S", "P50 MS", "P90 MS", "P99 MS", "MOST MS"),
            List.of(
                row("send", cycle.sends(), seconds),
                row("deliver", cycle.deliveries(), seconds),
                row("delete", cycle.deletions(), seconds)));
    List<String> lines = new ArrayList<>(table.lines());
    lines.add("");
    lines.add("send: until it is durable; deliver: from the send until a consumer has it;");
    lines.add("delete: from the acknowledgement until it is durable");
    if (cycle.duplicates() > 0) {
      lines.add(cycle.duplicates() + " messages were delivered more than once");
    }
    return new Answer(
        lines,
        Value.fields()
            .with("seconds", Math.round(seconds))
            .with("send", value(cycle.sends(), seconds))
            .with("deliver", value(cycle.deliveries(), seconds))
            .with("delete", value(cycle.deletions(), seconds))
            .with("duplicates", cycle.duplicates()));
  }

  private static List<String> row(String step, Latencies latencies, double seconds) {
    return List.of(
        step,
        Long.toString(Math.round(latencies.count() / seconds)),
        millis(latencies.quantileMicros(0.5)),
        millis(latencies.quantileMicros(0.9)),
        millis(latencies.quantileMicros(0.99)),
        millis(latencies.longestMicros()));
  }

  private static String millis(long micros) {
    return String.format(Locale.ROOT, "%.1f", micros / 1_000.0);
  }

  private static Value value(Latencies latencies, double seconds) {
    return Value.fields()
        .with("messages", latencies.count())
        .with("perSecond", Math.round(latencies.count() / seconds))
        .with("p50Micros", latencies.quantileMicros(0.5))
        .with("p90Micros", latencies.quantileMicros(0.9))
        .with("p99Micros", latencies.quantileMicros(0.99))
        .with("mostMicros", latencies.longestMicros());
  }
}

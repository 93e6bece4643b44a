package io.tern.chaos.workload;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Recorder;
import io.tern.functions.FunctionServer;
import io.tern.functions.FunctionServer.Event;
import io.tern.functions.FunctionServer.Response;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A function that fails, hangs, answers nonsense and reports single failures at random. It records
 * each call before it answers, with the items that a mapping may take as processed.
 */
final class UnreliableFunction implements FunctionServer.Handler {
  /** What the mappings are told; a call that hangs takes longer. */
  static final int TIMEOUT_SECONDS = 2;

  private static final int HANG_PERCENT = 2;
  private static final int FAILURE_PERCENT = 20;
  private static final int PARTIAL_PERCENT = 15;

  /** One item of so many never succeeds. */
  private static final int POISON_ONE_IN = 40;

  private static final List<Response> FAILURES =
      List.of(
          Response.EXCEPTION,
          Response.EMULATED_EXCEPTION,
          Response.EMULATED_EXCEPTION,
          Response.EMULATED_TIMEOUT,
          new Response(400, "", ""),
          new Response(429, "", ""),
          new Response(502, "", "<html>Bad Gateway</html>"),
          Response.ok("<html>It works!</html>"),
          Response.ok("42"),
          Response.ok("{\"batchItemFailures\":[{\"itemIdent"),
          Response.ok("{\"batchItemFailures\":\"none\"}"),
          Response.ok("{\"batchItemFailures\":[{\"itemIdentifier\":null}]}"),
          Response.ok("{\"batchItemFailures\":[{\"itemIdentifier\":\"another\"}]}"));

  private final String source;
  private final UnaryOperator<String> failsWith;
  private final Supplier<Recorder.Begun> recorder;
  private final Random random;
  private final Set<String> done;
  private final Map<String, List<String>> byRequest = new ConcurrentHashMap<>();
  private volatile boolean isHealed;

  /**
   * @param failsWith is the same for an item and the later ones that its failure keeps
   * @param done gets the items that are processed
   */
  UnreliableFunction(
      String source,
      UnaryOperator<String> failsWith,
      Supplier<Recorder.Begun> recorder,
      Random random,
      Set<String> done) {
    this.source = source;
    this.failsWith = failsWith;
    this.recorder = recorder;
    this.random = random;
    this.done = done;
  }

  /** From now on it processes everything. */
  void heal() {
    isHealed = true;
  }

  /** The items of a call that it has got. */
  Optional<List<String>> bodiesOf(String requestId) {
    return Optional.ofNullable(byRequest.get(requestId));
  }

  @Override
  public Response handle(Event event) throws InterruptedException {
    List<String> bodies = event.bodies();
    byRequest.put(event.requestId(), bodies);
    int dice = isHealed ? 100 : random.nextInt(100);
    if (dice < HANG_PERCENT + FAILURE_PERCENT) {
      record(bodies, List.of());
      if (dice < HANG_PERCENT) {
        Thread.sleep(1_000L * (TIMEOUT_SECONDS + 1));
      }
      return FAILURES.get(random.nextInt(FAILURES.size()));
    }
    List<String> failed = new ArrayList<>();
    List<String> processed = new ArrayList<>();
    Set<String> kept = new HashSet<>();
    boolean isPartial = dice < HANG_PERCENT + FAILURE_PERCENT + PARTIAL_PERCENT;
    for (String body : bodies) {
      boolean isPoison = !isHealed && body.hashCode() % POISON_ONE_IN == 0;
      if (isPoison || (isPartial && random.nextInt(3) == 0)) {
        failed.add(body);
        kept.add(failsWith.apply(body));
      } else if (!kept.contains(failsWith.apply(body))) {
        processed.add(body);
      }
    }
    record(bodies, processed);
    return event.failing(failed);
  }

  private void record(List<String> bodies, List<String> processed) {
    recorder.get().ok(new Call.Invoke(source, bodies, processed), new Answer.Nothing());
    done.addAll(processed);
  }
}

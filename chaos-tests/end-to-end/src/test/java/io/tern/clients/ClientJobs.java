package io.tern.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Runs jobs at the same time, with a fault between their halves, and keeps how each one ended. */
final class ClientJobs {
  private final Map<String, Future<String>> done = new HashMap<>();

  void run(Map<String, Function<URI, ClientJob>> clients, URI endpoint, Runnable fault) {
    Map<String, Future<ClientJob>> begun = new HashMap<>();
    // Closing the threads waits for all that they do.
    try (ExecutorService firstHalves = Executors.newCachedThreadPool()) {
      clients.forEach((name, client) ->
          begun.put(name, firstHalves.submit(() -> begin(client.apply(endpoint)))));
    }
    fault.run();
    try (ExecutorService secondHalves = Executors.newCachedThreadPool()) {
      begun.forEach((name, job) -> done.put(name, secondHalves.submit(() -> end(name, job.get()))));
    }
  }

  void assertDone(String name) {
    assertThat(done.get(name)).as(name).succeedsWithin(Duration.ZERO).isEqualTo(name);
  }

  private static ClientJob begin(ClientJob job) throws Exception {
    try {
      job.firstHalf();
      return job;
    } catch (Exception | AssertionError failed) {
      job.close();
      throw failed;
    }
  }

  private static String end(String name, ClientJob begun) throws Exception {
    try (begun) {
      begun.secondHalf();
      return name;
    }
  }
}

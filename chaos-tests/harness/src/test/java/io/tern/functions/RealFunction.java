package io.tern.functions;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.tern.functions.FunctionServer.Event;
import io.tern.functions.FunctionServer.Response;
import io.tern.recording.RecordingServer;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A handler that runs in a process of AWS's Java runtime interface client, for a {@link
 * FunctionServer}. This class is the runtime API in between, and behaves as AWS's emulator does: it
 * takes one call at a time, and reports an exception with the status 200 and no header.
 */
public final class RealFunction implements FunctionServer.Handler, AutoCloseable {
  private static final String MAIN = "com.amazonaws.services.lambda.runtime.api.client.AWSLambda";

  /** A class of each jar that the process needs. */
  private static final List<String> LIBRARIES =
      List.of(
          MAIN,
          "com.amazonaws.services.lambda.runtime.Context",
          "com.amazonaws.services.lambda.runtime.serialization.PojoSerializer",
          "com.amazonaws.services.lambda.runtime.events.SQSEvent",
          "software.amazon.awssdk.utilslite.SdkInternalThreadLocal",
          "org.joda.time.DateTime");

  private final RecordingServer runtimeApi = RecordingServer.concurrent();
  private final Semaphore idle = new Semaphore(1);
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
  private final Process process;

  /**
   * Starts the process.
   *
   * @param handler a public RequestHandler that uses only the JDK and AWS's Lambda libraries
   * @param log gets what the function prints
   */
  public RealFunction(Class<?> handler, Path log, Map<String, String> environment)
      throws IOException {
    runtimeApi.handle("/2018-06-01/runtime/", this::serve);
    ProcessBuilder command =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "-cp",
                classPath(handler),
                MAIN,
                handler.getName())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    command.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy"));
    command.environment().putAll(environment);
    command.environment().put("AWS_LAMBDA_RUNTIME_API", "127.0.0.1:" + runtimeApi.port());
    process = command.start();
  }

  private static String classPath(Class<?> handler) throws IOException {
    List<String> places = new ArrayList<>();
    try {
      places.add(place(handler));
      for (String name : LIBRARIES) {
        places.add(place(Class.forName(name, false, handler.getClassLoader())));
      }
    } catch (ClassNotFoundException | URISyntaxException missing) {
      throw new IOException(missing);
    }
    return String.join(File.pathSeparator, places);
  }

  private static String place(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
  }

  @Override
  public Response handle(Event event) throws InterruptedException {
    if (!idle.tryAcquire()) {
      return new Response(400, "", "");
    }
    try {
      events.add(event.payload());
      while (process.isAlive()) {
        String response = responses.poll(1, TimeUnit.SECONDS);
        if (response != null) {
          return Response.ok(response);
        }
      }
      return new Response(502, "", "the runtime has ended with " + process.exitValue());
    } finally {
      idle.release();
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Headers headers = exchange.getResponseHeaders();
      // The client crashes without a content type.
      headers.add("Content-Type", "application/json");
      if (exchange.getRequestMethod().equals("POST")) {
        responses.add(bodyOf(exchange));
        respond(exchange, 202, "");
        return;
      }
      byte[] event = events.take().getBytes(UTF_8);
      headers.add("Lambda-Runtime-Aws-Request-Id", UUID.randomUUID().toString());
      headers.add(
          "Lambda-Runtime-Deadline-Ms", Long.toString(System.currentTimeMillis() + 900_000));
      headers.add(
          "Lambda-Runtime-Invoked-Function-Arn",
          "arn:aws:lambda:us-east-1:000000000000:function:f");
      respond(exchange, 200, event);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    runtimeApi.close();
  }
}

package io.tern.command.testmode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.OutputFormat;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;

/** The options of every command of {@code tern test}, and its HTTP request to the node. */
final class ControlOptions {
  /** Longer than the node lets a control call take. */
  private static final int TIMEOUT_MILLIS = 60_000;

  @CommandLine.Option(
      names = "--url",
      paramLabel = "URL",
      defaultValue = "${env:TERN_URL:-http://127.0.0.1:9324}",
      order = 100,
      description =
          "The HTTP endpoint of a node that runs with --test-mode. Defaults to the environment"
              + " variable TERN_URL, or else http://127.0.0.1:9324.")
  private String url = "";

  @CommandLine.Option(
      names = "--output",
      paramLabel = "FORMAT",
      defaultValue = "table",
      order = 101,
      description =
          "The output format: table, or json for a single JSON document (default: table).")
  private OutputFormat output = OutputFormat.TABLE;

  static String encoded(String parameter) {
    return URLEncoder.encode(parameter, UTF_8);
  }

  /**
   * Makes the call, prints its answer and returns the exit code.
   *
   * @param lines what people are shown of the answer
   */
  int call(Console console, String method, String call, Function<Document, List<String>> lines)
      throws IOException {
    Document answer = request(method, call);
    new Answer(lines.apply(answer), answer.fields()).print(output, console.out());
    return 0;
  }

  private Document request(String method, String call) {
    try {
      HttpURLConnection connection = open(call);
      connection.setRequestMethod(method);
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      connection.setInstanceFollowRedirects(false);
      boolean isDone = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
      try (InputStream body = isDone ? connection.getInputStream() : connection.getErrorStream()) {
        Optional<Document> answer = Optional.ofNullable(body).flatMap(Document::read);
        if (isDone && answer.isPresent()) {
          return answer.get();
        }
        throw CommandFailure.refused(
            answer
                .map(refusal -> Printable.cell(refusal.text("error")))
                .filter(reason -> !reason.isEmpty())
                .orElse(
                    url + " is not a node in test mode; start one with tern serve --test-mode"));
      }
    } catch (IOException failure) {
      throw new CommandFailure(
          Exit.UNREACHABLE, "cannot reach " + url + ": " + failure.getMessage(), failure);
    }
  }

  private HttpURLConnection open(String call) throws IOException {
    try {
      URI address = URI.create(url.replaceFirst("/+$", "") + "/_tern/" + call);
      if (url.matches("(?i)https?://.+") && address.getHost() != null) {
        return (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
      }
    } catch (IllegalArgumentException | MalformedURLException _) {
      // There is one message for every malformed URL.
    }
    throw CommandFailure.usage("--url is '" + url + "'; write it as http://127.0.0.1:9324");
  }
}

package io.tern.clients;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;

import com.sun.net.httpserver.HttpExchange;
import io.tern.recording.RecordingServer;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A headless Chromium, and a small web server whose page it opens: {@code page.js} with everything
 * it imports. The page sends its report back to that server.
 */
final class Browser implements AutoCloseable {
  private static final Path SCRIPTS = Checkout.tests("clients", "javascript");
  private static final long MAX_SECONDS = 40;

  private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();
  private final Path folder;
  private final RecordingServer site;

  private Browser(Path folder, RecordingServer site) {
    this.folder = folder;
    this.site = site;
  }

  /** Bundles the page as a web project would, and serves it on a port of its own. */
  static Browser in(Path folder) throws Exception {
    Path bundle = folder.resolve("page.js");
    run(
        folder,
        List.of(
            SCRIPTS.resolve("node_modules/.bin/esbuild").toString(),
            SCRIPTS.resolve("page.js").toString(),
            "--bundle",
            "--format=esm",
            "--log-level=warning",
            "--outfile=" + bundle));
    RecordingServer site = RecordingServer.start();
    Browser browser = new Browser(folder, site);
    site.handle("/", exchange -> browser.answer(exchange, bundle));
    return browser;
  }

  /** The origin of the page. */
  String origin() {
    return site.url();
  }

  /** Opens the page and returns what it reports, as JSON. */
  String open(String... words) throws Exception {
    String plan =
        Stream.of(words)
            .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
            .collect(Collectors.joining("|"));
    List<String> command =
        new ArrayList<>(
            List.of(
                "chromium",
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                // Without it Chromium ends as soon as the page is there.
                "--remote-debugging-port=0",
                "--user-data-dir=" + Files.createTempDirectory(folder, "profile")));
    if ("root".equals(System.getProperty("user.name"))) {
      command.add("--no-sandbox");
    }
    command.add(origin() + "/#" + plan);
    Process chromium = start(folder, command);
    try {
      String report = reports.poll(MAX_SECONDS, TimeUnit.SECONDS);
      if (report == null) {
        throw new IllegalStateException("no report\n" + Files.readString(log(folder)));
      }
      return report;
    } finally {
      chromium.descendants().forEach(ProcessHandle::destroyForcibly);
      chromium.destroyForcibly().waitFor();
    }
  }

  @Override
  public void close() {
    site.close();
  }

  private void answer(HttpExchange exchange, Path bundle) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (path.equals("/report")) {
        reports.add(bodyOf(exchange));
      }
      boolean isScript = path.equals("/page.js");
      byte[] body =
          isScript
              ? Files.readAllBytes(bundle)
              : "<!doctype html><body><script type=module src=/page.js></script>"
                  .getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", isScript ? "text/javascript" : "text/html");
      respond(exchange, 200, body);
    }
  }

  private static void run(Path folder, List<String> command) throws Exception {
    if (start(folder, command).waitFor() != 0) {
      throw new IllegalStateException(
          "the page was not bundled; chaos-tests/clients/install.sh installs esbuild\n"
              + Files.readString(log(folder)));
    }
  }

  private static Process start(Path folder, List<String> command) throws IOException {
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(folder).toFile()))
        .start();
  }

  private static Path log(Path folder) {
    return folder.resolve("browser.log");
  }
}

package io.tern.monitoring;

import static io.tern.recording.RecordingServer.respond;

import com.sun.net.httpserver.HttpExchange;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPInputStream;

/** Takes spans by OTLP over HTTP, as every collector does, and shows them to a test. */
final class TraceCollector implements AutoCloseable {

  /** A span with its ids as headers write them; without a parent that is empty. */
  record Seen(String trace, String id, String parent, Span span) {
    static Seen of(Span span) {
      HexFormat hex = HexFormat.of();
      return new Seen(
          hex.formatHex(span.getTraceId().toByteArray()),
          hex.formatHex(span.getSpanId().toByteArray()),
          hex.formatHex(span.getParentSpanId().toByteArray()),
          span);
    }

    String name() {
      return span.getName();
    }

    /** An attribute's text or number, or an empty text. */
    String attribute(String name) {
      return span.getAttributesList().stream()
          .filter(each -> each.getKey().equals(name))
          .findFirst()
          .map(KeyValue::getValue)
          .map(value ->
              value.hasIntValue() ? Long.toString(value.getIntValue()) : value.getStringValue())
          .orElse("");
    }
  }

  private final List<Seen> spans = new CopyOnWriteArrayList<>();
  private final RecordingServer server;

  TraceCollector() throws IOException {
    this.server = RecordingServer.start();
    server.handle("/v1/traces", this::take);
  }

  String url() {
    return server.url();
  }

  /** Every span of a trace that has come so far. */
  List<Seen> of(String trace) {
    return spans.stream().filter(span -> span.trace().equals(trace)).toList();
  }

  private void take(HttpExchange exchange) throws IOException {
    try (exchange;
        InputStream body = new GZIPInputStream(exchange.getRequestBody())) {
      for (ResourceSpans node : ExportTraceServiceRequest.parseFrom(body).getResourceSpansList()) {
        for (ScopeSpans scope : node.getScopeSpansList()) {
          scope.getSpansList().forEach(span -> spans.add(Seen.of(span)));
        }
      }
      respond(exchange, 200, "");
    }
  }

  @Override
  public void close() {
    server.close();
  }
}

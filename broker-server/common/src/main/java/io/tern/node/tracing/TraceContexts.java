package io.tern.node.tracing;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.contrib.awsxray.propagator.AwsXrayPropagator;
import io.tern.protocols.WireRequest;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads the contexts that callers and messages bring, and writes those that go on from here. */
final class TraceContexts {
  private static final TextMapPropagator W3C = W3CTraceContextPropagator.getInstance();
  private static final TextMapPropagator XRAY = AwsXrayPropagator.getInstance();
  private static final TextMapGetter<WireRequest.Headers> HEADERS = new HeaderGetter();
  private static final TextMapGetter<String> TEXT = new TextGetter();

  private TraceContexts() {}

  /** What the request's headers continue: W3C's first, else that of AWS. */
  static Context of(WireRequest.Headers headers) {
    Context w3c = W3C.extract(Context.root(), headers, HEADERS);
    return isTrace(w3c) ? w3c : XRAY.extract(Context.root(), headers, HEADERS);
  }

  /** The same; without headers it is what the first message says. */
  static Context of(WireRequest.Headers headers, TracedRequest request) {
    Context context = of(headers);
    if (!isTrace(context) && !request.traceHeader().isEmpty()) {
      context = ofTraceHeader(request.traceHeader());
    }
    if (!isTrace(context) && !request.traceparent().isEmpty()) {
      context = ofTraceparent(request.traceparent());
    }
    return context;
  }

  /** What a text in the form of X-Amzn-Trace-Id means. */
  static Context ofTraceHeader(String header) {
    return XRAY.extract(Context.root(), header, TEXT);
  }

  /** What a text in the form of W3C's traceparent means. */
  static Context ofTraceparent(String header) {
    return W3C.extract(Context.root(), header, TEXT);
  }

  /** The span as W3C's traceparent names it. */
  static String traceparent(Span span) {
    String[] written = {""};
    W3C.inject(
        Context.root().with(span),
        written,
        (place, name, value) -> {
          if (place != null && name.equals("traceparent")) {
            place[0] = value;
          }
        });
    return written[0];
  }

  private static boolean isTrace(Context context) {
    return Span.fromContext(context).getSpanContext().isValid();
  }

  /** Reads the headers of a request. */
  private static final class HeaderGetter implements TextMapGetter<WireRequest.Headers> {
    @Override
    public Iterable<String> keys(WireRequest.Headers headers) {
      return List.of();
    }

    @Override
    public @Nullable String get(WireRequest.@Nullable Headers headers, String name) {
      return headers == null ? null : headers.first(name.toLowerCase(Locale.ROOT));
    }
  }

  /** Reads a text that stands for the one header which is asked for. */
  private static final class TextGetter implements TextMapGetter<String> {
    @Override
    public Iterable<String> keys(String text) {
      return List.of();
    }

    @Override
    public @Nullable String get(@Nullable String text, String name) {
      return name.equals("tracestate") ? null : text;
    }
  }
}

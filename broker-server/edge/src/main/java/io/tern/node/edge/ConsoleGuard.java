package io.tern.node.edge;

import static io.tern.node.edge.BrowserRequestFilter.header;

import io.tern.node.config.TernConfig;
import io.tern.protocols.ConsoleJson;
import io.tern.protocols.TernException;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ErrorCode;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Lets only the console's own page call the console, and tells browsers what that page may do.
 * Unlike {@link BrowserRequestFilter} it makes no exception for {@code --cors-origin}.
 */
final class ConsoleGuard {
  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
              + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none';"
              + " require-trusted-types-for 'script'; trusted-types 'none'",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "same-origin",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "Cache-Control",
          "no-store");
  private static final String FOREIGN =
      "Only the console's own page may call it. A proxy must forward the Host"
          + " header, or send X-Forwarded-Host to a node with --behind-proxy.";

  private final TernConfig config;
  private final BrowserRequestFilter pages;

  ConsoleGuard(TernConfig config, BooleanSupplier isClosed) {
    this.config = config;
    this.pages = new BrowserRequestFilter(config, isClosed);
  }

  /** Gives the answer the headers that all have. */
  static void protect(HttpServerRequest request) {
    HEADERS.forEach(request.response()::putHeader);
    // A browser that does not trust the connection says no site, and takes this header for an
    // error.
    if (!header(request, "sec-fetch-site").isEmpty()) {
      request.response().putHeader("Cross-Origin-Opener-Policy", "same-origin");
    }
  }

  /** The manual's page makes HTML of its Markdown files. It still runs no inline script. */
  static void allowMarkup(HttpServerRequest request) {
    request
        .response()
        .putHeader(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
                + " img-src 'self' data:; connect-src 'self'; form-action 'none'; base-uri 'none';"
                + " frame-ancestors 'none'");
  }

  /**
   * Refuses a name whose owner may have let it lead here after his page was loaded. Where one must
   * sign in there is no need: that page has no cookie.
   */
  Optional<WireResponse> refusalOfName(HttpServerRequest request) {
    return Stream.of(host(request), BrowserRequestFilter.authority(header(request, "origin")))
        .map(BrowserRequestFilter::nameOf)
        .filter(name -> !pages.isOwnName(name))
        .findFirst()
        .map(BrowserRequestFilter::shown)
        .flatMap(name ->
            refusal(
                421,
                "This node does not know that it is called "
                    + name
                    + ". If it is, start it with --console-host "
                    + name));
  }

  Optional<WireResponse> refusalOfFile(HttpServerRequest request) {
    if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
      return wrongMethod(request, "GET, HEAD");
    }
    boolean isOwn = Set.of("", "none", "same-origin").contains(header(request, "sec-fetch-site"));
    return isOwn || BrowserRequestFilter.isFollowed(request)
        ? Optional.empty()
        : refusal(403, FOREIGN);
  }

  Optional<WireResponse> refusalOfCall(HttpServerRequest request) {
    if (!request.method().equals(HttpMethod.POST)) {
      return wrongMethod(request, "POST");
    }
    String origin = BrowserRequestFilter.authority(header(request, "origin"));
    String site = header(request, "sec-fetch-site");
    // A browser that says the site has compared, with the address that it knows of a proxy.
    boolean isOwn =
        site.isEmpty()
            ? new RequestOrigin(request, config.identity()).isKnownAs(origin)
            : site.equals("same-origin");
    if (origin.isEmpty() || !isOwn) {
      return refusal(403, FOREIGN);
    }
    String type = header(request, "content-type").split(";", 2)[0].strip();
    return type.equalsIgnoreCase(ConsoleJson.CONTENT_TYPE)
        ? Optional.empty()
        : refusal(415, "The Content-Type must be " + ConsoleJson.CONTENT_TYPE + ".");
  }

  private String host(HttpServerRequest request) {
    return new RequestOrigin(request, config.identity()).knownHost();
  }

  private static Optional<WireResponse> wrongMethod(HttpServerRequest request, String allowed) {
    request.response().putHeader("Allow", allowed);
    return refusal(405, "This URL accepts only " + allowed + ".");
  }

  private static Optional<WireResponse> refusal(int status, String text) {
    return Optional.of(
        ConsoleJson.renderError(status, new TernException(ErrorCode.ACCESS_DENIED, text)));
  }
}

package io.tern.node.outbound;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig.Functions;
import io.tern.node.config.WallClock;
import io.tern.state.Arn;
import io.tern.state.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds the HTTP request for a function's ARN from the operator's {@code --lambda-url}: the Lambda
 * Invoke API, or any URL that a name can be put in.
 */
public final class FunctionRequests {
  private static final String INVOKE = "/2015-03-31/functions/{function}/invocations";
  private static final int NAME_PART = 1;
  private static final int QUALIFIER_PART = 2;

  private final Template url;
  private final @Nullable CredentialsSource credentials;
  private final WallClock clock;

  /**
   * Reads the operator's URL.
   *
   * @throws IllegalArgumentException if it is none
   */
  public FunctionRequests(Functions functions, WallClock clock) {
    String base = functions.url();
    String whole = base.contains("{function}") ? base : base.replaceAll("/+$", "") + INVOKE;
    this.url = new Template(whole, Set.of("function", "qualifier", "account", "region"));
    this.credentials = functions.credentials();
    this.clock = clock;
    if (WebAddress.parse(url.fill(Map.of("function", "f"), Template.Escape.URL)).isEmpty()) {
      throw new IllegalArgumentException(
          "--lambda-url is '" + base + "'; it must begin with http:// or https://");
    }
  }

  /**
   * The request, which {@link #send} signs.
   *
   * @throws IllegalArgumentException if the function has no URL
   */
  public WebExchange.Request request(String function, Map<String, String> headers, Bytes payload) {
    Arn arn = Arn.split(function).orElse(null);
    List<String> pieces = arn == null ? List.of() : arn.resourcePieces();
    if (arn == null || pieces.size() <= NAME_PART || pieces.get(NAME_PART).isEmpty()) {
      throw new IllegalArgumentException("'" + function + "' is not the ARN of a function");
    }
    Map<String, String> values =
        Map.of(
            "function", pieces.get(NAME_PART),
            "qualifier", pieces.size() > QUALIFIER_PART ? pieces.get(QUALIFIER_PART) : "$LATEST",
            "account", arn.account(),
            "region", arn.region());
    WebAddress address =
        WebAddress.parse(url.fill(values, Template.Escape.URL) + qualifier(pieces))
            .orElseThrow(
                () -> new IllegalArgumentException("cannot build a URL for '" + function + "'"));
    Map<String, String> all = new LinkedHashMap<>(headers);
    String basic = address.basicAuthorization();
    if (!basic.isEmpty()) {
      all.put("Authorization", basic);
    }
    return new WebExchange.Request("POST", address, all, payload, true);
  }

  /** Sends the function's request, signed if the operator gave credentials. It does not block. */
  public CompletableFuture<WebExchange.Answer> send(
      String function,
      WebExchange.Request request,
      Function<WebExchange.Request, CompletableFuture<WebExchange.Answer>> sender) {
    String region = Arn.split(function).map(Arn::region).orElse("");
    return AwsSignature.send(
        request,
        credentials,
        key -> AwsSignature.sign(request, key.in(region), "lambda", clock.wallMillis()),
        sender);
  }

  private String qualifier(List<String> pieces) {
    boolean isOwnUrl = !url.text().endsWith(INVOKE);
    return isOwnUrl || pieces.size() <= QUALIFIER_PART
        ? ""
        : "?Qualifier=" + Template.Escape.URL.apply(pieces.get(QUALIFIER_PART));
  }
}

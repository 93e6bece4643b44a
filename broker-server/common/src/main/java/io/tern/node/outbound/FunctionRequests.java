package io.tern.node.outbound;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig.Functions;
import io.tern.node.config.WallClock;
import io.tern.state.Bytes;
import java.util.LinkedHashMap;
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
    FunctionArn arn = FunctionArn.parse(function).orElse(null);
    if (arn == null) {
      throw new IllegalArgumentException("'" + function + "' is not the ARN of a function");
    }
    Map<String, String> values =
        Map.of(
            "function", arn.name(),
            "qualifier", arn.qualifier().isEmpty() ? FunctionArn.LATEST : arn.qualifier(),
            "account", arn.account(),
            "region", arn.region());
    WebAddress address =
        WebAddress.parse(url.fill(values, Template.Escape.URL) + qualifier(arn))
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
    String region = FunctionArn.parse(function).map(FunctionArn::region).orElse("");
    return AwsSignature.send(
        request,
        credentials,
        key -> AwsSignature.sign(request, key.in(region), "lambda", clock.wallMillis()),
        sender);
  }

  private String qualifier(FunctionArn arn) {
    boolean isOwnUrl = !url.text().endsWith(INVOKE);
    return isOwnUrl || arn.qualifier().isEmpty()
        ? ""
        : "?Qualifier=" + Template.Escape.URL.apply(arn.qualifier());
  }
}

package io.tern.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.client.TernClient;
import io.tern.functions.FunctionServer;
import io.tern.proto.webhooks.CreateWebhookRequest;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.proto.webhooks.WebhooksGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** Posts to a webhook, whose topic delivers to an HTTP subscription in this process. */
final class WebhooksWorkload implements LoadedWorkload {
  private static final String TOKEN = "the-webhook-token-of-a-soak-test";

  private final WorkloadContext context;
  private final Load load;
  private final ConnectorLoad connectors;
  private final FunctionServer server;
  private final String name;
  private final CompletableFuture<String> confirmation = new CompletableFuture<>();
  private final Set<String> arrived = ConcurrentHashMap.newKeySet();

  WebhooksWorkload(WorkloadContext context) {
    this.context = context;
    this.load = new Load("webhooks", context);
    this.connectors = new ConnectorLoad(load, context);
    this.server = new FunctionServer(connectors.ownAddress());
    this.name = load.name("hook");
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    server.route("/inbox", this::receive);
    String topic = load.topic("posts").arn();
    var _ =
        load.unrecorded(node ->
            node.sns()
                .subscribe(
                    r -> r.topicArn(topic).protocol("http").endpoint(server.baseUrl() + "/inbox")));
    String token = confirmation.orTimeout(2, TimeUnit.MINUTES).join();
    var _ =
        load.unrecorded(
            node -> node.sns().confirmSubscription(r -> r.topicArn(topic).token(token)));
    try (TernClient tern = context.clients().tern(context.grpcTargets().values())) {
      tern.call(
          WebhooksGrpc.getCreateWebhookMethod(),
          CreateWebhookRequest.newBuilder()
              .setName(name)
              .setToken(TOKEN)
              .setSettings(WebhookSettings.newBuilder().setTargetArn(topic))
              .build());
    }
    connectors.submitter(name, false, this::post);
  }

  private Answer post(Call.Submit submit, NodeClients node) {
    HttpExecuteRequest request =
        HttpExecuteRequest.builder()
            .request(
                SdkHttpRequest.builder()
                    .method(SdkHttpMethod.POST)
                    .uri(context.endpoint(node).resolve("/hooks/" + name))
                    .putHeader("Authorization", "Bearer " + TOKEN)
                    .putHeader("Content-Type", "text/plain")
                    // Without a length the JDK buffers the body, and silently posts it again.
                    .putHeader("Content-Length", "" + submit.body().getBytes(UTF_8).length)
                    .build())
            .contentStreamProvider(ContentStreamProvider.fromUtf8String(submit.body()))
            .build();
    try {
      HttpExecuteResponse response =
          context.clients().http(NodeClients.READ_TIMEOUT).prepareRequest(request).call();
      try (InputStream body =
          response.responseBody().orElseGet(AbortableInputStream::createEmpty)) {
        String text = new String(body.readAllBytes(), UTF_8);
        if (!response.httpResponse().isSuccessful()) {
          throw AwsServiceException.builder()
              .statusCode(response.httpResponse().statusCode())
              .message(text)
              .build();
        }
      }
      return new Answer.Nothing();
    } catch (IOException | UncheckedIOException e) {
      throw SdkClientException.create("The webhook did not answer", e);
    }
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode notification =
          FunctionServer.json(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      if (notification.has("Token")) {
        confirmation.complete(notification.get("Token").asText());
      } else {
        List<String> body = List.of(notification.get("Message").asText());
        connectors.record(new Call.Invoke(name, body, body));
        arrived.addAll(body);
      }
      exchange.sendResponseHeaders(200, -1);
    }
  }

  @Override
  public void drain() {
    try (server) {
      connectors.repeat(() -> connectors.areAllAmong(arrived));
    } finally {
      load.close();
    }
  }
}

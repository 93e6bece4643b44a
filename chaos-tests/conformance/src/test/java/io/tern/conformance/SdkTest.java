package io.tern.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.AwsClients;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The conformance cases run twice; in each run the SDK speaks the protocol that is meant. */
@OnEachDeployment(nodes = 1)
class SdkTest {
  private final Deployment service;

  SdkTest(Deployment service) {
    this.service = service;
  }

  @Test
  void sdkSpeaksTheProtocolOfThisRun() {
    AtomicReference<String> contentType = new AtomicReference<>("");
    ExecutionInterceptor reader =
        new ExecutionInterceptor() {
          @Override
          public void beforeTransmission(
              Context.BeforeTransmission context, ExecutionAttributes unused) {
            contentType.set(
                context.httpRequest().firstMatchingHeader("Content-Type").orElse("none"));
          }
        };
    try (SqsClient sqs =
        AwsClients.at(SqsClient.builder(), service.endpoint())
            .httpClientBuilder(UrlConnectionHttpClient.builder())
            .overrideConfiguration(config -> config.addExecutionInterceptor(reader))
            .build()) {
      sqs.listQueues();
    }
    assertThat(contentType.get())
        .startsWith(
            System.getProperty("tern.sdkProtocol", "json").equals("query")
                ? SqsHttp.FORM
                : SqsHttp.JSON);
  }
}

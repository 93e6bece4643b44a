package io.tern.protocols;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A call for a service that Tern lacks is told so, in the error format of that service. */
class MissingServiceTest {
  private static final WireCodec CODEC =
      new WireCodec(List.of(ServiceWire.sqs(), ServiceWire.sns(), ServiceWire.sts()));

  private static WireRequest request(String scope, String type, String target, String body) {
    Map<String, String> headers =
        Map.of(
            "authorization",
            TestService.credential(scope),
            "content-type",
            type.isEmpty() ? "" : "application/" + type,
            "x-amz-target",
            target,
            "smithy-protocol",
            type.equals("cbor") ? "rpc-v2-cbor" : "");
    return new WireRequest("POST", "/", "", headers::get, body.getBytes(ISO_8859_1));
  }

  @ParameterizedTest
  @CsvSource({
    "events, x-amz-json-1.1, AWSEvents.PutEvents, {}, application/x-amz-json-1.1, __type",
    "states, x-amz-json-1.0, AWSStepFunctions.ListActivities, {}, application/x-amz-json-1.0, __type",
    "scheduler, '', '', '', application/json, __type",
    "apigateway, json, '', {}, application/json, __type",
    "gamelift, cbor, '', '', application/cbor, #UnknownOperationException",
    "ses, x-www-form-urlencoded, '', Action=ListIdentities, text/xml, <ErrorResponse><Error><Code>",
    "rds, x-www-form-urlencoded, '', Action=ListTagsForResource&Version=2014-10-31, text/xml, <ErrorResponse>",
    "ec2, x-www-form-urlencoded, '', Action=DescribeVpcs, text/xml, <Response><Errors><Error><Code>",
    "route53, '', '', '', text/xml, <ErrorResponse><Error><Code>",
    "s3, json, '', {}, text/xml, ?><Error><Code>NotImplemented</Code>"
  })
  void theErrorNamesTheServiceAndThoseThatTernHas(
      String scope, String type, String target, String body, String responseType, String part) {
    WireRequest request = request(scope, type, target, body);
    String message = "'%s', which Tern does not have. Tern has sns, sqs, sts.".formatted(scope);
    assertThatThrownBy(() -> CODEC.decode(request)).hasMessageContaining(message);

    // Also if the node refuses the request for another reason first.
    WireResponse response =
        CODEC
            .protocolOf(request)
            .renderError(new TernException(ErrorCode.SIGNATURE_DOES_NOT_MATCH), Requests.ID);

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.contentType()).isEqualTo(responseType);
    assertThat(response.body()).asString(ISO_8859_1).contains(part, message);
  }

  @ParameterizedTest
  @CsvSource({
    "x-amz-json-1.0, AmazonSQS.ListQueues, {}, json",
    "x-amz-json-1.0, AmazonSQS.Fly, {}, json",
    "x-www-form-urlencoded, '', Action=ListQueues, query",
    "x-www-form-urlencoded, '', Action=Fly&Version=2012-11-05, query",
    "x-www-form-urlencoded, '', '', query"
  })
  void aScopeThatComesFromTheHostNameDoesNotDecide(
      String type, String target, String body, String protocol) {
    assertThat(CODEC.protocolOf(request("localhost", type, target, body)).label())
        .isEqualTo(protocol);
  }
}

package io.tern.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.lambda.LambdaProtocol;
import io.tern.node.mappings.CallOutcome;
import io.tern.node.outbound.FunctionResponses;
import io.tern.node.outbound.WebAddress;
import io.tern.node.outbound.WebExchange;
import io.tern.protocols.TernException;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import io.tern.state.Bytes;
import io.tern.topics.filter.FilterPolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The input as a function's response, a filter pattern, and a request's body or URL. */
final class LambdaInput {
  private static final WireCodec CODEC = new WireCodec(List.of(LambdaProtocol.wire()));
  private static final WebAddress FUNCTION = WebAddress.parse("http://function/").orElseThrow();
  private static final String MAPPINGS = "/2015-03-31/event-source-mappings";

  private LambdaInput() {}

  static void read(byte[] input) {
    String text = new String(input, UTF_8);
    var _ =
        CallOutcome.of(
            FunctionResponses.result(
                FUNCTION, new WebExchange.Answered(200, text, Map.of(), Bytes.of(input))),
            Set.of("a", "b"),
            true);
    var _ = FilterPolicy.parseEventPattern(text);
    decode(new WireRequest("POST", MAPPINGS, "", _ -> null, input));
    decode(new WireRequest("GET", MAPPINGS, text, _ -> null, new byte[0]));
    decode(new WireRequest("DELETE", "/2017-03-31/tags/" + text, text, _ -> null, new byte[0]));
  }

  private static void decode(WireRequest request) {
    try {
      var _ = CODEC.decode(request);
    } catch (TernException refused) {
      if (CODEC.protocolOf(request).renderError(refused, "id").status() >= 500) {
        throw refused;
      }
    }
  }
}

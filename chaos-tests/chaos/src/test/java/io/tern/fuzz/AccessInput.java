package io.tern.fuzz;

import io.tern.node.access.KeySet;
import io.tern.node.access.WebToken;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.protocols.policy.AccessRules;
import io.tern.protocols.policy.Policies;
import io.tern.protocols.policy.PolicyAdvice;
import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.PolicyReader;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.policy.Question;
import io.tern.protocols.signature.ClaimReader;
import io.tern.protocols.signature.SignatureV4;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Policies, signatures, web identity tokens and key sets that are read and checked; for {@link
 * Fuzz}.
 */
final class AccessInput {
  private static final String ACCOUNT = "000000000000";
  private static final Question QUESTION =
      new Question(
          new Principal.User(ACCOUNT, "/", "ann", "AIDAANN"),
          "sqs:SendMessage",
          "arn:aws:sqs:us-east-1:000000000000:orders",
          ACCOUNT,
          Map.of(
              "aws:sourceip", List.of("10.0.0.1"),
              "aws:currenttime", List.of("2026-12-23T00:00:00Z"),
              "aws:epochtime", List.of("1766448000"),
              "aws:tagkeys", List.of("team", "cost")));

  private static final Map<String, String> FORM =
      Map.of("content-type", "application/x-www-form-urlencoded");

  private static final SignatureV4 SIGNATURES = new SignatureV4();

  private AccessInput() {}

  static void read(String text) {
    Optional<PolicyDocument> identity = policy(text, PolicyReader.Owner.IDENTITY);
    Optional<PolicyDocument> resource = policy(text, PolicyReader.Owner.RESOURCE);
    var _ =
        AccessRules.decide(
            QUESTION, new Policies(identity.stream().toList(), null, null, resource.orElse(null)));
    signature(new WireRequest("POST", text, text, name -> text, new byte[0]));
    signature(new WireRequest("GET", "/", text, _ -> null, new byte[0]));
    signature(new WireRequest("POST", "/", "", FORM::get, text.getBytes(StandardCharsets.UTF_8)));
    webIdentity(text);
  }

  /** A header, claims and a key set, one on each line; and the text itself as a token. */
  private static void webIdentity(String text) {
    String[] lines = (text + "\n\n").split("\n", 3);
    KeySet keys;
    try {
      keys = KeySet.read(lines[2]);
    } catch (IllegalArgumentException told) {
      keys = KeySet.read("{\"keys\":[]}");
    }
    for (String token : List.of(text, encoded(lines[0]) + "." + encoded(lines[1]) + ".AQAB")) {
      try {
        var _ = keys.signed(WebToken.read(token));
      } catch (TernException refused) {
        // The only way in which a token may fail.
      }
    }
  }

  private static String encoded(String part) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(part.getBytes(StandardCharsets.UTF_8));
  }

  private static Optional<PolicyDocument> policy(String text, PolicyReader.Owner owner) {
    try {
      PolicyDocument policy = PolicyReader.read("", text, owner);
      var _ = PolicyAdvice.of(policy);
      return Optional.of(policy);
    } catch (IllegalArgumentException told) {
      return Optional.empty();
    }
  }

  private static void signature(WireRequest request) {
    try {
      ClaimReader.read(request)
          .ifPresent(claim -> SIGNATURES.verify(request, claim, "secret", List.of("localhost")));
    } catch (TernException refused) {
      if (refused.code().httpStatus() >= 500) {
        throw refused;
      }
    }
  }
}

package io.tern.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tern.protocols.policy.AccessRules;
import io.tern.protocols.policy.Policies;
import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.PolicyReader;
import io.tern.protocols.policy.PolicyReader.Owner;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.policy.Question;
import io.tern.protocols.policy.Verdict;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A question and the policies that decide it, as our rules and as {@code judges/policies.js} read
 * them. Policies are maps of what their JSON says.
 *
 * @param facts by key as AWS spells it
 */
record PolicyCase(
    Principal principal,
    String action,
    String resource,
    String owner,
    Map<String, List<String>> facts,
    List<Map<String, Object>> identity,
    @Nullable Map<String, Object> boundary,
    @Nullable Map<String, Object> session,
    @Nullable Map<String, Object> ofResource) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> OF_PRINCIPAL =
      List.of("aws:PrincipalArn", "aws:PrincipalAccount", "aws:userid", "aws:username");

  /** In the words of the judge. */
  String verdict() {
    Map<String, List<String>> known = new TreeMap<>();
    facts.forEach((key, values) -> known.put(key.toLowerCase(Locale.ROOT), values));
    Verdict verdict =
        AccessRules.decide(
            new Question(principal, action, resource, owner, known),
            new Policies(
                identity.stream().map(each -> read(each, Owner.IDENTITY)).toList(),
                boundary == null ? null : read(boundary, Owner.IDENTITY),
                session == null ? null : List.of(read(session, Owner.IDENTITY)),
                ofResource == null ? null : read(ofResource, Owner.RESOURCE)));
    return verdict.isAllowed()
        ? "Allowed"
        : verdict.isForbidden() ? "ExplicitlyDenied" : "ImplicitlyDenied";
  }

  private static PolicyDocument read(Map<String, Object> policy, Owner owner) {
    return PolicyReader.read("", json(policy), owner);
  }

  /** One line for the judge. */
  String line() {
    Map<String, Object> context = new TreeMap<>();
    facts.forEach(
        (key, values) -> context.put(key, values.size() == 1 ? values.getFirst() : values));
    for (String key : OF_PRINCIPAL) {
      String value = principal.fact(key.toLowerCase(Locale.ROOT));
      if (value != null) {
        context.put(key, value);
      }
    }
    Map<String, Object> simulation = new LinkedHashMap<>();
    simulation.put(
        "request",
        Map.of(
            "principal",
            principal instanceof Principal.Anonymous
                ? Map.of("type", "Anonymous")
                : principal.arn(),
            "action",
            action,
            "resource",
            Map.of("resource", resource, "accountId", owner),
            "contextVariables",
            context));
    simulation.put("identityPolicies", identity.stream().map(PolicyCase::named).toList());
    simulation.put("serviceControlPolicies", List.of());
    simulation.put("resourceControlPolicies", List.of());
    if (boundary != null) {
      simulation.put("permissionBoundaryPolicies", List.of(named(boundary)));
    }
    if (session != null) {
      simulation.put("sessionPolicy", session);
    }
    if (ofResource != null) {
      simulation.put("resourcePolicy", ofResource);
    }
    return json(simulation);
  }

  private static Map<String, Object> named(Map<String, Object> policy) {
    return Map.of("name", Integer.toString(System.identityHashCode(policy)), "policy", policy);
  }

  private static String json(Map<String, Object> value) {
    try {
      return JSON.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.tern.node.access;

import io.tern.protocols.policy.Actions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The policies that every cluster has, for those who want none of their own. */
public final class BuiltInPolicies {
  private static final Map<String, String> DOCUMENTS =
      Map.of(
          "TernFullAccess",
          document(List.of("*")),
          "TernSend",
          document(Actions.ofBuiltIn("TernSend")),
          "TernReceive",
          document(Actions.ofBuiltIn("TernReceive")),
          "TernReadOnly",
          document(Actions.ofBuiltIn("TernReadOnly")),
          "TernMetrics",
          document(Actions.ofBuiltIn("TernMetrics")));

  private BuiltInPolicies() {}

  /** The document by the policy's name. */
  public static Map<String, String> documents() {
    return DOCUMENTS;
  }

  /** The document of one of Tern's policies by its name, or of one of AWS's by its ARN. */
  public static Optional<String> find(String nameOrArn) {
    return Optional.ofNullable(DOCUMENTS.get(nameOrArn))
        .or(() -> AwsManagedPolicies.document(nameOrArn));
  }

  private static String document(List<String> actions) {
    return document("Allow", "Action", actions);
  }

  /**
   * @param element Action or NotAction
   */
  static String document(String effect, String element, List<String> actions) {
    return "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"%s\",\"%s\":[\""
            .formatted(effect, element)
        + String.join("\",\"", actions)
        + "\"],\"Resource\":\"*\"}]}";
  }
}

package io.tern.node.api;

import java.util.List;
import java.util.Map;

/**
 * One thing that a connector does.
 *
 * @param resource an ARN, or the URL of a function
 * @param role the ARN that the connector's configuration names for it; empty for none
 * @param isImplied whether its author needs no Allow within the account, only no Deny
 * @param facts what conditions compare, by key in lower case
 */
public record Permission(
    String action,
    String resource,
    String role,
    boolean isImplied,
    Map<String, List<String>> facts) {
  public static final String INVOKE = "lambda:InvokeFunction";
  public static final String PUT_OBJECT = "s3:PutObject";

  /** One that the author must be allowed. */
  public static Permission of(String action, String resource) {
    return new Permission(action, resource, "", false, Map.of());
  }

  public Permission implied() {
    return new Permission(action, resource, role, true, facts);
  }

  public Permission under(String roleArn) {
    return new Permission(action, resource, roleArn, isImplied, facts);
  }
}

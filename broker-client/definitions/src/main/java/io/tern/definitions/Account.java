package io.tern.definitions;

import java.util.Optional;

/** The account and region that resources are created in. Templates build names and ARNs of them. */
public record Account(String id, String region) {
  private static final int ARN_PARTS = 6;

  /** Where the resource with that ARN is; empty if the text is no ARN. */
  static Optional<Account> of(String arn) {
    String[] parts = arn.split(":", ARN_PARTS);
    return parts.length == ARN_PARTS && parts[0].equals("arn")
        ? Optional.of(new Account(parts[4], parts[3]))
        : Optional.empty();
  }

  String arn(String service, String resource) {
    return "arn:aws:" + service + ":" + region + ":" + id + ":" + resource;
  }
}

package io.tern.node.api;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.protocols.Needs.Right;
import io.tern.protocols.TernException;
import java.util.Map;
import java.util.Optional;

/**
 * The resolvers of all services. A resource that none of them recognizes is refused.
 *
 * @param byService by the prefix of their actions, such as {@code sqs}
 * @param arnPrefixes by service, what stands before a name in the ARNs of its first resource type
 */
public record ResourceResolvers(
    Map<String, ResourceResolver> byService, Map<String, String> arnPrefixes) {
  private static final ResourceResolver MISSING = (_, _, _) -> Resources.UNRECOGNIZED;

  public ResourceResolvers(Map<String, ResourceResolver> byService) {
    this(byService, Map.of());
  }

  ResourceResolver of(Right right) {
    return of(right.service());
  }

  ResourceResolver of(String service) {
    return byService.getOrDefault(service, MISSING);
  }

  /** See {@link ResourceResolver#byArn}. */
  public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
    return byService.values().stream()
        .flatMap(resolver -> resolver.byArn(action, caller, arn).stream())
        .findFirst();
  }

  Optional<TernException> invalidParameter(Message request) {
    return byService.values().stream()
        .flatMap(resolver -> resolver.invalidParameter(request).stream())
        .findFirst();
  }
}

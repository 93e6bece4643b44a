package io.tern.node.service;

import io.tern.node.api.Caller;
import io.tern.state.Arn;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A kind of resource that a {@link Service} declares. Permission checks, the audit log, alerts, the
 * topology and the search read these declarations, and keep no list of their own.
 *
 * @param list the resources of a caller's account and region, as far as this node knows them; it
 *     checks no permission and does not block
 * @param routes null if its resources send nothing
 */
public record ResourceType<D extends Resource>(
    Names names, Function<Caller, List<D>> list, @Nullable Routes<D> routes) {

  /**
   * How the type is named.
   *
   * @param type as in CloudFormation and CloudTrail, such as {@code AWS::Kinesis::Stream}
   * @param noun for people, such as "delivery stream"
   * @param service the service in its ARNs
   * @param arnPrefix what stands before a name in its ARNs, such as {@code stream/}; an asterisk
   *     stands for the name of a parent
   * @param listAction needed on the account to see that resources exist
   * @param describeAction needed on a resource to see its settings and status
   */
  public record Names(
      String type,
      String noun,
      String service,
      String arnPrefix,
      String listAction,
      String describeAction) {

    public String arn(String region, String account, String name) {
      return Arn.of(service, region, account, arnPrefix + name);
    }

    /** Gives the function an ARN of this type and the name in it. Empty for any other text. */
    public <N> Optional<N> parse(String text, BiFunction<Arn, String, N> name) {
      return Arn.parse(service, text)
          .filter(arn -> arn.resource().startsWith(arnPrefix))
          .map(arn -> name.apply(arn, arn.resource().substring(arnPrefix.length())));
    }

    /** Whether the ARN names a resource of this type, or a part of one. */
    public boolean covers(Arn arn) {
      return arn.service().equals(service)
          && arn.resource().matches(arnPrefix.replace("*", "[^/]*") + ".*");
    }
  }

  public ResourceType(Names names, Function<Caller, List<D>> list) {
    this(names, list, null);
  }

  /** Null unless its resources are connectors. */
  public @Nullable BackgroundWork<D> work() {
    return routes instanceof BackgroundWork<D> work ? work : null;
  }

  /** The type of an ARN. One that lives within another is declared later, and wins. */
  public static Optional<Names> find(List<ResourceType<?>> types, Arn arn) {
    return types.reversed().stream()
        .map(ResourceType::names)
        .filter(names -> names.covers(arn))
        .findFirst();
  }
}

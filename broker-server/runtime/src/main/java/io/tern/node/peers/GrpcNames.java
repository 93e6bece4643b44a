package io.tern.node.peers;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.tern.node.identity.PeerNames;
import java.net.URI;
import java.util.Objects;

/** Lets the channels of the peer port resolve their targets with {@link PeerNames}. */
final class GrpcNames extends NameResolver.Factory {

  private final PeerNames names;

  GrpcNames(PeerNames names) {
    this.names = names;
  }

  @Override
  public String getDefaultScheme() {
    return "dns";
  }

  @Override
  public NameResolver newNameResolver(URI uri, NameResolver.Args args) {
    String target = uri.getPath().substring(1);
    return new NameResolver() {
      private Runnable lookUp = () -> {};

      @Override
      public String getServiceAuthority() {
        return target;
      }

      @Override
      public void start(Listener2 channel) {
        lookUp =
            names.follow(
                target,
                Objects.requireNonNull(args.getOffloadExecutor()),
                addresses -> {
                  var groups = addresses.stream().map(EquivalentAddressGroup::new).toList();
                  channel.onResult(
                      ResolutionResult.newBuilder()
                          .setAddressesOrError(StatusOr.fromValue(groups))
                          .build());
                },
                failure ->
                    channel.onError(
                        Status.UNAVAILABLE
                            .withDescription("Cannot resolve " + target)
                            .withCause(failure)));
      }

      @Override
      public void refresh() {
        lookUp.run();
      }

      @Override
      public void shutdown() {}
    };
  }
}

package io.tern.node.raft.transport;

import io.tern.node.identity.PeerNames;
import java.net.URI;
import java.util.Objects;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;

/**
 * Lets the channels of the Raft port resolve their targets with {@link PeerNames}. It repeats
 * {@code GrpcNames}, because Ratis brings its own copy of gRPC.
 */
final class RaftNames extends NameResolver.Factory {

  private final PeerNames names;

  RaftNames(PeerNames names) {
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

package io.tern.node.partition;

import io.tern.proto.peer.PeerCall;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The table of all components' calls, in which {@link ServedStream} finds what another node asks.
 */
public record LeaderCalls(List<LeaderCall<?, ?>> calls) {

  public LeaderCalls {
    calls = List.copyOf(calls);
    Set<String> names = new HashSet<>();
    for (LeaderCall<?, ?> call : calls) {
      if (!names.add(call.name())) {
        throw new IllegalArgumentException("two calls are named " + call.name());
      }
    }
  }

  @Nullable LeaderCall<?, ?> find(PeerCall asked) {
    for (LeaderCall<?, ?> call : calls) {
      if (call.form().matches().test(asked)) {
        return call;
      }
    }
    return null;
  }
}

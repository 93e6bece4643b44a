package io.tern.support.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.tern.proto.console.ListResourcesRequest;
import java.util.Optional;

/** Tells the user of a command that the account has resources outside the command's region. */
public final class OtherRegions {
  private OtherRegions() {}

  /** Empty if there are none, or if the node does not say. */
  public static Optional<String> note(Session session) {
    var request =
        ListResourcesRequest.newBuilder()
            .setConnectorsOnly(true)
            .setWithoutStatus(true)
            .setWithOtherRegions(true)
            .build();
    try {
      return Optional.of(
              String.join(", ", session.console().listResources(request).getOtherRegionsList()))
          .filter(regions -> !regions.isEmpty())
          .map(regions ->
              "the resources in " + regions + " are left out: choose a region with --in-region");
    } catch (StatusRuntimeException refusal) {
      if (Failures.isDenied(refusal)
          || refusal.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
        return Optional.empty();
      }
      throw refusal;
    }
  }
}

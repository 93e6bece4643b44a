package io.tern.definitions.setup;

import io.grpc.StatusRuntimeException;
import io.tern.proto.console.ListResourcesRequest;
import io.tern.proto.console.ListResourcesResult;
import io.tern.proto.console.ResourceSummary;
import io.tern.support.rpc.RpcLimits;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.List;

/** Lists resources with their status, for the warnings of imports and lists. */
public final class ResourcePages {

  private ResourcePages() {}

  /** The resources of all pages that can be read. */
  public static List<ResourceSummary> readable(
      Session session, ListResourcesRequest.Builder request) {
    List<ResourceSummary> all = new ArrayList<>();
    try {
      for (int page = 0; all.size() < RpcLimits.LISTED; page++) {
        ListResourcesResult result = session.console().listResources(request.setPage(page).build());
        if (!all.addAll(result.getResourcesList()) || all.size() >= result.getMatching()) {
          break;
        }
      }
    } catch (StatusRuntimeException _) {
      // A warning that cannot be read must not fail an import or a list.
    }
    return all;
  }
}

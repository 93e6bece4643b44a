package io.tern.node.sts;

import io.tern.node.access.TestAccess;
import io.tern.node.access.WebIdentities;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import java.util.Map;

/** The operations of STS with their permission checks, for tests that need no port. */
public final class TestSts {
  private TestSts() {}

  public static OperationHandlers of(TestAccess access, WebIdentities.KeySource keys) {
    RequestAuthorizer requests =
        access.requests(() -> {}, _ -> Map.of("sts", new RoleResolver(access.directory())));
    return StsApi.table(
            TestAccess.SEALING_KEY,
            access.directory(),
            access.webIdentities(keys),
            requests,
            access.clock())
        .guarded(requests);
  }
}

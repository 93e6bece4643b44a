package io.tern.support.rpc;

import io.tern.proto.links.Link;
import io.tern.proto.links.LinkStatus;
import io.tern.proto.links.ListLinksRequest;
import java.util.List;

/** The links of the account in which a session acts. */
public final class AccountLinks {
  private AccountLinks() {}

  /** As that account calls them: without the account, also in their names. */
  public static List<Link> list(Session session) {
    ListLinksRequest request = ListLinksRequest.newBuilder().setOnlyCallersAccount(true).build();
    return session.links().listLinks(request).getLinksList().stream()
        .map(LinkStatus::getLink)
        .map(link ->
            link.getAccount().isEmpty()
                ? link
                : link.toBuilder()
                    .setName(link.getName().substring(link.getAccount().length() + 1))
                    .clearAccount()
                    .build())
        .toList();
  }
}

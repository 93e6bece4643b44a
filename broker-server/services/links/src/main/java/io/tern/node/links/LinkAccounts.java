package io.tern.node.links;

import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.service.NodeContext;
import io.tern.proto.links.Link;
import io.tern.state.FeatureLevel;

/**
 * Tells the links of different accounts apart. Those of the cluster's own account have plain names,
 * and all others are named ACCOUNT:NAME, also in logs and metrics.
 */
record LinkAccounts(NodeContext node, RequestAuthorizer authorizer) {
  /** A checked link as it is stored for a queue of that account. */
  Link placed(Link link, String account) {
    if (account.equals(node.directory().ownAccount())) {
      return link;
    }
    Replies.requireLevel(node.mirror(), FeatureLevel.ACCOUNTS);
    return link.toBuilder().setName(account + ":" + link.getName()).setAccount(account).build();
  }

  /** The stored name of the link that the caller means. */
  String fullName(Caller caller, String name) {
    return name.contains(":") || caller.account().equals(node.directory().ownAccount())
        ? name
        : caller.account() + ":" + name;
  }

  /**
   * The caller in the link's account. It throws if the caller may not act there. The only unsigned
   * caller that gets here in a closed cluster is the node, with its definitions file.
   */
  Caller actingOn(Caller caller, LinkDefinition link) {
    return !caller.signed() || link.isOf(caller.account(), node.directory().ownAccount())
        ? caller
        : authorizer.inAccount(caller, link.account());
  }
}

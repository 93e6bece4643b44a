package io.tern.node.webhooks;

import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.limits.Limits;
import java.util.List;

/** The definitions of webhooks. */
final class WebhookDirectory extends Definitions<WebhookDefinition> {
  private final CatalogueMirror mirror;

  WebhookDirectory(NodeContext node) {
    super(
        node,
        new Storage(
            ServiceDefinitions.prefix(WebhookService.NUMBER),
            "this webhook",
            new Quota(
                WebhookLimits.WEBHOOKS,
                true,
                WebhookError.LIMIT_EXCEEDED,
                "A cluster may have at most %d webhooks.")),
        WebhookDefinition::parse);
    this.mirror = node.mirror();
  }

  /** Webhooks have no region. */
  @Override
  public List<WebhookDefinition> list(Caller caller) {
    return list("", caller.account(), "", Limits.RESOURCES);
  }

  @Override
  public Edit<WebhookDefinition> creation(ResourceKey key, WebhookDefinition webhook) {
    requireTarget(webhook);
    return super.creation(key, webhook);
  }

  void requireTarget(WebhookDefinition webhook) {
    if (!hasTarget(webhook)) {
      throw webhook.target().missing();
    }
  }

  boolean hasTarget(WebhookDefinition webhook) {
    return webhook.target().attributes(mirror).isPresent();
  }
}

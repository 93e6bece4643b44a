package io.tern.node.delivery;

import io.tern.node.catalogue.StoredRecipients;
import io.tern.node.outbound.Outcome;
import io.tern.state.Command.CatalogueCommand;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Disables the endpoint of a device whose token its provider does not know any more: apps look at
 * {@code Enabled} to register anew. {@link Deliveries} asks it after each push.
 */
final class DeadDevices {
  private static final int NOT_FOUND = 404;
  private static final int GONE = 410;
  private static final String ENABLED = "Enabled";

  private final StoredRecipients recipients;
  private final Function<CatalogueCommand, CompletableFuture<Reply>> catalogue;

  DeadDevices(
      StoredRecipients recipients, Function<CatalogueCommand, CompletableFuture<Reply>> catalogue) {
    this.recipients = recipients;
    this.catalogue = catalogue;
  }

  /** How a push ended. One that comes too late for a change of the endpoint changes nothing. */
  void pushed(RenderedDelivery.PushMessage push, Outcome outcome) {
    if (!(outcome instanceof Outcome.Refused(int status, _))
        || (status != NOT_FOUND && status != GONE)) {
      return;
    }
    var _ =
        recipients
            .read(() -> PhoneAndPush.device(push.endpoint()).flatMap(recipients::endpoint))
            .thenAccept(found ->
                found
                    .filter(device -> push.token().equals(device.attributes().get("Token")))
                    .ifPresent(this::disable));
  }

  private void disable(ResourceDefinition device) {
    SortedMap<String, String> attributes = new TreeMap<>(device.attributes());
    if (!"false".equals(attributes.put(ENABLED, "false"))) {
      var _ = catalogue.apply(new PutResource(device.key(), device.revision(), attributes));
    }
  }
}

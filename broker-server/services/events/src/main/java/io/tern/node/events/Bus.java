package io.tern.node.events;

import io.tern.node.config.RandomIds;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.proto.buses.StoredBus;
import io.tern.proto.events.DescribeEventBusResult;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** One revision of an event bus. */
record Bus(StoredBus stored) implements Definition {
  static Bus parse(ResourceDefinition resource) {
    return new Bus(Definition.parse(StoredBus.parser(), resource));
  }

  static StoredBus.Builder create(BusName name, long nowMillis) {
    return StoredBus.newBuilder()
        .setId(RandomIds.next().getMostSignificantBits())
        .setSettings(
            DescribeEventBusResult.newBuilder()
                .setName(name.name())
                .setArn(name.arn())
                .setCreationTime(nowMillis)
                .setLastModifiedTime(nowMillis));
  }

  DescribeEventBusResult settings() {
    return stored.getSettings();
  }

  @Nullable String policy() {
    return settings().hasPolicy() ? settings().getPolicy() : null;
  }

  @Override
  public long id() {
    return stored.getId();
  }

  @Override
  public String arn() {
    return settings().getArn();
  }

  @Override
  public Map<String, String> tags() {
    return stored.getTagsMap();
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    return Definition.attributesOf(stored, id());
  }
}

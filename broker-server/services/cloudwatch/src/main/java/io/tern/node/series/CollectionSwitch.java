package io.tern.node.series;

import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.state.Arn;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.limits.ErrorCode;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The definition that tells all nodes to store Tern's own metrics. The first alarm or read creates
 * it.
 */
public final class CollectionSwitch {
  private static final ResourceKey KEY =
      ServiceDefinitions.key(MetricMachine.STORAGE.number(), "", "", "collection");

  private record Marker(long id, String arn) implements Definition {
    Marker() {
      this(1, Arn.CLUSTER);
    }

    @Override
    public SortedMap<String, String> attributes(Keyring keyring) {
      return ServiceDefinitions.identified(new TreeMap<>(), id);
    }
  }

  private final Definitions<Marker> markers;

  public CollectionSwitch(NodeContext node) {
    markers =
        new Definitions<>(
            node,
            new Definitions.Storage(
                KEY.name(),
                "the collection of metrics",
                new Definitions.Quota(Integer.MAX_VALUE, true, ErrorCode.OVER_LIMIT, "")),
            _ -> new Marker());
  }

  boolean isOn() {
    return markers.stored(KEY).isPresent();
  }

  public CompletableFuture<?> turnOn(Caller caller) {
    return isOn()
        ? CompletableFuture.completedFuture(true)
        : markers.decide(
            caller,
            () ->
                isOn()
                    ? CatalogueEdits.Edit.none(new Marker())
                    : markers.creation(KEY, new Marker()));
  }
}

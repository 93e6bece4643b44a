package io.tern.chaos.workload;

import io.tern.chaos.PushGateway;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** All workloads there are, by name. Runs make theirs here; a new one is added here. */
public final class Workloads {
  private static final Map<String, Function<WorkloadContext, Workload>> ALL = all();

  /**
   * Only for the soak: they need authentication, true clocks, disks that are not full, or a node
   * that stays.
   */
  private static final Map<String, Function<WorkloadContext, Workload>> SOAK_ONLY =
      Map.of(
          "frameworks",
          FrameworksWorkload::new,
          "metrics",
          MetricsWorkload::new,
          "webhooks",
          WebhooksWorkload::new);

  private Workloads() {}

  public static List<String> namesForSoak() {
    return Stream.concat(ALL.keySet().stream(), SOAK_ONLY.keySet().stream().sorted()).toList();
  }

  public static List<String> names() {
    return new ArrayList<>(ALL.keySet());
  }

  /** The options that nodes need to reach the workloads' servers at that address. */
  public static List<String> nodeFlags(String host) {
    return Stream.concat(
            FirehoseWorkload.nodeFlags(host).stream(),
            PushGateway.nodeFlags(host, WideTopicWorkload.PORT).stream())
        .toList();
  }

  public static Workload create(String name, WorkloadContext context) {
    Function<WorkloadContext, Workload> workload =
        (ALL.containsKey(name) ? ALL : SOAK_ONLY).get(name);
    if (workload == null) {
      throw new IllegalArgumentException("no workload " + name + ", there are " + ALL.keySet());
    }
    return workload.apply(context);
  }

  private static Map<String, Function<WorkloadContext, Workload>> all() {
    Map<String, Function<WorkloadContext, Workload>> all = new LinkedHashMap<>();
    all.put("standard", StandardWorkload::new);
    all.put("fifo", FifoWorkload::new);
    all.put("delays", DelaysWorkload::new);
    all.put("visibility", VisibilityWorkload::new);
    all.put("dead-letter", DeadLetterWorkload::new);
    all.put("fan-out", FanOutWorkload::new);
    all.put("fifo-topic", FifoTopicWorkload::new);
    all.put("administration", AdministrationWorkload::new);
    all.put("mixed", MixedWorkload::new);
    all.put("java-client", JavaClientWorkload::new);
    all.put("consume-streams", ConsumeStreamsWorkload::new);
    all.put("kinesis", KinesisWorkload::new);
    all.put("lease-table", LeaseTableWorkload::new);
    all.put("mappings", MappingsWorkload::new);
    all.put("firehose", FirehoseWorkload::new);
    all.put("links", LinksWorkload::new);
    all.put("events", EventsWorkload::new);
    all.put("catalogue", CatalogueWorkload::new);
    all.put("wide-topic", WideTopicWorkload::new);
    return all;
  }
}

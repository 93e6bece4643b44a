package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.cluster.AddPartitionsRequest;
import io.tern.proto.cluster.ChangeSettingsRequest;
import io.tern.proto.cluster.ClusterSettings;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern cluster settings}. */
@CommandLine.Command(
    name = "settings",
    description = {
      "Shows the cluster's settings, after changing any that you pass.",
      "The cluster applies a change automatically, by moving replicas and leaders one at a"
          + " time."
    },
    footer = {
      "  tern cluster settings",
      "  tern cluster settings --partitions 12 --leader-zone zone-a"
    })
public final class ChangeSettings implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "The number of replicas of each partition, if there are enough nodes: 1, 3, 5 or 7.")
  private @Nullable Integer replicas;

  @CommandLine.Option(
      names = "--leader-zone",
      paramLabel = "ZONE",
      description = "The preferred zone for partition leaders. Pass '' for no preference.")
  private @Nullable String leaderZone;

  @CommandLine.Option(
      names = "--partitions",
      paramLabel = "N",
      description =
          "A fixed number of data partitions, which cannot be reduced and no longer follows the"
              + " nodes. Queues are then distributed evenly instead of packed into few partitions.")
  private @Nullable Integer partitions;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ChangeSettings(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::changed);
  }

  private Answer changed(Session session) {
    if (replicas != null || leaderZone != null) {
      ChangeSettingsRequest.Builder request = ChangeSettingsRequest.newBuilder();
      if (replicas != null) {
        request.setReplicas(replicas);
      }
      if (leaderZone != null) {
        request.setLeaderZone(leaderZone);
      }
      var _ = session.cluster().changeSettings(request.build());
    }
    if (partitions != null) {
      var _ =
          session
              .cluster()
              .addPartitions(AddPartitionsRequest.newBuilder().setTotal(partitions).build());
    }
    DescribeClusterResult cluster =
        session.cluster().describeCluster(DescribeClusterRequest.getDefaultInstance());
    int total = partitions != null ? partitions : cluster.getPartitionsCount() - 1;
    return answer(cluster.getSettings(), total);
  }

  private static Answer answer(ClusterSettings settings, int partitions) {
    String zone = settings.getLeaderZone();
    return new Answer(
        Table.pairs(
            List.of(
                List.of("replicas", Integer.toString(settings.getReplicas())),
                List.of("leader zone", zone.isEmpty() ? "any" : zone),
                List.of("partitions", Integer.toString(partitions)),
                List.of("follow nodes", settings.getAutomaticPartitions() ? "yes" : "no"))),
        Value.fields()
            .with("replicas", settings.getReplicas())
            .with("leaderZone", zone)
            .with("partitions", partitions)
            .with("automaticPartitions", settings.getAutomaticPartitions()));
  }
}

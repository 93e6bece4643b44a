import java.io.IOException;
import software.amazon.kinesis.common.ConfigsBuilder;
import software.amazon.kinesis.leases.LeaseManagementConfig;

/** Runs {@link Workers} with KCL 3. */
public final class Kcl3Worker {
  public static void main(String[] arguments) throws IOException {
    Workers.run(arguments, Kcl3Worker::leases);
  }

  private static LeaseManagementConfig leases(ConfigsBuilder configs) {
    LeaseManagementConfig leases = configs.leaseManagementConfig();
    leases.workerUtilizationAwareAssignmentConfig().disableWorkerMetrics(true);

    leases.workerUtilizationAwareAssignmentConfig().workerMetricsReporterFreqInMillis(5_000);
    return leases
        .leaseAssignmentIntervalMillis(3_000L)
        .dynamoDbLockBasedLeaderLeaseDurationInMillis(10_000)
        .dynamoDbLockBasedLeaderHeartbeatPeriodInMillis(2_000);
  }
}

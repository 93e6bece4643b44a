package io.tern.chaos.workload;

import io.tern.chaos.ClusterClients;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.Datapoint;
import software.amazon.awssdk.services.cloudwatch.model.MetricDatum;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/** Custom metrics that an alarm watches. Each value is put in a new session of an IAM role. */
final class MetricsWorkload implements LoadedWorkload {
  private static final String NAMESPACE = "Soak";
  private static final String TRUST =
      """
      {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"sts:AssumeRole",
       "Principal":{"AWS":"arn:aws:iam::000000000000:root"}}]}\
      """;
  private static final String PERMISSIONS =
      """
      {"Version":"2012-10-17",
       "Statement":[{"Effect":"Allow","Action":"cloudwatch:PutMetricData","Resource":"*"}]}\
      """;

  private record Clients(IamClient iam, StsClient sts, CloudWatchClient metrics) {}

  private final WorkloadContext context;
  private final Load load;
  private final ConnectorLoad connectors;
  private final String name;
  private final Instant began = Instant.now();
  private final Map<URI, Clients> clients = new ConcurrentHashMap<>();

  MetricsWorkload(WorkloadContext context) {
    this.context = context;
    // Each operation makes three calls.
    this.load =
        new Load("metrics", context.withRate(Math.ceilDiv(context.operationsPerSecond(), 3)));
    this.connectors = new ConnectorLoad(load, context);
    this.name = load.name("level");
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    var _ =
        load.unrecorded(node ->
            at(node).iam().createRole(r -> r.roleName(name).assumeRolePolicyDocument(TRUST)));
    var _ =
        load.unrecorded(node ->
            at(node)
                .iam()
                .putRolePolicy(
                    r -> r.roleName(name).policyName("put").policyDocument(PERMISSIONS)));
    String topic = load.topic("alerts").arn();
    var _ =
        load.unrecorded(node ->
            at(node)
                .metrics()
                .putMetricAlarm(r ->
                    r.alarmName(name)
                        .namespace(NAMESPACE)
                        .metricName(name)
                        .statistic("Average")
                        .period(60)
                        .evaluationPeriods(1)
                        .comparisonOperator("GreaterThanThreshold")
                        .threshold(0.5)
                        .alarmActions(topic)
                        .okActions(topic)));
    connectors.submitter(
        name,
        false,
        (submit, node) -> {
          put(at(node));
          // A value cannot be read back by itself. The drain compares their number instead.
          connectors.record(new Call.Invoke(name, List.of(), List.of(submit.body())));
          return new Answer.Nothing();
        });
  }

  private void put(Clients node) {
    String role = node.iam().getRole(r -> r.roleName(name)).role().arn();
    Credentials session =
        node.sts().assumeRole(r -> r.roleArn(role).roleSessionName("soak")).credentials();
    StaticCredentialsProvider key =
        StaticCredentialsProvider.create(
            AwsSessionCredentials.create(
                session.accessKeyId(), session.secretAccessKey(), session.sessionToken()));
    // The alarm changes its state every two minutes.
    double level = Duration.between(began, Instant.now()).toMinutes() % 4 < 2 ? 1 : 0;
    MetricDatum value = MetricDatum.builder().metricName(name).value(level).build();
    node.metrics()
        .putMetricData(r ->
            r.namespace(NAMESPACE)
                .metricData(value)
                .overrideConfiguration(c -> c.credentialsProvider(key)));
  }

  @Override
  public void drain() {
    try {
      List<Datapoint> hours =
          load.unrecorded(node ->
                  at(node)
                      .metrics()
                      .getMetricStatistics(r ->
                          r.namespace(NAMESPACE)
                              .metricName(name)
                              .startTime(began.minusSeconds(60))
                              .endTime(Instant.now().plusSeconds(3_600))
                              .period(3_600)
                              .statisticsWithStrings("SampleCount")))
              .datapoints();
      long stored = hours.stream().mapToLong(hour -> hour.sampleCount().longValue()).sum();
      connectors.record(new Call.Counted(name, "stored", stored, -1));
    } finally {
      load.close();
    }
  }

  private Clients at(NodeClients node) {
    ClusterClients factory = context.clients();
    return clients.computeIfAbsent(
        context.endpoint(node),
        endpoint ->
            new Clients(
                factory.aws(IamClient.builder(), endpoint, NodeClients.READ_TIMEOUT).build(),
                factory.aws(StsClient.builder(), endpoint, NodeClients.READ_TIMEOUT).build(),
                factory
                    .aws(CloudWatchClient.builder(), endpoint, NodeClients.READ_TIMEOUT)
                    .build()));
  }
}

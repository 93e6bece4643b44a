package io.tern.links;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A closed cluster whose teams have an account each, with a user and a role that moves it. */
final class TeamSite implements AutoCloseable {
  static final String EXTERNAL_ID = "moving-day";

  /** The key of a user who may do everything with links, but may not act in other accounts. */
  static final String CLERK = "CLERK";

  private static final String ROOT = "ROOT";
  private static final String SECRET = "the-secret-of-every-key-here";

  private final Path folder;
  private final TernCluster cluster;
  private final Map<String, SqsClient> sqs = new ConcurrentHashMap<>();
  private final Map<String, SnsClient> sns = new ConcurrentHashMap<>();

  /** Each account's user has a key whose ID is the account's. */
  TeamSite(String name, Path folder, List<String> accounts) throws IOException {
    this.folder = folder;
    StringBuilder access =
        new StringBuilder(
            """
            format: tern
            access:
              policies:
                links: {Statement: [{Effect: Allow, Action: ["sqs:*", "sts:AssumeRole", "tern:*Link*", "tern:*Remote"], Resource: "*"}]}
              users:
                clerk: {policies: [links], keys: [{id: CLERK, secretFile: secret}]}
              accounts:
            """);
    for (String account : accounts) {
      access.append(
          """
              "%1$s":
                users: {app: {policies: [TernFullAccess], keys: [{id: "%1$s", secretFile: secret}]}}
                roles:
                  mover:
                    policies: [TernFullAccess]
                    trust: {Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {AWS: "000000000000"}, Condition: {StringEquals: {"sts:ExternalId": %2$s}}}]}
          """
              .formatted(account, EXTERNAL_ID));
    }
    Files.writeString(folder.resolve("secret"), SECRET);
    Path file = Files.writeString(folder.resolve("access.yaml"), access);
    for (String key : Stream.concat(Stream.of(ROOT, CLERK), accounts.stream()).toList()) {
      Files.writeString(
          keyFile(key), "AWS_ACCESS_KEY_ID=%s%nAWS_SECRET_ACCESS_KEY=%s%n".formatted(key, SECRET));
    }
    cluster =
        TernCluster.start(
            ClusterSpec.ofNodes(name, 1)
                .deliversToLoopback()
                .leavesAtOnce()
                .withFlags(
                    "--access=closed", "--root-access-key=" + ROOT, "--root-secret-key=" + SECRET));
    try {
      tern("access apply " + file).done();
    } catch (AssertionError failure) {
      cluster.close();
      throw failure;
    }
  }

  static String role(String account) {
    return "arn:aws:iam::" + account + ":role/mover";
  }

  URI url() {
    return cluster.endpoints().getFirst();
  }

  Path keyFile(String key) {
    return folder.resolve(key);
  }

  /** The options with which {@code tern import} reads an account of this site. */
  String asSource(String account) {
    return "--from %s --from-region us-east-1 --from-credentials %s --from-role %s --from-external-id %s"
        .formatted(url(), keyFile(CLERK), role(account), EXTERNAL_ID);
  }

  /** The arguments of {@code tern remote set} for an account of this site. */
  String asRemote(String account) {
    return "%s --remote-credentials %s --role %s --external-id %s"
        .formatted(url(), keyFile(CLERK), role(account), EXTERNAL_ID);
  }

  /** Runs the command as the operator; spaces separate its words. */
  Outcome tern(String words) {
    return tern(ROOT, words);
  }

  Outcome tern(String key, String words) {
    return Tern.inProcess(cluster.grpcTargets().getFirst())
        .run((words + " --credentials " + keyFile(key)).split(" +", -1));
  }

  /** Creates what a definitions file says, as the account's user. */
  void define(String account, String yaml) {
    try {
      Path file = Files.writeString(folder.resolve(account + ".yaml"), "format: tern\n" + yaml);
      tern(account, "import " + file).done();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  SqsClient sqs(String account) {
    return sqs.computeIfAbsent(
        account,
        _ ->
            AwsClients.client(
                SqsClient.builder(), url(), AwsBasicCredentials.create(account, SECRET)));
  }

  SnsClient sns(String account) {
    return sns.computeIfAbsent(
        account,
        _ ->
            AwsClients.client(
                SnsClient.builder(), url(), AwsBasicCredentials.create(account, SECRET)));
  }

  /** Receives the queue's only message until the queue has moved it to its dead-letter queue. */
  void fail(String account, String queue) {
    await()
        .atMost(Site.WITHIN)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(() ->
            sqs(account)
                .receiveMessage(r -> r.queueUrl(queue).visibilityTimeout(0))
                .messages()
                .isEmpty());
  }

  @Override
  public void close() {
    sqs.values().forEach(SqsClient::close);
    sns.values().forEach(SnsClient::close);
    cluster.close();
  }
}

package io.tern.node;

import io.tern.command.ServeWord;
import io.tern.definitions.DefinitionsFile;
import io.tern.disk.DiskFault;
import io.tern.disk.StorageFailure;
import io.tern.node.backup.RestoreOptions;
import io.tern.node.config.AccessConfig;
import io.tern.node.config.CorsOrigins;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.DnsCacheSettings;
import io.tern.node.config.Exposure;
import io.tern.node.config.Member;
import io.tern.node.config.Security;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.raft.recovery.PartitionDamaged;
import io.tern.node.service.Service;
import io.tern.state.UnknownFeatureLevel;
import io.tern.state.catalogue.SigningKey;
import io.tern.state.limits.ClusterLimits;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** {@code tern serve}: one node, alone or as a member of a cluster. */
@CommandLine.Command(
    name = ServeWord.NAME,
    mixinStandardHelpOptions = true,
    sortOptions = false,
    abbreviateSynopsis = true,
    description = {
      ServeWord.DESCRIPTION,
      "You can also set every option in the environment (--admin-port as TERN_ADMIN_PORT),"
          + " or in the properties file that TERN_CONFIG names (as admin-port=9325)."
    },
    footer = {
      "  tern serve --data ./data",
      "",
      "  tern serve --node-id n1 --host 0.0.0.0 --data /var/lib/tern \\",
      "      --cluster-secret-file cluster.secret --cluster \\",
      "      n1/zone-a=10.0.1.5:9326:9327,n2/zone-b=10.0.2.5:9326:9327,n3/zone-c=10.0.3.5:9326:9327",
      "",
      "  tern serve --node-id n1 --zone zone-a --host 0.0.0.0 --data /var/lib/tern \\",
      "      --cluster-secret-file cluster.secret --cluster-dns tern-nodes --advertise n1.tern-nodes"
    })
final class ServeCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(ServeCommand.class);
  private static final Pattern ACCOUNT = Pattern.compile("\\d{12}");
  private static final Pattern TEXT = Pattern.compile("[A-Za-z0-9._-]+");

  @CommandLine.Spec
  private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @CommandLine.Mixin private PortOptions ports = new PortOptions();

  @CommandLine.Option(
      names = "--host",
      defaultValue = "127.0.0.1",
      description =
          "The address to listen on. Use 0.0.0.0 for all interfaces (default:"
              + " ${DEFAULT-VALUE}).")
  private String host = "127.0.0.1";

  @CommandLine.Option(
      names = "--data",
      defaultValue = "./data",
      description = "The node's data directory (default: ${DEFAULT-VALUE}).")
  private Path data = Path.of("data");

  @CommandLine.Option(
      names = "--account",
      defaultValue = "000000000000",
      description = "The AWS account ID in queue URLs and ARNs (default: ${DEFAULT-VALUE}).")
  private String account = "";

  @CommandLine.Option(
      names = "--former-accounts",
      split = ",",
      paramLabel = "ACCOUNT",
      description =
          "Account IDs that your queue URLs had before you moved to Tern. Such a URL names the caller's own queue.")
  private List<String> formerAccounts = List.of();

  @CommandLine.Option(
      names = "--region",
      defaultValue = "us-east-1",
      description = "The AWS region for requests that do not name one (default: ${DEFAULT-VALUE}).")
  private String region = "";

  @CommandLine.Option(
      names = "--base-url",
      defaultValue = "",
      description =
          "The base of queue URLs. If you omit it, the Host header of each request is used.")
  private String baseUrl = "";

  @CommandLine.Option(
      names = "--behind-proxy",
      description =
          "Trusts the X-Forwarded-Proto, -Host, -Port and -For headers. Use"
              + " it only if clients cannot reach the node except through a proxy.")
  private boolean behindProxy;

  @CommandLine.Option(
      names = "--cors-origin",
      split = ",",
      paramLabel = "ORIGIN",
      description =
          "The origins whose web pages may call the HTTP port (CORS), such as"
              + " http://localhost:3000, or * for all (default: none).")
  private List<String> corsOrigins = List.of();

  @CommandLine.Option(
      names = "--relaxed",
      description =
          "Behaves as emulators do, for tests. It turns off the 60-second waits of SQS for purging"
              + " and re-creating a queue, accepts and reports protections that have no effect, and"
              + " ignores an unknown account in a queue URL.")
  private boolean relaxed;

  @CommandLine.Mixin private DefinitionOptions definitions = new DefinitionOptions();

  @CommandLine.Mixin private TestModeOptions testMode = new TestModeOptions();

  @CommandLine.Mixin private ClusterOptions cluster = new ClusterOptions();

  @CommandLine.Mixin private RestoreOptions restore = new RestoreOptions();

  @CommandLine.Option(
      names = "--partitions",
      defaultValue = "0",
      description =
          "A fixed number of data partitions for a new cluster. With 0, a single node has 2, and a"
              + " cluster at least 6 and one for each node. With a fixed number, queues are"
              + " distributed evenly instead of packed into few partitions.")
  private int partitions;

  @CommandLine.Option(
      names = "--snapshot-log-bytes",
      defaultValue = "67108864",
      description =
          "A partition takes a snapshot (checkpoint) after this many bytes of Raft log"
              + " (default: ${DEFAULT-VALUE}).")
  private long snapshotLogBytes;

  @CommandLine.Mixin private StreamStorageOptions streams = new StreamStorageOptions();

  @CommandLine.Option(
      names = "--log-format",
      defaultValue = "text",
      description = "The log format: text or json (default: ${DEFAULT-VALUE}).")
  private LogFormat logFormat = LogFormat.TEXT;

  /** For the class cache of the JVM, which is written when it ends; see deploy/Dockerfile. */
  @CommandLine.Option(
      names = "--stop-when-ready",
      hidden = true,
      description = "Starts, serves a few requests that it generates itself, and stops.")
  private boolean stopWhenReady;

  @CommandLine.Option(
      names = "--training-seconds",
      hidden = true,
      description = "With --stop-when-ready: how long to run a generated load.")
  private int trainingSeconds;

  @CommandLine.Mixin private StopOptions stop = new StopOptions();

  @CommandLine.Mixin private TracingOptions tracing = new TracingOptions();

  @CommandLine.Mixin private SigningOptions signing = new SigningOptions();

  @CommandLine.Mixin private DeliveryOptions delivery = new DeliveryOptions();

  @CommandLine.Mixin private AccessOptions access = new AccessOptions();

  @CommandLine.Mixin private ConsoleOptions console = new ConsoleOptions();

  @CommandLine.Mixin private TlsOptions tls = new TlsOptions();

  @CommandLine.Mixin private MasterKeyOptions masterKey = new MasterKeyOptions();

  private final List<Service.Factory> additionalServices;

  ServeCommand(List<Service.Factory> additionalServices) {
    this.additionalServices = additionalServices;
  }

  @Override
  public Integer call() throws Exception {
    try {
      return serve();
    } catch (IOException | PartitionDamaged | UnknownFeatureLevel failure) {
      // A start that cannot be is told in one line.
      throw new CommandFailure(Exit.FAILED, FatalErrors.ofStart(failure), failure);
    }
  }

  private int serve() throws Exception {
    testMode.begin();
    logFormat.begin();
    access.beginAudit();
    DnsCacheSettings.forgetSoon();
    ShutdownHook hook = ShutdownHook.install(testMode::removeData);
    try {
      if (testMode.isOn()) {
        data = testMode.createDataDirectory();
        ports.chooseFreePorts(host);
      }
      TernConfig config = config();
      tellWhatIsUnknown();
      DefinitionsFile defined = definitions.read(config.identity());
      testMode.watchInput();
      TernNode node = node(config);
      hook.start(node, defined);
      testMode.ready(config);
      if (stopWhenReady) {
        new ServeTraining(config).run();
        hook.release();
        node.stop();
        new ClusterTraining(config, () -> new NodeMetrics(tracing.tracing(config.nodeId())))
            .run(trainingSeconds);
      }
      AotCacheRequest.placeIfWanted(trainingSeconds);
      node.awaitStop();
      return 0;
    } catch (IOException | UncheckedIOException | StorageFailure failure) {
      throw inOneLine(failure);
    }
  }

  /** A name in the environment that is mistyped must not pass for a setting. */
  private void tellWhatIsUnknown() {
    if (spec.defaultValueProvider() instanceof OptionSources sources) {
      for (String name : sources.unknown(spec)) {
        LOG.warn("{} in the environment is not an option of tern serve, and is ignored", name);
      }
      for (String name : sources.ofServices(spec)) {
        LOG.info(
            "{} in the environment is the address of a Kubernetes Service, and is ignored", name);
      }
    }
  }

  /** Of a full disk, or too many files, people want to know where, not in which method. */
  private Exception inOneLine(Exception failure) {
    return DiskFault.of(failure)
        .filter(fault -> fault == DiskFault.FULL || fault == DiskFault.TOO_MANY_FILES)
        .flatMap(_ -> FatalErrors.of(failure, data))
        .<Exception>map(words -> new IOException(words, failure))
        .orElse(failure);
  }

  private TernNode node(TernConfig config) throws IOException {
    try {
      PortOptions.claim(config);
      NodeMetrics metrics = new NodeMetrics(tracing.tracing(config.nodeId()));
      TlsOptions.follow(config.security().tls(), metrics, WallClock.system());
      return new TernNode(
          config, signingKey(), additionalServices, stop.times(), metrics, WallClock.system());
    } catch (IllegalArgumentException mistake) {
      throw mistake(mistake);
    }
  }

  private @Nullable SigningKey signingKey() {
    try {
      return signing.signingKey();
    } catch (IllegalArgumentException mistake) {
      throw mistake(mistake);
    }
  }

  TernConfig config() {
    try {
      String nodeId = cluster.nodeId();
      PortOptions.Ports given = ports.ports(host, cluster.isAlone());
      List<Member> members =
          cluster.members(
              new Member(nodeId, "zone-a", host, given.peer(), given.raft(), given.grpc()));
      require(
          partitions >= 0 && partitions <= ClusterLimits.PARTITIONS,
          "--partitions is " + partitions + "; it must be from 0 to " + ClusterLimits.PARTITIONS);
      require(
          snapshotLogBytes > 0,
          "--snapshot-log-bytes is " + snapshotLogBytes + "; it must be above 0");
      int chosen = partitions > 0 ? partitions : defaultPartitions(cluster.firstNodes());
      TernConfig.Identity identity = identity();
      boolean isPrivate = ExposureRules.isPrivate(host, identity);
      AccessConfig accessConfig = access.config(isPrivate || testMode.isOn());
      testMode.check(cluster, accessConfig);
      DeliveryConfig deliveries = delivery.config(region);
      return new TernConfig(
          nodeId,
          members,
          cluster.lookup(),
          new TernConfig.Listen(
              host,
              given.api(),
              given.admin(),
              ports.grpcPort(members, nodeId),
              CorsOrigins.parse(corsOrigins),
              console.config(isPrivate),
              exposure(members, nodeId)),
          data,
          chosen,
          identity,
          relaxed || testMode.isOn(),
          snapshotLogBytes,
          deliveries,
          new Security(accessConfig, tls.config(), masterKey.config()),
          cluster.electionTimeoutMillis(),
          streams.config(deliveries.firehose().store()),
          testMode.isOn(),
          new TernConfig.Lifecycle(
              restore.filling(data, nodeId, Services::machines),
              cluster.isFinalizedManually() && !testMode.isOn(),
              partitions > 0));
    } catch (IllegalArgumentException mistake) {
      throw mistake(mistake);
    }
  }

  private Exposure exposure(List<Member> members, String nodeId) {
    boolean isLoopback =
        ExposureRules.isLoopback(host)
            && members.stream()
                .filter(member -> member.id().equals(nodeId) && cluster.lookup() == null)
                .allMatch(self -> ExposureRules.isLoopback(self.host()));
    return new Exposure(cluster.isAlone(), isLoopback, tls.allowsPlainText());
  }

  /** Queues of an account that is no number of AWS stay within reach of nodes that have them. */
  private TernConfig.Identity identity() {
    boolean isNew = !Files.exists(data.resolve("node.properties"));
    if (!ACCOUNT.matcher(account).matches() && (isNew || !TEXT.matcher(account).matches())) {
      throw new IllegalArgumentException("--account is '" + account + "'; it must have 12 digits");
    }
    if (!TEXT.matcher(region).matches()) {
      throw new IllegalArgumentException(
          "--region is '"
              + region
              + "'; it may only contain letters, digits and hyphens, as in us-east-1");
    }
    require(
        formerAccounts.stream().allMatch(ACCOUNT.asMatchPredicate()),
        "each of --former-accounts must have 12 digits");
    return new TernConfig.Identity(
        account, region, baseUrl(), behindProxy, Set.copyOf(formerAccounts));
  }

  private static void require(boolean holds, String mistake) {
    if (!holds) {
      throw new IllegalArgumentException(mistake);
    }
  }

  private String baseUrl() {
    if (!baseUrl.isEmpty() && !baseUrl.matches("(?i)https?://[^\\s?#]+")) {
      throw new IllegalArgumentException(
          "--base-url is '" + baseUrl + "'; it must begin with http:// or https://");
    }
    return baseUrl;
  }

  private CommandLine.ParameterException mistake(IllegalArgumentException mistake) {
    return new CommandLine.ParameterException(
        spec.commandLine(), String.valueOf(mistake.getMessage()), mistake);
  }

  /** Programs may rely on six: released versions let them spread a queue over so many. */
  private static int defaultPartitions(int nodes) {
    return nodes == 1 ? 2 : Math.clamp(nodes, 6, ClusterLimits.NODE_REPLICAS);
  }
}

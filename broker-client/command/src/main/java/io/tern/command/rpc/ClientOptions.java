package io.tern.command.rpc;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.StatusRuntimeException;
import io.tern.client.ClusterTrust;
import io.tern.command.output.Console;
import io.tern.command.output.OutputFormat;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.Seconds;
import io.tern.support.CommandFailure;
import io.tern.support.Credentials;
import io.tern.support.rpc.Endpoint;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options of every command that asks a cluster, and the way it does so. */
public final class ClientOptions {
  private static final Pattern OF_CLUSTER =
      Pattern.compile("tern (cluster|encryption|remote|bench|access (?!check)).*");

  @CommandLine.Option(
      names = "--endpoint",
      paramLabel = "HOST:PORT",
      split = ",",
      defaultValue = "${env:TERN_ENDPOINT:-127.0.0.1:9328}",
      converter = EndpointConverter.class,
      order = 100,
      description =
          "The gRPC address of a node. If you give several, the first reachable one is used."
              + " Defaults to the environment variable TERN_ENDPOINT, or else 127.0.0.1:9328.")
  private List<Endpoint> endpoints = List.of();

  @CommandLine.Option(
      names = "--output",
      paramLabel = "FORMAT",
      defaultValue = "table",
      order = 101,
      description =
          "The output format: table, or json for a single JSON document (default: table).")
  private OutputFormat output = OutputFormat.TABLE;

  @CommandLine.Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "30s",
      converter = Seconds.Converter.class,
      order = 102,
      description = "The timeout for connecting and for each request (default: 30s).")
  private Seconds timeout = new Seconds(30);

  @CommandLine.Option(
      names = "--credentials",
      paramLabel = "FILE",
      defaultValue = "${env:TERN_CREDENTIALS}",
      order = 103,
      description =
          "A file that sets AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, such as root-key in"
              + " a node's data directory. It can also be an AWS credentials file, from which the"
              + " profile in AWS_PROFILE or the default profile is read. Defaults to the environment variable TERN_CREDENTIALS. Without that, the"
              + " credentials come from the environment, where TERN_ROOT_ACCESS_KEY takes"
              + " precedence.")
  private @Nullable Path credentials;

  @CommandLine.Option(
      names = "--ca",
      paramLabel = "FILE",
      defaultValue = "${env:TERN_CA:-}",
      order = 104,
      description =
          "Connects with TLS, and trusts the certificate authorities in this PEM file. Pass"
              + " 'system' to trust the public ones. Defaults to the environment variable TERN_CA,"
              + " or else no TLS.")
  private String authorities = "";

  @CommandLine.Option(
      names = "--in-region",
      paramLabel = "REGION",
      order = 105,
      description =
          "Uses the topics, streams, tables and connectors that clients created in this region."
              + " Defaults to the node's region. Without it, the queues of all regions are visible.")
  private String region = "";

  @CommandLine.Option(
      names = "--account",
      paramLabel = "ACCOUNT",
      order = 106,
      description =
          "Acts in the account with this ID or name, instead of your own. That needs the"
              + " permission tern:ActInAccount, and is audited. Commands about the whole cluster refuse it.")
  void chooseAccount(@Nullable String chosen) {
    CommandLine.Model.CommandSpec spec = Objects.requireNonNull(command);
    if (chosen != null && OF_CLUSTER.matcher(spec.qualifiedName()).matches()) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "this command is about the whole cluster, and takes no --account");
    }
    account = chosen;
  }

  private @Nullable String account;

  @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
  private CommandLine.Model.@Nullable CommandSpec command;

  /** TLS or plain text, for all connections of this command. */
  public ChannelCredentials transport() {
    if (authorities.isBlank()) {
      return InsecureChannelCredentials.create();
    }
    try {
      return ClusterTrust.credentials(
          authorities.equals("system") ? List.of() : ClusterTrust.read(Path.of(authorities)),
          addresses());
    } catch (IllegalArgumentException mistake) {
      throw CommandFailure.refused("--ca " + mistake.getMessage());
    }
  }

  /** The access key, if there is one. */
  public Credentials credentials() throws IOException {
    return Credentials.forCluster(credentials, System.getenv());
  }

  public boolean hasRegion() {
    return !region.isEmpty();
  }

  public int timeoutSeconds() {
    return timeout.count();
  }

  public OutputFormat output() {
    return output;
  }

  /** The endpoints, each as host:port, for the Java client. */
  public List<String> addresses() {
    return endpoints.stream().map(Endpoint::toString).toList();
  }

  /** Asks, prints the answer and returns the exit code. */
  public int ask(Console console, Question question) throws IOException {
    return run(session -> {
      session.warnOfSecrets(console.err());
      question.ask(session).print(output, console.out());
      return 0;
    });
  }

  /** Like {@link #ask}, for commands that print by themselves. */
  public int run(Conversation conversation) throws IOException {
    if (endpoints.isEmpty() || endpoints.size() > CommandLimits.ENDPOINTS) {
      throw CommandFailure.usage(
          "give 1 to " + CommandLimits.ENDPOINTS + " endpoints, not " + endpoints.size());
    }
    if (!region.matches("[\\w-]{0,64}")) {
      throw CommandFailure.usage("--in-region must be a name such as eu-west-1");
    }
    if (account != null && account.isBlank()) {
      throw CommandFailure.usage("--account is empty; give an account's ID or name");
    }
    ChannelCredentials transport = transport();
    Credentials key = credentials();
    try (Session session =
        Session.open(
            endpoints,
            transport,
            key.signers(region, account == null ? "" : account),
            timeout.count())) {
      if (account != null) {
        session.confirmAccount();
      }
      return conversation.hold(session);
    } catch (StatusRuntimeException refusal) {
      throw explained(Failures.of(refusal), key);
    } catch (CommandFailure failure) {
      throw explained(failure, key);
    }
  }

  private CommandFailure explained(CommandFailure failure, Credentials key) {
    return Failures.ofAuthentication(
        failure, key, credentials == null ? "the environment" : credentials.toString());
  }

  /** What a command does with a session; returns the exit code. */
  @FunctionalInterface
  public interface Conversation {
    int hold(Session session) throws IOException;
  }

  /** How the parser of command lines reads an endpoint. */
  static final class EndpointConverter implements CommandLine.ITypeConverter<Endpoint> {
    @Override
    public Endpoint convert(String text) {
      try {
        return Endpoint.parse(text);
      } catch (IllegalArgumentException mistake) {
        throw new CommandLine.TypeConversionException(String.valueOf(mistake.getMessage()));
      }
    }
  }
}

package io.tern.command.link;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.links.PutRemoteRequest;
import io.tern.proto.links.Remote;
import io.tern.proto.links.RemoteSecret;
import io.tern.support.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern remote set}. */
@CommandLine.Command(
    name = "set",
    description = {
      "Declares a remote: AWS, another Tern cluster or any other SQS server.",
      "If the remote exists, all its settings are replaced, which is how you rotate its access key."
          + " The nodes connect to a private address only if --delivery-allow includes it."
    },
    footer = "  tern remote set west http://localhost:19324 --remote-credentials west-key")
public final class SetRemote implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The remote's name.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "URL",
      description =
          "Where its SQS API is served, such as https://sqs.eu-west-1.amazonaws.com. After a failure, the next URL is used.")
  private List<String> urls = List.of();

  @CommandLine.Option(
      names = "--region",
      paramLabel = "REGION",
      description =
          "The region that requests are signed for. Defaults to the one in an AWS URL, or else"
              + " this cluster's.")
  private String region = "";

  @CommandLine.Option(
      names = "--remote-credentials",
      paramLabel = "FILE",
      description =
          "The access key for the remote, in a file of the same form as for --credentials. Without"
              + " it, requests are not signed.")
  private @Nullable Path credentials;

  @CommandLine.Option(
      names = "--role",
      paramLabel = "ARN",
      description =
          "A role that the access key assumes. The nodes renew the role's key before it expires.")
  private String role = "";

  @CommandLine.Option(
      names = "--external-id",
      paramLabel = "ID",
      description = "The external ID that the role's trust policy asks for.")
  private String externalId = "";

  @CommandLine.Option(
      names = "--sts",
      paramLabel = "URL",
      description =
          "Where the role is assumed. Defaults to the region's STS endpoint for AWS, and otherwise to the remote's URLs.")
  private String sts = "";

  @CommandLine.Option(
      names = "--queues",
      paramLabel = "ARN",
      split = ",",
      description =
          "The ARNs of the remote's queues that topics may deliver to. An ARN may end in *.")
  private List<String> queues = List.of();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public SetRemote(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    Credentials key =
        credentials == null
            ? new Credentials("", "", "")
            : Credentials.of(credentials, System.getenv());
    PutRemoteRequest request =
        PutRemoteRequest.newBuilder()
            .setRemote(
                Remote.newBuilder()
                    .setName(name)
                    .addAllUrls(urls)
                    .setRegion(region)
                    .setAccessKeyId(key.accessKey())
                    .setRoleArn(role)
                    .setExternalId(externalId)
                    .setStsUrl(sts)
                    .addAllQueueArns(queues))
            .setSecret(
                RemoteSecret.newBuilder()
                    .setSecretAccessKey(key.secretKey())
                    .setSessionToken(key.sessionToken()))
            .build();
    return client.ask(
        console,
        session -> {
          session.links().putRemote(request);
          return Answer.of("remote \"" + name + "\" is set", Value.fields().with("name", name));
        });
  }
}

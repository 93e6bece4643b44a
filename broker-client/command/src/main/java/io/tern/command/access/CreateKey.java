package io.tern.command.access;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.Declaration;
import io.tern.support.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern key create}. */
@CommandLine.Command(
    name = "create",
    description = {
      "Creates an access key, and shows its secret only this once.",
      "To register a key of your own, pass --access-key and --secret-file."
    },
    footer = {
      "  tern key create --user shop",
      "  tern key create --user shop --access-key TERNSHOP000000000001"
    })
public final class CreateKey implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--user",
      required = true,
      paramLabel = "NAME",
      description = "The user that the key belongs to.")
  private String user = "";

  @CommandLine.Option(
      names = "--access-key",
      defaultValue = "",
      paramLabel = "KEY",
      description =
          "The access key ID: 4 to 128 letters, digits and underscores. If you omit it, the"
              + " cluster generates one.")
  private String accessKey = "";

  @CommandLine.Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description =
          "A file that contains the secret key. If you omit it, the cluster generates one.")
  private @Nullable Path secretFile;

  @CommandLine.Mixin private ForceOption force = new ForceOption();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CreateKey(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    AccessKey.Builder key =
        AccessKey.newBuilder().setId(accessKey).setUser(user).setSecret(secret());
    return client.ask(
        console,
        session ->
            Changes.answer(
                console,
                Changes.declare(
                    session,
                    Declaration.newBuilder().addKeys(key.setAccount(session.otherAccount())),
                    force.isGiven())));
  }

  private String secret() throws IOException {
    Path file = secretFile;
    return file == null ? "" : SecretFile.read(file);
  }
}

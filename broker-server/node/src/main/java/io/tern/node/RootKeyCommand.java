package io.tern.node;

import io.tern.command.output.Console;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.WallClock;
import io.tern.node.encryption.DecryptedKeyring;
import io.tern.node.encryption.MasterKeys;
import io.tern.node.secrets.Keyring;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern cluster root-key}. */
@CommandLine.Command(
    name = "root-key",
    description = {
      "Prints the root key that the cluster generated, from a node's data directory.",
      "If the node has a master key, pass the same master key options. The node's"
          + " environment variables also work."
    },
    footer = "  tern cluster root-key --data ./data --master-key-file master.key")
final class RootKeyCommand implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--data",
      required = true,
      description = "The data directory of a node.")
  private Path data = Path.of("");

  @CommandLine.Mixin private MasterKeyOptions masterKey = new MasterKeyOptions();

  private RootKeyCommand(Console console) {
    this.console = console;
  }

  static CommandLine line(Console console) {
    Map<String, String> variables = new TreeMap<>(System.getenv());
    // That file has options which only a node knows.
    variables.remove("TERN_CONFIG");
    return new CommandLine(new RootKeyCommand(console))
        .setDefaultValueProvider(new OptionSources(variables));
  }

  @Override
  public Integer call() throws IOException {
    Keyring keyring = new Keyring();
    Bytes stored = NodeFolder.keyringOf(data);
    if (stored.size() > 0) {
      MasterKeys masters = new MasterKeys(masterKey.config(), System.getenv(), WallClock.system());
      keyring.take(DecryptedKeyring.of(stored, masters).content());
    }
    try {
      console
          .out()
          .print(
              new RootKeyFile(data, keyring)
                  .read()
                  .orElseThrow(() ->
                      CommandFailure.refused(
                          data
                              + " has no root key: a cluster generates one shortly after its first start, if"
                              + " it requires authentication and was not given one")));
    } catch (IllegalArgumentException | TernException foreign) {
      throw new IOException(
          "the root key in " + data + " is damaged, or belongs to another cluster", foreign);
    }
    console.out().flush();
    return 0;
  }
}

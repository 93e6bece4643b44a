package io.tern.command;

import io.tern.support.CommandFailure;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/**
 * {@code tern serve} as the list of commands shows it. The command itself comes with the server.
 */
@CommandLine.Command(description = ServeWord.DESCRIPTION)
public final class ServeWord implements Callable<Integer> {
  public static final String NAME = "serve";
  public static final String DESCRIPTION = "Runs a node until you stop it with Ctrl-C or SIGTERM.";

  @Override
  public Integer call() {
    throw CommandFailure.usage("this program cannot run a node; start the node with tern.jar");
  }
}

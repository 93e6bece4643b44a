package io.tern.command.testmode;

import io.tern.command.output.Console;
import io.tern.support.Printable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern test clock}. */
@CommandLine.Command(
    name = "clock",
    description = "Shows the node's time, and how far it is ahead of the real time.",
    footer = "  tern test clock")
public final class ShowClock implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ControlOptions control = new ControlOptions();

  public ShowClock(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return control.call(console, "GET", "clock", ShowClock::lines);
  }

  static List<String> lines(Document clock) {
    return List.of(
        Printable.cell(clock.text("now") + " (" + clock.text("offsetMillis") + " ms ahead)"));
  }
}

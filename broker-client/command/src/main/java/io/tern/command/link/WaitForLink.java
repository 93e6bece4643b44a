package io.tern.command.link;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.Seconds;
import io.tern.command.values.Stopwatch;
import io.tern.proto.links.DescribeLinkRequest;
import io.tern.proto.links.Link;
import io.tern.proto.links.LinkStatus;
import io.tern.support.CommandFailure;
import io.tern.support.Pause;
import io.tern.support.Printable;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern link wait}. */
@CommandLine.Command(
    name = "wait",
    description = {
      "Waits until a link's source has no messages: none visible, in flight or delayed.",
      "The exit code is 1 if it still has some when the time is up."
    },
    footer = "  tern link wait invoices --for 30m")
public final class WaitForLink implements Callable<Integer> {
  private static final long PAUSE_MILLIS = 500;
  private static final long REMOTE_LAG_SECONDS = 60;

  private final Console console;

  @CommandLine.Parameters(paramLabel = "LINK", description = "The link's name.")
  private String name = "";

  @CommandLine.Option(
      names = "--for",
      paramLabel = "TIME",
      defaultValue = "10m",
      converter = Seconds.Converter.class,
      description = "How long to wait at most (default: 10m).")
  private Seconds patience = new Seconds(600);

  @CommandLine.Option(
      names = "--empty-for",
      paramLabel = "TIME",
      converter = Seconds.Converter.class,
      description =
          "How long the source must stay empty. The default is 1m for a pull link, because AWS's counts can be that far behind, and 0s for others.")
  private @Nullable Seconds emptyFor;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public WaitForLink(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::await);
  }

  private Answer await(Session session) {
    long beganNanos = Stopwatch.nanos();
    long emptySinceNanos = beganNanos;
    boolean wasEmpty = false;
    while (true) {
      LinkStatus status = describe(session);
      long nowNanos = Stopwatch.nanos();
      boolean isEmpty = status.hasBacklog() && status.getBacklog() == 0;
      emptySinceNanos = wasEmpty ? emptySinceNanos : nowNanos;
      wasEmpty = isEmpty;
      if (isEmpty
          && nowNanos - emptySinceNanos
              >= TimeUnit.SECONDS.toNanos(emptySeconds(emptyFor, status.getLink()))) {
        return Answer.of(ShownLink.source(status.getLink()) + " is empty", ShownLink.value(status));
      }
      if (!isEmpty && nowNanos - beganNanos >= TimeUnit.SECONDS.toNanos(patience.count())) {
        throw CommandFailure.refused(notEmpty(status));
      }
      Pause.forMillis(PAUSE_MILLIS);
    }
  }

  static long emptySeconds(@Nullable Seconds given, Link link) {
    if (given != null) {
      return given.count();
    }
    return link.getKind() == Link.Kind.PULL ? REMOTE_LAG_SECONDS : 0;
  }

  /** An election is no reason to give up. */
  private LinkStatus describe(Session session) {
    try {
      return session
          .links()
          .describeLink(DescribeLinkRequest.newBuilder().setName(name).build())
          .getStatus();
    } catch (StatusRuntimeException refusal) {
      if (Failures.code(refusal).filter("ServiceUnavailable"::equals).isEmpty()) {
        throw refusal;
      }
      return LinkStatus.newBuilder().setProblem("the cluster is unavailable").build();
    }
  }

  private String notEmpty(LinkStatus status) {
    return Printable.cell(
        "the source of link \"%s\" %s; the link's state is %s%s"
            .formatted(
                name,
                status.hasBacklog()
                    ? "still has " + status.getBacklog() + " messages"
                    : "cannot be counted",
                ShownLink.word(status.getState()),
                status.getProblem().isEmpty() ? "" : ": " + status.getProblem()));
  }
}

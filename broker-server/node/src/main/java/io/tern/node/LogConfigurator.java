package io.tern.node;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import io.tern.node.raft.workarounds.ClosedPartitionFilter;
import io.tern.node.raft.workarounds.TermEndLog;

/**
 * What is logged, and where. Logback finds it by its services file, and then reads no file of
 * settings: that would take a tenth of a second of each start.
 */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
  /** A message is one line: strangers' servers have their words in some. */
  static final String LINE =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level %logger{0}"
          + " %replace(%msg){'[\\x00-\\x1f]+',' '}%n%ex";

  private static final int WAITING_LINES = 1_024;

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    context.getStatusManager().add(new NopStatusListener());
    ConsoleAppender<ILoggingEvent> console = console(context);
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.INFO);
    root.addAppender(console);
    Logger audit = context.getLogger("audit");
    audit.setAdditive(false);
    audit.addAppender(behind(console, context));
    // One line for each send would cost more than the send.
    context.getLogger("audit.data").setLevel(Level.OFF);
    // Ratis tells of every step and every failed append; what matters of it is ours to tell.
    context.getLogger("org.apache.ratis").setLevel(Level.ERROR);
    TermEndLog termEnds = new TermEndLog();
    termEnds.start();
    context.addTurboFilter(termEnds);
    context.getLogger("io.netty").setLevel(Level.WARN);
    context.getLogger("io.grpc").setLevel(Level.WARN);
    context.getLogger("io.vertx").setLevel(Level.WARN);
    // On a machine without a network Netty names its channels at random, which is as good.
    for (String netty : new String[] {"io.netty", "io.grpc.netty.shaded.io.netty"}) {
      context.getLogger(netty + ".util.internal.MacAddressUtil").setLevel(Level.ERROR);
    }
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private static ConsoleAppender<ILoggingEvent> console(LoggerContext context) {
    PatternLayoutEncoder lines = new PatternLayoutEncoder();
    lines.setContext(context);
    lines.setPattern(LINE);
    lines.start();
    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setContext(context);
    console.setName("console");
    console.setEncoder(lines);
    console.addFilter(new ClosedPartitionFilter());
    console.start();
    return console;
  }

  /** Calls are answered on event loops, which do not wait for a console. No line is dropped. */
  private static AsyncAppender behind(
      ConsoleAppender<ILoggingEvent> console, LoggerContext context) {
    AsyncAppender behind = new AsyncAppender();
    behind.setContext(context);
    behind.setName("behind");
    behind.setQueueSize(WAITING_LINES);
    behind.setDiscardingThreshold(0);
    behind.addAppender(console);
    behind.start();
    return behind;
  }
}

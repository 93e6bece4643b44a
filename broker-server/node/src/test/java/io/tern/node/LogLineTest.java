package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.tern.node.raft.workarounds.TermEndLog;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Lines of the log as people read them. */
class LogLineTest {
  @Test
  void theReasonsThatRatisGivesForTheEndOfATermAreRead() {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    assertThat(context.getTurboFilterList()).hasAtLeastOneElementOfType(TermEndLog.class);
  }

  /** What a subscriber's server answers is told, and must not look like a line of ours. */
  @Test
  void aMessageIsOneLine() {
    LoggerContext context = new LoggerContext();
    PatternLayout layout = new PatternLayout();
    layout.setContext(context);
    layout.setPattern(LogConfigurator.LINE);
    layout.start();
    String line =
        layout.doLayout(
            new LoggingEvent(
                "here",
                context.getLogger("io.tern.test"),
                Level.INFO,
                "refused: {}",
                null,
                new Object[] {"no\r\n2026-12-22 INFO  audit operation=DeleteQueue"}));
    assertThat(line)
        .endsWith(" INFO  test refused: no 2026-12-22 INFO  audit operation=DeleteQueue\n");
    assertThat(line.lines()).hasSize(1);
  }
}

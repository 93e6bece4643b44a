package io.tern.node.raft.random;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Reports each step on the disks of one cluster, on the thread that has taken it. It reads the log
 * calls of Tern and Ratis, enabled or not, so any new sync of a folder is a step without more ado.
 */
final class DiskSteps extends TurboFilter implements AutoCloseable {

  /** The log is about to write its buffer. */
  static final String FLUSH = "log: before a flush";

  static final String TRUNCATION = "log: truncated";
  static final String INSTALLATION = "checkpoint installed";

  static final String PORT_CLOSED = "port closed";

  private static final LoggerContext CONTEXT = (LoggerContext) LoggerFactory.getILoggerFactory();
  private static final int KEPT_LINES = 5_000;

  private static final Map<String, String> OF_RATIS =
      Map.of(
          "{}: flush {}", FLUSH,
          "{}: Shutdown {} successfully", PORT_CLOSED,
          "{}: Truncated log file {} to length {} and moved it to {}", TRUNCATION,
          "{}: Deleted RaftLog segment for {}: path={}", TRUNCATION,
          "{}: Purged RaftLog segment: info={}, path={}", "log: file purged",
          "{}: Rolled log segment from {} to {}", "log: file closed",
          "{}: created new log segment {}", "log: file created",
          "{}: StateMachine successfully installed snapshot index {}. Reloading the StateMachine.",
              INSTALLATION);

  /** Classes that only write for their callers. */
  private static final Pattern WRITERS =
      Pattern.compile(
          "(ch|org.slf4j|java|sun).*|.*\\.(DiskSteps|FileTrees|AtomicFileOutputStream|PartitionMarks"
              + "|VoteFile|GroupFile)");

  private final Pattern nodes;
  private final BiConsumer<String, String> steps;
  private final Deque<String> lines = new ConcurrentLinkedDeque<>();
  private final AtomicInteger noted = new AtomicInteger();

  /**
   * @param prefix is followed by a digit in the names of the cluster's nodes, and in no others
   * @param steps gets the node and the name of the step
   */
  DiskSteps(String prefix, BiConsumer<String, String> steps) {
    this.nodes = Pattern.compile(prefix + "\\d");
    this.steps = steps;
    CONTEXT.addTurboFilter(this);
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    if (format == null) {
      return FilterReply.NEUTRAL;
    }
    boolean isSync = format.equals("Synced {}");
    if (isSync || OF_RATIS.containsKey(format) || level.isGreaterOrEqual(Level.INFO)) {
      Object subject = arguments == null || arguments.length == 0 ? format : arguments[0];
      Matcher node = nodes.matcher(String.valueOf(subject));
      if (node.find()) {
        if (level.isGreaterOrEqual(Level.INFO)) {
          var line = MessageFormatter.arrayFormat(format, arguments);
          Throwable cause = thrown == null ? line.getThrowable() : thrown;
          note(line.getMessage() + (cause == null ? "" : ": " + cause));
        }
        (isSync ? syncedFolder((Path) subject) : Optional.ofNullable(OF_RATIS.get(format)))
            .ifPresent(step -> steps.accept(node.group(), step));
      }
    }
    return FilterReply.NEUTRAL;
  }

  /** Names the step by the line of code that asked for it. */
  private static Optional<String> syncedFolder(Path path) {
    return StackWalker.getInstance()
        .walk(frames ->
            frames.filter(frame -> !WRITERS.matcher(frame.getClassName()).matches()).findFirst())
        .filter(_ -> Files.isDirectory(path))
        .map(frame ->
            frame.getClassName().replaceFirst(".*\\.", "")
                + "."
                + frame.getMethodName()
                + ":"
                + frame.getLineNumber());
  }

  void note(String line) {
    lines.add(LocalTime.now(ZoneOffset.UTC) + " " + line);
    if (noted.incrementAndGet() > KEPT_LINES) {
      lines.removeFirst();
    }
  }

  /** The newest log lines of the cluster, for the report of a failure. */
  List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public void close() {
    CONTEXT.getTurboFilterList().remove(this);
  }
}

package io.tern.topics.policy;

import io.tern.state.Arn;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a topic may be called. */
public final class TopicNames {
  private static final Pattern CHARACTERS = Pattern.compile("[A-Za-z0-9_-]+");
  private static final String FIFO_SUFFIX = ".fifo";

  private TopicNames() {}

  /** A name with the suffix of FIFO topics exactly if the topic is one. */
  public static Optional<Refusal> check(String name, boolean fifo) {
    String stem = Arn.isFifo(name) ? name.substring(0, name.length() - FIFO_SUFFIX.length()) : name;
    boolean fine =
        name.length() <= TopicLimits.NAME_CHARACTERS
            && fifo == Arn.isFifo(name)
            && CHARACTERS.matcher(stem).matches();
    return fine ? Optional.empty() : Optional.of(Refusal.invalid("Topic Name"));
  }
}

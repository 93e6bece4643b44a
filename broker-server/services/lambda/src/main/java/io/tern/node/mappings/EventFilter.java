package io.tern.node.mappings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.proto.lambda.Filter;
import io.tern.proto.lambda.FilterCriteria;
import io.tern.state.Bytes;
import io.tern.topics.filter.EventPatterns;
import io.tern.topics.filter.FilterDescription;
import io.tern.topics.filter.FilterPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The filter criteria of a mapping: EventBridge patterns, of which an event must match one. */
public final class EventFilter {
  /**
   * An event as filters see it.
   *
   * @param member the one that has the message's body or the record's data, which has that format
   */
  record Event(Bytes json, String member, JsonDocument.Format format) {}

  private final List<FilterPolicy> policies = new ArrayList<>();
  private final EventPatterns patterns;

  /**
   * Compiles the patterns.
   *
   * @throws io.tern.protocols.TernException if one is not valid
   */
  public EventFilter(FilterCriteria criteria) {
    for (Filter filter : criteria.getFiltersList()) {
      if (!(FilterPolicy.parseEventPattern(filter.getPattern()) instanceof FilterPolicy policy)) {
        throw LambdaError.INVALID_PARAMETER.with("Invalid filter pattern definition.");
      }
      policies.add(policy);
    }
    this.patterns = new EventPatterns(policies);
  }

  /**
   * As on AWS, a pattern for JSON does not match plain text, nor the other way round. An event that
   * cannot be compared may match, so it is accepted.
   *
   * @param rendering runs only if there are filters
   */
  boolean accepts(Supplier<Event> rendering) {
    if (policies.isEmpty()) {
      return true;
    }
    Event event = rendering.get();
    String json = new String(event.json().array(), UTF_8);
    return switch (event.format()) {
      case OBJECT -> patterns.mayMatch(json, event.member()::equals);
      case TEXT -> patterns.mayMatch(json, path -> path.startsWith(event.member() + "."));
      case OTHER_JSON -> patterns.mayMatch(json, _ -> false);
      case UNREADABLE -> true;
    };
  }

  /** In short words; empty if everything passes. */
  public String description() {
    return policies.stream().map(FilterDescription::ofPattern).collect(Collectors.joining(", or "));
  }
}

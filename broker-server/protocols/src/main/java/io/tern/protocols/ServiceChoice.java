package io.tern.protocols;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which of the services on the port a request is for. Asked by {@link WireCodec}. What no service
 * claims goes to the first.
 */
final class ServiceChoice {
  private final ServiceWire first;
  private final Map<String, ServiceWire> byName = new HashMap<>();
  private final List<ServiceWire> speakingQuery;

  /** By whole targets, so that a call of a known operation costs one lookup. */
  private final Map<String, AwsJson> byTarget = new HashMap<>();

  private final Map<String, ServiceWire> byTargetPrefix = new HashMap<>();

  ServiceChoice(List<ServiceWire> services) {
    if (services.isEmpty()) {
      throw new IllegalArgumentException("There must be at least one service");
    }
    this.first = services.getFirst();
    this.speakingQuery =
        services.stream().filter(service -> service.queryDialect() != null).toList();
    for (ServiceWire service : services) {
      OperationTable table = service.table();
      if (byName.put(table.service(), service) != null) {
        throw new IllegalArgumentException("Two services have the name " + table.service());
      }
      String prefix = table.targetPrefix();
      if (!prefix.isEmpty() && byTargetPrefix.put(prefix, service) != null) {
        throw new IllegalArgumentException("Two services have the target prefix " + prefix);
      }
      AwsJson json = service.json();
      if (json != null) {
        table.operations().forEach(each -> byTarget.put(prefix + "." + each.name(), json));
      }
    }
  }

  /** For a request in AWS JSON: by the prefix of its target, else by its credential scope. */
  WireProtocol ofJson(WireRequest request, String target) {
    AwsJson json = byTarget.get(target);
    if (json == null) {
      json = json(byTargetPrefix.get(target.substring(0, Math.max(0, target.lastIndexOf('.')))));
    }
    if (json == null) {
      json = json(signedFor(request));
    }
    if (json == null) {
      json = first.json();
    }
    return json == null ? first.queryOrOther(request) : json;
  }

  private static @Nullable AwsJson json(@Nullable ServiceWire service) {
    return service == null ? null : service.json();
  }

  /** For any other request: by its credential scope, else by its Version, else by its Action. */
  WireProtocol ofQuery(WireRequest request) {
    ServiceWire signed = signedFor(request);
    return (signed == null ? byParameters(request) : signed).queryOrOther(request);
  }

  private @Nullable ServiceWire signedFor(WireRequest request) {
    CredentialScope scope = CredentialScope.of(request);
    return scope == null ? null : byName.get(scope.service());
  }

  private ServiceWire byParameters(WireRequest request) {
    Glance glance = glance(request);
    for (ServiceWire service : speakingQuery) {
      if (!glance.version.isEmpty() && glance.version.equals(service.table().version())) {
        return service;
      }
    }
    boolean namesTopicOnly =
        glance.hasTopicArn && !glance.hasQueueUrl && QueuePath.of(request.path()) == null;
    ServiceWire found = null;
    for (ServiceWire service : speakingQuery) {
      AwsQuery.Dialect dialect = service.queryDialect();
      if (dialect != AwsQuery.Dialect.STS
          && service.table().byAction(glance.action) != null
          && (found == null || (dialect == AwsQuery.Dialect.SNS && namesTopicOnly))) {
        found = service;
      }
    }
    return found == null ? first : found;
  }

  /** The parameter Action; empty when there is none. */
  static String action(WireRequest request) {
    return glance(request).action;
  }

  private static Glance glance(WireRequest request) {
    Glance glance = new Glance();
    glance.over(request.rawQuery().getBytes(StandardCharsets.UTF_8));
    glance.over(AwsQuery.form(request));
    return glance;
  }

  /** The few parameters that tell the services apart, without reading all the others. */
  private static final class Glance {
    private static final int LONGEST_NAME = 8;
    private static final int LONGEST_VALUE = 64;

    private String action = "";
    private String version = "";
    private boolean hasTopicArn;
    private boolean hasQueueUrl;

    void over(byte[] encoded) {
      int start = 0;
      while (start < encoded.length) {
        int end = start;
        int equals = -1;
        while (end < encoded.length && encoded[end] != '&') {
          if (encoded[end] == '=' && equals < 0) {
            equals = end;
          }
          end++;
        }
        if (equals > start && equals - start <= LONGEST_NAME) {
          note(text(encoded, start, equals), encoded, equals + 1, end);
        }
        start = end + 1;
      }
    }

    private void note(String name, byte[] encoded, int from, int to) {
      switch (name) {
        case "Action" -> action = text(encoded, from, Math.min(to, from + LONGEST_VALUE));
        case "Version" -> version = text(encoded, from, Math.min(to, from + LONGEST_VALUE));
        case "TopicArn" -> hasTopicArn = true;
        case "QueueUrl" -> hasQueueUrl = true;
        default -> {
          // Says nothing about the service.
        }
      }
    }

    private static String text(byte[] encoded, int from, int to) {
      return new String(encoded, from, to - from, StandardCharsets.ISO_8859_1);
    }
  }
}

package io.tern.protocols;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which of the services on the port a request is for. Asked by {@link WireCodec}. What no service
 * claims goes to the first, unless it was signed for a service that Tern does not have.
 */
public final class ServiceChoice {
  private final ServiceWire first;
  private final Map<String, ServiceWire> byName = new HashMap<>();
  private final List<ServiceWire> speakingQuery;

  /** By whole targets, so that a call of a known operation costs one lookup. */
  private final Map<String, AwsJson> byTarget = new HashMap<>();

  private final Map<String, ServiceWire> byTargetPrefix = new HashMap<>();
  private final Map<String, ServiceWire> byVersion = new HashMap<>();

  /** The names of all services, for the callers of other ones. */
  private final String available;

  ServiceChoice(List<ServiceWire> services) {
    if (services.isEmpty()) {
      throw new IllegalArgumentException("There must be at least one service");
    }
    this.first = services.getFirst();
    this.speakingQuery =
        services.stream().filter(service -> service.queryDialect() != null).toList();
    this.available =
        services.stream().map(ServiceChoice::commonName).sorted().collect(Collectors.joining(", "));
    for (ServiceWire service : services) {
      OperationTable table = service.table();
      if (!table.version().isEmpty()
          && (service.json() == null || service.queryDialect() != null)) {
        byVersion.putIfAbsent(table.version(), service);
      }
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

  /** As the AWS CLI calls it, which for CloudWatch is not the name in credential scopes. */
  private static String commonName(ServiceWire service) {
    String described = service.table().grpc().getName();
    return described.substring(described.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
  }

  /** For a request in AWS JSON: by the prefix of its target, else by its credential scope. */
  WireProtocol ofJson(WireRequest request, String target) {
    AwsJson json = byTarget.get(target);
    if (json != null) {
      return json;
    }
    ServiceWire named =
        byTargetPrefix.get(target.substring(0, Math.max(0, target.lastIndexOf('.'))));
    String scope = signedFor(request);
    if (named == null && isMissing(scope)) {
      return new MissingService(request, scope, available);
    }
    for (ServiceWire service : Arrays.asList(named, byName.get(scope), first)) {
      json = service == null ? null : service.json();
      if (json != null) {
        return json;
      }
    }
    return first.queryOrOther(request);
  }

  /**
   * For any other request: by its credential scope, else by its Version, else by its Action. An
   * unknown scope alone does not decide, because some clients derive theirs from the host name.
   */
  WireProtocol ofQuery(WireRequest request) {
    String scope = signedFor(request);
    ServiceWire service = byName.get(scope);
    if (service != null) {
      return service.queryOrOther(request);
    }
    Glance glance = glance(request);
    service = byVersion.get(glance.version);
    // RDS has a ListTagsForResource too; its Version shows that SNS is not meant.
    if (service == null && (glance.version.isEmpty() || !isMissing(scope))) {
      service = byAction(request, glance);
    }
    boolean isUnreadForm = isForm(request) && glance.action.isEmpty();
    if (service == null && isMissing(scope) && !isUnreadForm) {
      return new MissingService(request, scope, available);
    }
    return (service == null ? first : service).queryOrOther(request);
  }

  /** The service in the credential scope; empty when there is none. */
  private static String signedFor(WireRequest request) {
    CredentialScope scope = CredentialScope.of(request);
    return scope == null ? "" : scope.service();
  }

  private boolean isMissing(String scope) {
    return !scope.isEmpty() && !scope.equals(OperationTable.TERN) && !byName.containsKey(scope);
  }

  static boolean isForm(WireRequest request) {
    return request.hasContentType("application/x-www-form-urlencoded");
  }

  private @Nullable ServiceWire byAction(WireRequest request, Glance glance) {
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
    return found;
  }

  /** The parameter Action; empty when there is none. */
  public static String action(WireRequest request) {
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

package io.tern.protocols;

import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How one service is called over HTTP: its operations, its protocols and its names for errors. A
 * {@link WireCodec} is made from one for each service.
 */
public final class ServiceWire {
  private final OperationTable table;
  private final AwsJson.@Nullable Dialect jsonDialect;
  private final AwsQuery.@Nullable Dialect queryDialect;
  private final SpokenErrors errors;
  private final List<WireProtocol> own;
  private final @Nullable AwsJson json;
  private final @Nullable AwsQuery query;
  private final @Nullable AwsQuery queryAsJson;

  private ServiceWire(
      OperationTable table,
      AwsJson.@Nullable Dialect jsonDialect,
      AwsQuery.@Nullable Dialect queryDialect,
      SpokenErrors errors,
      List<WireProtocol> own) {
    check(table, jsonDialect != null);
    this.table = table;
    this.jsonDialect = jsonDialect;
    this.queryDialect = queryDialect;
    this.errors = errors;
    this.own = own;
    this.json = jsonDialect == null ? null : new AwsJson(table, jsonDialect, errors);
    this.query =
        queryDialect == null
            ? null
            : new AwsQuery(table, queryDialect, errors, AwsQuery.Answer.XML);
    this.queryAsJson =
        queryDialect == null
            ? null
            : new AwsQuery(table, queryDialect, errors, AwsQuery.Answer.JSON);
  }

  private static void check(OperationTable table, boolean speaksJson) {
    if (table.service().isEmpty()) {
      throw new IllegalArgumentException(
          table.grpc().getName() + " has no name in its option wire.service");
    }
    if (speaksJson && table.targetPrefix().isEmpty()) {
      throw new IllegalArgumentException(
          table.service() + " needs a target_prefix in its option wire.service");
    }
    for (Operation operation : table.operations()) {
      // Fails at start, rather than when the first call is audited.
      var _ = Operation.methodOf(operation.requestPrototype().getDescriptorForType());
    }
  }

  /** A service that speaks AWS JSON 1.0, as DynamoDB does. */
  public static ServiceWire json10(OperationTable table) {
    return new ServiceWire(table, AwsJson.Dialect.JSON_1_0, null, SpokenErrors.JSON, List.of());
  }

  /** A service that speaks AWS JSON 1.1, as Firehose does. */
  public static ServiceWire json11(OperationTable table) {
    return new ServiceWire(table, AwsJson.Dialect.JSON_1_1, null, SpokenErrors.JSON, List.of());
  }

  /** A service that speaks AWS Query. */
  public static ServiceWire query(OperationTable table) {
    return new ServiceWire(
        table, null, AwsQuery.Dialect.STANDARD, SpokenErrors.UNCHANGED, List.of());
  }

  /** A service that speaks only a protocol of its own. */
  public static ServiceWire of(OperationTable table, WireProtocol protocol) {
    return new ServiceWire(table, null, null, SpokenErrors.UNCHANGED, List.of(protocol));
  }

  /** SQS, in AWS JSON 1.0 and AWS Query. */
  public static ServiceWire sqs() {
    return new ServiceWire(
        OperationTable.sqs(),
        AwsJson.Dialect.SQS,
        AwsQuery.Dialect.SQS,
        SpokenErrors.UNCHANGED,
        List.of());
  }

  /** SNS, in AWS Query. */
  public static ServiceWire sns() {
    return new ServiceWire(
        OperationTable.sns(), null, AwsQuery.Dialect.SNS, SpokenErrors.SNS, List.of());
  }

  /** STS, in AWS Query. */
  public static ServiceWire sts() {
    return new ServiceWire(
        OperationTable.sts(), null, AwsQuery.Dialect.STS, SpokenErrors.UNCHANGED, List.of());
  }

  /** With one more protocol, which gets the requests that it {@link WireProtocol#claims claims}. */
  public ServiceWire with(WireProtocol protocol) {
    List<WireProtocol> more = Stream.concat(own.stream(), Stream.of(protocol)).toList();
    return new ServiceWire(table, jsonDialect, queryDialect, errors, more);
  }

  /** With the service's own names for common errors, in AWS JSON and AWS Query. */
  public ServiceWire withErrors(Map<ErrorCode, ? extends ApiError> names) {
    return new ServiceWire(table, jsonDialect, queryDialect, errors.with(names), own);
  }

  public OperationTable table() {
    return table;
  }

  List<WireProtocol> ownProtocols() {
    return own;
  }

  /** Null when the service does not speak AWS JSON. */
  @Nullable AwsJson json() {
    return json;
  }

  /** Null when the service does not speak AWS Query. */
  AwsQuery.@Nullable Dialect queryDialect() {
    return queryDialect;
  }

  /** AWS Query in the form that the request accepts; without it, the protocol the service has. */
  WireProtocol queryOrOther(WireRequest request) {
    if (query == null || queryAsJson == null) {
      return json == null ? own.getLast() : json;
    }
    boolean wantsJson =
        request.header("accept").toLowerCase(Locale.ROOT).contains("application/json")
            && (queryDialect != AwsQuery.Dialect.SQS || request.method().equals("GET"));
    return wantsJson ? queryAsJson : query;
  }
}

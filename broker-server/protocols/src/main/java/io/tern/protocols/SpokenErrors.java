package io.tern.protocols;

import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * What one service calls the errors that the node's common parts raise. {@link AwsJson} and {@link
 * AwsQuery} ask when they render an error.
 */
public record SpokenErrors(Map<ErrorCode, ApiError> names) {
  public static final SpokenErrors UNCHANGED = new SpokenErrors(Map.of());
  static final SpokenErrors SNS = new SpokenErrors(inSns());

  /** The names that AWS's JSON services have in common. */
  public static final SpokenErrors JSON = new SpokenErrors(inJson());

  public static final SpokenErrors KINESIS = JSON.with(inKinesis());

  private record BadRequest(String shape, String text) implements ApiError {
    @Override
    public int httpStatus() {
      return 400;
    }
  }

  /** The error that the service answers with; most are the same. */
  public ApiError of(ApiError error) {
    return error instanceof ErrorCode common ? names.getOrDefault(common, common) : error;
  }

  /** These names, with some added or replaced. */
  SpokenErrors with(Map<ErrorCode, ? extends ApiError> more) {
    Map<ErrorCode, ApiError> all = new EnumMap<>(ErrorCode.class);
    all.putAll(names);
    all.putAll(more);
    return new SpokenErrors(Collections.unmodifiableMap(all));
  }

  private static Map<ErrorCode, ApiError> inJson() {
    Map<ErrorCode, ApiError> codes = new EnumMap<>(ErrorCode.class);
    rename(codes, "AccessDeniedException", ErrorCode.ACCESS_DENIED, ErrorCode.AUTHORIZATION_ERROR);
    rename(codes, "ThrottlingException", ErrorCode.REQUEST_THROTTLED, ErrorCode.THROTTLED);
    rename(
        codes, "UnknownOperationException", ErrorCode.UNKNOWN_OPERATION, ErrorCode.INVALID_ACTION);
    rename(codes, "MissingAuthenticationTokenException", ErrorCode.MISSING_AUTHENTICATION_TOKEN);
    rename(codes, "UnrecognizedClientException", ErrorCode.INVALID_CLIENT_TOKEN_ID);
    rename(codes, "InvalidSignatureException", ErrorCode.SIGNATURE_DOES_NOT_MATCH);
    rename(codes, "ExpiredTokenException", ErrorCode.EXPIRED_TOKEN);
    rename(codes, "LimitExceededException", ErrorCode.OVER_LIMIT);
    rename(codes, "ResourceNotFoundException", ErrorCode.RESOURCE_NOT_FOUND);
    rename(
        codes,
        "ValidationException",
        ErrorCode.INVALID_PARAMETER_VALUE,
        ErrorCode.INVALID_PARAMETER_COMBINATION,
        ErrorCode.MISSING_PARAMETER,
        ErrorCode.VALIDATION_ERROR);
    return Collections.unmodifiableMap(codes);
  }

  /** Every SDK takes a LimitExceededException for throttling, and tries again. */
  private static Map<ErrorCode, ApiError> inKinesis() {
    Map<ErrorCode, ApiError> codes = new EnumMap<>(ErrorCode.class);
    rename(
        codes,
        "LimitExceededException",
        ErrorCode.REQUEST_THROTTLED,
        ErrorCode.THROTTLED,
        ErrorCode.THROTTLING);
    rename(
        codes,
        "InvalidArgumentException",
        ErrorCode.INVALID_PARAMETER_VALUE,
        ErrorCode.INVALID_PARAMETER_COMBINATION,
        ErrorCode.INVALID_ATTRIBUTE_VALUE,
        ErrorCode.MISSING_PARAMETER,
        ErrorCode.MALFORMED_POLICY_DOCUMENT);
    codes.put(
        ErrorCode.MISSING_AUTHENTICATION_TOKEN,
        new BadRequest("MissingAuthenticationTokenException", "Missing Authentication Token"));
    return codes;
  }

  private static void rename(Map<ErrorCode, ApiError> codes, String shape, ErrorCode... common) {
    for (ErrorCode code : common) {
      codes.put(code, new BadRequest(shape, code.text()));
    }
  }

  private static Map<ErrorCode, ApiError> inSns() {
    Map<ErrorCode, ApiError> codes = new EnumMap<>(ErrorCode.class);
    codes.put(ErrorCode.INTERNAL_FAILURE, ErrorCode.SNS_INTERNAL_ERROR);
    codes.put(ErrorCode.INVALID_PARAMETER_VALUE, ErrorCode.SNS_INVALID_PARAMETER);
    codes.put(ErrorCode.INVALID_PARAMETER_COMBINATION, ErrorCode.SNS_INVALID_PARAMETER);
    codes.put(ErrorCode.MISSING_PARAMETER, ErrorCode.VALIDATION_ERROR);
    codes.put(ErrorCode.UNSUPPORTED_OPERATION, ErrorCode.INVALID_ACTION);
    codes.put(ErrorCode.ACCESS_DENIED, ErrorCode.AUTHORIZATION_ERROR);
    codes.put(ErrorCode.REQUEST_THROTTLED, ErrorCode.THROTTLING);
    // Every SDK tries that again; of a 429 with another name some do not know it.
    codes.put(ErrorCode.THROTTLED, ErrorCode.THROTTLING);
    codes.put(ErrorCode.RESOURCE_NOT_FOUND, ErrorCode.SNS_RESOURCE_NOT_FOUND);
    codes.put(ErrorCode.EMPTY_BATCH_REQUEST, ErrorCode.SNS_EMPTY_BATCH_REQUEST);
    codes.put(
        ErrorCode.TOO_MANY_ENTRIES_IN_BATCH_REQUEST,
        ErrorCode.SNS_TOO_MANY_ENTRIES_IN_BATCH_REQUEST);
    codes.put(ErrorCode.BATCH_ENTRY_IDS_NOT_DISTINCT, ErrorCode.SNS_BATCH_ENTRY_IDS_NOT_DISTINCT);
    codes.put(ErrorCode.INVALID_BATCH_ENTRY_ID, ErrorCode.SNS_INVALID_BATCH_ENTRY_ID);
    codes.put(ErrorCode.BATCH_REQUEST_TOO_LONG, ErrorCode.SNS_BATCH_REQUEST_TOO_LONG);
    codes.put(ErrorCode.KMS_ACCESS_DENIED, ErrorCode.SNS_KMS_ACCESS_DENIED);
    codes.put(ErrorCode.KMS_DISABLED, ErrorCode.SNS_KMS_DISABLED);
    codes.put(ErrorCode.KMS_INVALID_STATE, ErrorCode.SNS_KMS_INVALID_STATE);
    codes.put(ErrorCode.KMS_NOT_FOUND, ErrorCode.SNS_KMS_NOT_FOUND);
    codes.put(ErrorCode.KMS_OPT_IN_REQUIRED, ErrorCode.SNS_KMS_OPT_IN_REQUIRED);
    codes.put(ErrorCode.KMS_THROTTLED, ErrorCode.SNS_KMS_THROTTLING);
    return Collections.unmodifiableMap(codes);
  }
}

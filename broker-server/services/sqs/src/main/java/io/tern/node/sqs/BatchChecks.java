package io.tern.node.sqs;

import io.tern.node.api.MessageChecks;
import io.tern.node.api.Replies;
import io.tern.proto.sqs.BatchResultErrorEntry;
import io.tern.proto.sqs.SendMessageBatchRequestEntry;
import io.tern.protocols.ServiceError;
import io.tern.protocols.TernException;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.ErrorFault;
import io.tern.state.limits.Limits;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What holds for every batch request as a whole, and how one entry's failure is told. */
final class BatchChecks {
  private static final int ID_CHARACTERS = 80;

  /** AWS has a code of its own for an empty body, in batches only. */
  static final ServiceError EMPTY_BODY =
      () ->
          new ServiceError.Details(
              "EmptyValue", 400, Replies.missingText("MessageBody"), ErrorCode.MISSING_PARAMETER);

  private BatchChecks() {}

  /**
   * Checks number, form and distinctness of the ids.
   *
   * @param entryName what the request calls an entry
   * @throws TernException the error of the whole request
   */
  static void check(String entryName, List<String> ids) {
    if (ids.isEmpty()) {
      throw new TernException(
          ErrorCode.EMPTY_BATCH_REQUEST,
          "There should be at least one " + entryName + " in the request.");
    }
    if (ids.size() > Limits.BATCH_ENTRIES) {
      throw new TernException(
          ErrorCode.TOO_MANY_ENTRIES_IN_BATCH_REQUEST,
          "Maximum number of entries per request are 10. You have sent " + ids.size() + ".");
    }
    Set<String> seen = HashSet.newHashSet(ids.size());
    for (String id : ids) {
      if (!isId(id)) {
        throw new TernException(
            ErrorCode.INVALID_BATCH_ENTRY_ID,
            "A batch entry id can only contain alphanumeric characters, hyphens and underscores."
                + " It can be at most 80 letters long.");
      }
    }
    for (String id : ids) {
      if (!seen.add(id)) {
        throw new TernException(ErrorCode.BATCH_ENTRY_IDS_NOT_DISTINCT, "Id " + id + " repeated.");
      }
    }
  }

  private static boolean isId(String id) {
    for (int i = 0; i < id.length(); i++) {
      char c = id.charAt(i);
      if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '-' || c == '_')) {
        return false;
      }
    }
    return !id.isEmpty() && id.length() <= ID_CHARACTERS;
  }

  /**
   * Checks the size of all messages together; bodies are read only where it may be too much.
   *
   * @param batches what the error calls them
   */
  static void checkTotal(
      String batches, List<SendMessageBatchRequestEntry> entries, long limitBytes) {
    long most = 0;
    for (SendMessageBatchRequestEntry entry : entries) {
      most += MessageChecks.mostBytes(entry.getMessageBody(), entry.getMessageAttributesMap());
    }
    if (most <= limitBytes) {
      return;
    }
    long total = 0;
    for (SendMessageBatchRequestEntry entry : entries) {
      total += MessageChecks.sizeBytes(entry.getMessageBody(), entry.getMessageAttributesMap());
    }
    if (total > limitBytes) {
      throw new TernException(
          ErrorCode.BATCH_REQUEST_TOO_LONG,
          "%s cannot be longer than %s bytes. You have sent %s bytes."
              .formatted(batches, limitBytes, total));
    }
  }

  /** The failure of one entry. */
  static BatchResultErrorEntry failed(String id, TernException failure) {
    ApiError code = failure.code();
    return BatchResultErrorEntry.newBuilder()
        .setId(id)
        .setSenderFault(code.fault() == ErrorFault.SENDER)
        .setCode(code.entryCode())
        .setMessage(failure.detail().isEmpty() ? code.text() : failure.detail())
        .build();
  }
}

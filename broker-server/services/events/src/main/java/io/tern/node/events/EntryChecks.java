package io.tern.node.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.node.access.WebhookIdentities;
import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.targets.RawJson;
import io.tern.proto.events.PutEventsRequest;
import io.tern.proto.events.PutEventsRequestEntry;
import io.tern.proto.events.PutEventsResultEntry;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What AWS demands of a PutEvents request and of its entries, with its texts. */
final class EntryChecks {
  /** AWS's documentation limits a source to this, and a detail type to half of it. */
  private static final int NAME_CHARACTERS = 256;

  private static final int TIME_BYTES = 14;
  private static final int QUOTED_CHARACTERS = 8_192;

  private EntryChecks() {}

  /** Checks what fails a request as a whole. */
  static void check(Message message) {
    if (!(message instanceof PutEventsRequest request)) {
      return;
    }
    if (request.hasEndpointId()) {
      throw Replies.invalid("Tern does not support global endpoints.");
    }
    if (request.getEntriesCount() > EventsLimits.ENTRIES) {
      String all =
          request.getEntriesList().stream()
              .limit(10L * EventsLimits.ENTRIES)
              .map(EntryChecks::quoted)
              .collect(Collectors.joining(", "));
      throw TernException.uncut(
          ErrorCode.VALIDATION_EXCEPTION,
          "1 validation error detected: Value '["
              + all.substring(0, Math.min(all.length(), QUOTED_CHARACTERS))
              + "]' at 'entries' failed to satisfy constraint: Member must have length less than or equal to 10");
    }
    if (request.getEntriesList().stream().mapToLong(EntryChecks::bytes).sum()
        > EventsLimits.REQUEST_BYTES) {
      throw tooLarge();
    }
  }

  static TernException tooLarge() {
    return Replies.invalid("Total size of the entries in the request is over the limit.");
  }

  private static long bytes(PutEventsRequestEntry entry) {
    return (entry.hasTime() ? TIME_BYTES : 0)
        + Stream.concat(
                Stream.of(entry.getSource(), entry.getDetailType(), entry.getDetail()),
                entry.getResourcesList().stream())
            .mapToLong(text -> text.getBytes(UTF_8).length)
            .sum();
  }

  private static String quoted(PutEventsRequestEntry entry) {
    return "PutEventsRequestEntry(time=%s, source=%s, resources=%s, detailType=%s, detail=%s, eventBusName=%s, traceHeader=%s, kmsKeyIdentifier=null, internalMetadata=null)"
        .formatted(
            entry.getDescriptorForType().getFields().stream()
                .map(entry.getAllFields()::get)
                .toArray());
  }

  /** The answer for an entry that is refused. */
  static Optional<PutEventsResultEntry> refusal(Caller caller, PutEventsRequestEntry entry) {
    String missing =
        entry.getSource().isEmpty()
            ? "Source"
            : entry.getDetailType().isEmpty()
                ? "DetailType"
                : entry.getDetail().isEmpty() ? "Detail" : "";
    if (!missing.isEmpty()) {
      return Optional.of(
          error(
              "InvalidArgument",
              "Parameter %s is not valid. Reason: %1$s is a required argument."
                  .formatted(missing)));
    }
    if (Math.max(entry.getSource().length(), entry.getDetailType().length()) > NAME_CHARACTERS) {
      return Optional.of(
          error(
              "InvalidArgument",
              "Source and DetailType must not be longer than " + NAME_CHARACTERS + " characters."));
    }
    if (!RawJson.isObject(entry.getDetail())) {
      return Optional.of(error("MalformedDetail", "Detail is malformed."));
    }
    // A webhook chooses no source: it puts bucket events as aws.s3.
    return entry.getSource().startsWith("aws.") && !WebhookIdentities.isWebhook(caller.identity())
        ? Optional.of(error("NotAuthorizedForSourceException", "Not authorized for the source."))
        : Optional.empty();
  }

  static PutEventsResultEntry error(String code, String message) {
    return PutEventsResultEntry.newBuilder().setErrorCode(code).setErrorMessage(message).build();
  }
}

package io.tern.node.sns;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Replies;
import io.tern.node.config.RandomIds;
import io.tern.node.outbound.Outcome;
import io.tern.proto.console.FindEndpointRequest;
import io.tern.proto.console.FindEndpointResult;
import io.tern.proto.console.OptOutPhoneNumbersRequest;
import io.tern.proto.console.OptOutPhoneNumbersResult;
import io.tern.proto.console.TestPushRequest;
import io.tern.proto.console.TestPushResult;
import io.tern.proto.content.TopicMessage;
import io.tern.protocols.JsonObject;
import io.tern.protocols.JsonValue;
import io.tern.protocols.TernException;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.PushLimits;
import io.tern.topics.policy.PublishChecks;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The operations on devices and phone numbers that SNS lacks. */
record RecipientApi(TopicConsoleApi.Ports ports, TopicDirectory directory) {

  void addTo(OperationHandlers table) {
    table.add("FindEndpoint", FindEndpointRequest.class, this::findEndpoint);
    table.add("TestPush", TestPushRequest.class, this::testPush);
    table.add("OptOutPhoneNumbers", OptOutPhoneNumbersRequest.class, this::optOut);
  }

  private CompletableFuture<FindEndpointResult> findEndpoint(
      Caller caller, FindEndpointRequest request) {
    ResourceKey application =
        Platforms.application(caller.region(), request.getPlatformApplicationArn());
    Replies.require(request.getToken(), "Token");
    return directory
        .freshResource(
            caller, application, () -> new TernException(ErrorCode.PLATFORM_APPLICATION_NOT_FOUND))
        .thenCompose(_ ->
            directory.read(
                caller,
                () ->
                    spellings(request.getToken())
                        .flatMap(token ->
                            ports
                                .mirror()
                                .recipients()
                                .endpointWithToken(application, token)
                                .stream())
                        .findFirst()))
        .thenApply(RecipientApi::found);
  }

  /** Apps and logs write a hexadecimal token in either case. */
  private static Stream<String> spellings(String token) {
    return token.chars().allMatch(HexFormat::isHexDigit)
        ? Stream.of(token, token.toLowerCase(Locale.ROOT), token.toUpperCase(Locale.ROOT))
            .distinct()
        : Stream.of(token);
  }

  static boolean isDisabled(ResourceDefinition device) {
    return "false".equalsIgnoreCase(device.attributes().get(Platforms.ENABLED));
  }

  private static FindEndpointResult found(Optional<ResourceDefinition> endpoint) {
    return endpoint
        .map(each ->
            FindEndpointResult.newBuilder()
                .setEndpointArn(Platforms.arn(each.key()))
                .setEnabled(!isDisabled(each))
                .setCustomUserData(each.attributes().getOrDefault(Platforms.USER_DATA, ""))
                .build())
        .orElse(FindEndpointResult.getDefaultInstance());
  }

  private CompletableFuture<TestPushResult> testPush(Caller caller, TestPushRequest request) {
    ResourceKey key = Platforms.endpoint(caller.region(), "TargetArn", request.getTargetArn());
    String text = request.getMessage();
    SnsErrors.check(PublishChecks.message(text));
    SnsErrors.check(PublishChecks.size(text, List.of()));
    boolean isPayload = JsonValue.parseObject(text).isPresent();
    UUID id = RandomIds.next();
    TopicMessage message =
        TopicMessage.newBuilder()
            .setIdHigh(id.getMostSignificantBits())
            .setIdLow(id.getLeastSignificantBits())
            .setStructured(isPayload)
            .setMessage(
                isPayload ? new JsonObject().with(Platforms.platformOf(key), text).toJson() : text)
            .build();
    return directory
        .freshResource(caller, key, () -> new TernException(ErrorCode.ENDPOINT_NOT_FOUND))
        .thenCompose(device ->
            caller
                .bringHome(ports.deliveries().testPush(device, message))
                .thenApply(outcome ->
                    TestPushResult.newBuilder()
                        .setAccepted(outcome instanceof Outcome.Delivered)
                        .setStatus(outcome.status())
                        .setAnswer(outcome.detail())
                        .setDisabled(isDisabled(device))
                        .build()));
  }

  private CompletableFuture<OptOutPhoneNumbersResult> optOut(
      Caller caller, OptOutPhoneNumbersRequest request) {
    List<String> numbers = request.getPhoneNumbersList();
    if (numbers.isEmpty() || numbers.size() > PushLimits.OPT_OUT_BATCH) {
      throw SnsErrors.invalid("PhoneNumbers Reason: give 1 to " + PushLimits.OPT_OUT_BATCH);
    }
    List<Command> puts =
        numbers.stream()
            .map(SnsErrors::phoneNumber)
            .map(number -> ResourceKey.optedOut(caller.region(), caller.account(), number))
            .<Command>map(key -> new PutResource(key, 0, new TreeMap<>()))
            .toList();
    return caller
        .bringHome(ports.router().execute(PartitionId.CATALOGUE, puts))
        .thenApply(replies -> {
          for (Reply reply : replies) {
            // A number that is on the list already makes its command outdated.
            if (!(reply instanceof Reply.Done || reply instanceof Reply.Outdated)) {
              throw Replies.unexpected(reply);
            }
          }
          return OptOutPhoneNumbersResult.getDefaultInstance();
        });
  }
}

package io.tern.node.webhooks;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.RandomIds;
import io.tern.node.service.DefinitionReader.Stored;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Page;
import io.tern.proto.webhooks.CreateWebhookRequest;
import io.tern.proto.webhooks.CreateWebhookResult;
import io.tern.proto.webhooks.DeleteWebhookRequest;
import io.tern.proto.webhooks.DeleteWebhookResult;
import io.tern.proto.webhooks.DescribeWebhookRequest;
import io.tern.proto.webhooks.DescribeWebhookResult;
import io.tern.proto.webhooks.ListWebhooksRequest;
import io.tern.proto.webhooks.ListWebhooksResult;
import io.tern.proto.webhooks.UpdateWebhookRequest;
import io.tern.proto.webhooks.UpdateWebhookResult;
import io.tern.proto.webhooks.Webhook;
import io.tern.proto.webhooks.WebhookSettings;
import io.tern.proto.webhooks.WebhookStats;
import io.tern.state.Arn;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The operations that create, change, describe and delete webhooks. */
record WebhookApi(
    NodeContext node,
    WebhookDirectory directory,
    WebhookTraffic traffic,
    RequestAuthorizer authorizer) {
  /** Names that are valid for both headers and message attributes. */
  private static final Pattern HEADER =
      Pattern.compile("[A-Za-z0-9_-]{1," + WebhookLimits.HEADER_NAME_CHARACTERS + "}");

  private static final Set<String> SECRET_HEADERS =
      Set.of("authorization", "proxy-authorization", "cookie");

  OperationHandlers handlers() {
    OperationHandlers handlers = new OperationHandlers(WebhookService.NAME);
    handlers.add("CreateWebhook", CreateWebhookRequest.class, this::create);
    handlers.add("UpdateWebhook", UpdateWebhookRequest.class, this::update);
    handlers.add("DeleteWebhook", DeleteWebhookRequest.class, this::delete);
    handlers.add("DescribeWebhook", DescribeWebhookRequest.class, this::describe);
    handlers.add("ListWebhooks", ListWebhooksRequest.class, this::list);
    return handlers.validated(WebhookApi::validate);
  }

  /** Runs before the permission check. */
  static void validate(Message request) {
    switch (request) {
      case CreateWebhookRequest create -> {
        WebhookName.check(create.getName());
        check(create.getSettings());
        TokenHash.check(create.getToken());
      }
      case UpdateWebhookRequest update -> {
        WebhookName.check(update.getName());
        check(update.getSettings());
        if (!update.getToken().isEmpty()) {
          TokenHash.check(update.getToken());
        }
        if (Integer.toUnsignedLong(update.getGraceSeconds()) > WebhookLimits.GRACE_SECONDS) {
          throw WebhookError.VALIDATION.with("The grace period may be at most 30 days.");
        }
      }
      case DeleteWebhookRequest delete -> WebhookName.check(delete.getName());
      case DescribeWebhookRequest describe -> WebhookName.check(describe.getName());
      default -> {
        // A list has no parameter that could be wrong.
      }
    }
  }

  private static void check(WebhookSettings settings) {
    if (Target.of(settings.getTargetArn()) instanceof Target.Bus
        && (settings.getFormat() != WebhookSettings.Format.S3 || settings.getHeadersCount() > 0)) {
      throw WebhookError.VALIDATION.with(
          "A webhook for an event bus must have the format S3, and no headers.");
    }
    if (settings.getFormat() == WebhookSettings.Format.UNRECOGNIZED) {
      throw WebhookError.VALIDATION.with("The format must be RAW or S3.");
    }
    if (settings.getHeadersCount() > WebhookLimits.HEADERS) {
      throw WebhookError.VALIDATION.with(
          "At most %d headers can become message attributes.".formatted(WebhookLimits.HEADERS));
    }
    Set<String> seen = new HashSet<>();
    for (String header : settings.getHeadersList()) {
      String lower = header.toLowerCase(Locale.ROOT);
      if (!HEADER.matcher(header).matches() || !seen.add(lower)) {
        throw WebhookError.VALIDATION.with(
            "Header names must differ, and have 1 to %d letters, digits, hyphens and underscores."
                .formatted(WebhookLimits.HEADER_NAME_CHARACTERS));
      }
      if (SECRET_HEADERS.contains(lower)) {
        throw WebhookError.VALIDATION.with(
            "The header " + header + " holds credentials, and cannot become a message attribute.");
      }
    }
  }

  private static void requireOwn(Caller caller, WebhookSettings settings) {
    Arn target = Arn.split(settings.getTargetArn()).orElseThrow();
    if (!target.region().equals(caller.region()) || !target.account().equals(caller.account())) {
      throw WebhookError.VALIDATION.with(
          "The target must be in the region and account of the request, %s and %s."
              .formatted(caller.region(), caller.account()));
    }
  }

  private CompletableFuture<CreateWebhookResult> create(
      Caller caller, CreateWebhookRequest request) {
    requireOwn(caller, request.getSettings());
    WebhookDefinition webhook =
        WebhookDefinition.create(
            new WebhookName(caller.account(), request.getName()),
            RandomIds.next().getLeastSignificantBits(),
            node.clock().wallMillis(),
            request.getSettings(),
            request.getToken());
    return directory
        .create(caller, webhook.name(), webhook)
        .thenApply(made -> CreateWebhookResult.newBuilder().setWebhook(shown(made)).build());
  }

  private CompletableFuture<UpdateWebhookResult> update(
      Caller caller, UpdateWebhookRequest request) {
    requireOwn(caller, request.getSettings());
    WebhookName name = new WebhookName(caller.account(), request.getName());
    return directory.decide(
        caller,
        () -> {
          Stored<WebhookDefinition> current = directory.existing(name);
          WebhookDefinition next = current.definition().with(request.getSettings());
          directory.requireTarget(next);
          if (!request.getToken().isEmpty()) {
            long graceMillis = TimeUnit.SECONDS.toMillis(request.getGraceSeconds());
            next = next.withToken(request.getToken(), node.clock().wallMillis(), graceMillis);
          }
          boolean changes = !next.equals(current.definition());
          UpdateWebhookResult result =
              UpdateWebhookResult.newBuilder().setWebhook(shown(next)).setChanged(changes).build();
          return changes && !request.getDryRun()
              ? new Edit<>(directory.update(current, next).command(), result)
              : Edit.none(result);
        });
  }

  private CompletableFuture<DeleteWebhookResult> delete(
      Caller caller, DeleteWebhookRequest request) {
    WebhookName name = new WebhookName(caller.account(), request.getName());
    return directory
        .delete(caller, name, _ -> {})
        .thenApply(_ -> DeleteWebhookResult.getDefaultInstance());
  }

  private CompletableFuture<DescribeWebhookResult> describe(
      Caller caller, DescribeWebhookRequest request) {
    WebhookName name = new WebhookName(caller.account(), request.getName());
    return directory
        .fresh(name, caller.home())
        .thenCompose(webhook ->
            caller
                .bringHome(traffic.totals(List.of(webhook)))
                .thenApply(totals ->
                    DescribeWebhookResult.newBuilder().setWebhook(shown(webhook, totals)).build()));
  }

  private CompletableFuture<ListWebhooksResult> list(Caller caller, ListWebhooksRequest request) {

    return directory
        .upToDate(caller.home())
        .thenCompose(_ -> {
          Page<WebhookDefinition> page =
              Page.search(
                  directory.list(caller).stream().filter(each -> each.isNamed(request.getName())),
                  WebhookDefinition::displayName,
                  request.getContains(),
                  request.getPage());
          return caller
              .bringHome(traffic.totals(page.rows()))
              .thenApply(totals ->
                  ListWebhooksResult.newBuilder()
                      .setMatching(page.matching())
                      .addAllWebhooks(
                          page.rows().stream().map(each -> listed(caller, each, totals)).toList())
                      .build());
        });
  }

  private Webhook listed(Caller caller, WebhookDefinition webhook, Map<Long, WebhookStats> totals) {
    return authorizer.allows(caller, "webhooks:DescribeWebhook", webhook.name().arn())
        ? shown(webhook, totals)
        : named(webhook.name()).setDenied(true).build();
  }

  private Webhook shown(WebhookDefinition webhook, Map<Long, WebhookStats> totals) {
    Webhook.Builder shown = shown(webhook);
    Optional.ofNullable(totals.get(webhook.id())).ifPresent(shown::setStats);
    return shown.build();
  }

  private Webhook.Builder shown(WebhookDefinition webhook) {
    boolean hasOldToken = node.clock().wallMillis() < webhook.oldUntilMillis();
    return named(webhook.name())
        .setSettings(webhook.settings())
        .setTargetMissing(!directory.hasTarget(webhook))
        .setCreatedMillis(webhook.createdMillis())
        .setOldTokenUntilMillis(hasOldToken ? webhook.oldUntilMillis() : 0);
  }

  private Webhook.Builder named(WebhookName name) {
    return Webhook.newBuilder()
        .setName(name.name())
        .setArn(name.arn())
        .setPath(name.path(node.directory().ownAccount()));
  }
}

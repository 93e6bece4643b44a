package io.tern.command.webhook;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Listed;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.webhooks.ListWebhooksRequest;
import io.tern.proto.webhooks.ListWebhooksResult;
import io.tern.proto.webhooks.Webhook;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern webhook list}. */
@CommandLine.Command(
    name = "list",
    description = "Lists webhooks with their targets and status.",
    footer = {"  tern webhook list", "  tern webhook list --output json"})
public final class ListWebhooks implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListWebhooks(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, ListWebhooks::list);
  }

  private static Answer list(Session session) {
    Listed<Webhook> listed =
        Listed.read(
            Integer.MAX_VALUE,
            page ->
                session
                    .webhooks()
                    .listWebhooks(ListWebhooksRequest.newBuilder().setPage(page).build()),
            ListWebhooksResult::getWebhooksList,
            ListWebhooksResult::getMatching);
    List<ShownWebhook> all = listed.rows().stream().map(ShownWebhook::new).toList();
    return Answer.of(
        new Table(ShownWebhook.HEADINGS, all.stream().map(ShownWebhook::row).toList()),
        "no webhooks",
        Value.fields().with("webhooks", all.stream().map(ShownWebhook::fields).toList()));
  }
}

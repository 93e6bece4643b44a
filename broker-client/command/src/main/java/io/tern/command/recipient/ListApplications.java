package io.tern.command.recipient;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Listed;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.ListLimit;
import io.tern.proto.sns.ListPlatformApplicationsRequest;
import io.tern.proto.sns.ListPlatformApplicationsResult;
import io.tern.proto.sns.PlatformApplication;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern push list}. */
@CommandLine.Command(
    name = "list",
    description = "Lists platform applications.",
    footer = "  tern push list")
public final class ListApplications implements Callable<Integer> {

  private final Console console;

  @CommandLine.Mixin private ListLimit limit = new ListLimit();
  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListApplications(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    int most = limit.checked();
    return client.ask(console, session -> answer(list(session, most), most));
  }

  private static List<PlatformApplication> list(Session session, int most) {
    List<PlatformApplication> found = new ArrayList<>();
    ListPlatformApplicationsRequest.Builder request = ListPlatformApplicationsRequest.newBuilder();
    do {
      ListPlatformApplicationsResult page = session.sns().listPlatformApplications(request.build());
      found.addAll(page.getPlatformApplicationsList());
      request.setNextToken(page.getNextToken());
    } while (!request.getNextToken().isEmpty() && found.size() <= most);
    return found;
  }

  private static Answer answer(List<PlatformApplication> found, int most) {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    Listed<PlatformApplication> listed = Listed.first(most, found);
    for (PlatformApplication each : listed.rows()) {
      String arn = each.getPlatformApplicationArn();
      String name = arn.substring(arn.indexOf('/') + 1);
      String method = each.getAttributesOrDefault("AuthenticationMethod", "");
      String expiry = each.getAttributesOrDefault("AppleCertificateExpiryDate", "");
      rows.add(
          List.of(
              name,
              method.isEmpty() && name.matches("(APNS|MACOS|GCM).*") ? "no key" : method,
              expiry));
      values.add(
          Value.fields()
              .with("name", name)
              .with("arn", arn)
              .withIf(!method.isEmpty(), "authentication", method)
              .withIf(!expiry.isEmpty(), "certificateExpiry", expiry));
    }
    return listed.answer(
        new Table(List.of("APPLICATION", "AUTHENTICATION", "CERTIFICATE EXPIRES"), rows),
        "no platform applications",
        "applications",
        values);
  }
}

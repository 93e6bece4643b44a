package io.tern.command.imports;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.rpc.UnattendedOption;
import io.tern.definitions.Account;
import io.tern.definitions.AwsInventory;
import io.tern.definitions.ConfigurationFile;
import io.tern.definitions.Differences;
import io.tern.definitions.Export;
import io.tern.definitions.ImportOptions;
import io.tern.definitions.Importing;
import io.tern.definitions.Plan;
import io.tern.definitions.ProgressFile;
import io.tern.definitions.ReadOptions;
import io.tern.definitions.RecipientImport;
import io.tern.definitions.RecipientImport.Row;
import io.tern.proto.messaging.GetAccountRequest;
import io.tern.proto.messaging.GetAccountResult;
import io.tern.support.CommandFailure;
import io.tern.support.Printable;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern import}. */
@CommandLine.Command(
    name = "import",
    customSynopsis = {"tern import FILE... [OPTIONS]", "   or: tern import --from URL [OPTIONS]"},
    description = {
      "Creates queues, topics, streams and other resources from a file or another server.",
      "The file can be in Tern's own format, which begins with 'format: tern', or a"
          + " CloudFormation or SAM template. Existing resources then get the settings that have"
          + " changed in it since it was last imported. It can also come from ElasticMQ or goaws, and then existing resources are left"
          + " unchanged. The format is detected from the content. See docs/start/definitions.md.",
      "With --from instead of a file, it copies what 'tern export' would print for that server,"
          + " and its platform applications, devices and SMS opt-outs. It copies no messages. See docs/start/moving.md."
    },
    footer = {
      "  tern import elasticmq.conf --dry-run",
      "  tern import goaws.yaml --environment Dev",
      "  tern import --from http://localhost:9324 --dry-run"
    })
public final class ImportCommand implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      paramLabel = "FILE",
      arity = "0..*",
      hideParamSyntax = true,
      description = "The configuration file, or several templates that share exports.")
  private List<Path> files = new ArrayList<>();

  @CommandLine.Mixin private SourceOptions server = new SourceOptions();

  @CommandLine.Option(
      names = "--progress-file",
      paramLabel = "FILE",
      description =
          "Records how far --from has come, so that an interrupted import continues there.")
  private @Nullable Path progressFile;

  @CommandLine.Option(
      names = "--dry-run",
      description =
          "Shows what would be created and what would behave differently than at AWS, without creating anything.")
  private boolean dryRun;

  @CommandLine.Option(
      names = "--overwrite",
      description =
          "Applies everything, instead of only what has changed since the last import. This undoes changes and deletions made in the cluster, and implies --shorten-retention.")
  private boolean overwrites;

  @CommandLine.Option(
      names = "--shorten-retention",
      description = "Applies a shorter retention although that can delete messages or records.")
  private boolean shortensRetention;

  @CommandLine.Option(
      names = "--environment",
      paramLabel = "NAME",
      defaultValue = ReadOptions.DEFAULT_ENVIRONMENT,
      description = "The environment to read from a goaws file (default: ${DEFAULT-VALUE}).")
  private String environment = ReadOptions.DEFAULT_ENVIRONMENT;

  @CommandLine.Option(
      names = "--parameter",
      paramLabel = "NAME=VALUE",
      description =
          "Sets a parameter of a CloudFormation template, or a value that it imports. Can be repeated.")
  private Map<String, String> parameters = new LinkedHashMap<>();

  @CommandLine.Option(
      names = "--stack-name",
      paramLabel = "NAME",
      description =
          "The stack name of a CloudFormation template. A resource without a name is then called"
              + " NAME-LogicalId instead of LogicalId. Separate the names of several templates with commas.")
  private String stackName = "";

  @CommandLine.Mixin private UnattendedOption unattended = new UnattendedOption();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ImportCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return unattended.run(console, this::attempt);
  }

  private int attempt() throws IOException {
    if (server.isGiven() != files.isEmpty()) {
      throw CommandFailure.usage("give either a FILE or --from URL");
    }
    if (files.isEmpty()) {
      // The connection comes first, so that a wrong endpoint is reported before a long read.
      return client.ask(
          console,
          session ->
              server.use(
                  System.getenv(), client.timeoutSeconds(), source -> copy(session, source)));
    }
    if (!server.prefix().isEmpty()) {
      throw CommandFailure.usage("--prefix needs --from");
    }
    if (progressFile != null) {
      throw CommandFailure.usage("--progress-file needs --from");
    }
    ConfigurationFile.Source source =
        ConfigurationFile.read(files, new ReadOptions(environment, stackName, parameters));
    return client.ask(console, session -> apply(session, source, null));
  }

  private Answer copy(Session session, AwsInventory source) {
    ProgressBar progress = ProgressBar.on(console);
    String identity =
        String.join(
            " ",
            server.sqsUrl(),
            server.prefix(),
            client.addresses().toString(),
            Account.of(session).toString());
    ProgressFile positions = new ProgressFile(dryRun ? null : progressFile, identity);
    return apply(
        session,
        ConfigurationFile.of(
            Export.read(source, server.prefix(), progress, /* keepsIds= */ true), server.sqsUrl()),
        new RecipientImport(source, session, positions, progress, server.prefix(), options()));
  }

  private Answer apply(
      Session session, ConfigurationFile.Source source, @Nullable RecipientImport recipients) {
    unattended.awaitUpgrade(session);
    ProgressBar progress = ProgressBar.on(console);
    try {
      Plan plan = source.plan(() -> Account.of(session));
      plan.requireDenies(() -> !own(session).getAllowsEverything());
      List<String> differences = Differences.of(session, plan, progress);
      progress.end();
      Importing importing = new Importing(session, plan, options(), progress);
      List<Row> steps = new ArrayList<>();
      importing
          .run()
          .forEach(
              step -> steps.add(new Row(step.kind().words(), step.name(), step.outcome().words())));
      plan = plan.withNotes(importing.notes());
      if (recipients != null) {
        progress.end();
        steps.addAll(recipients.run());
        plan = plan.withNotes(recipients.notes());
      }
      return answer(plan, steps, differences);
    } finally {
      progress.end();
    }
  }

  private ImportOptions options() {
    return new ImportOptions(
        files.isEmpty() ? server.sqsUrl() : ImportOptions.sourceOf(files),
        dryRun,
        overwrites,
        shortensRetention);
  }

  private static GetAccountResult own(Session session) {
    return session.messaging().getAccount(GetAccountRequest.getDefaultInstance());
  }

  private Answer answer(Plan plan, List<Row> steps, List<String> differences) {
    List<List<String>> rows =
        steps.stream().map(step -> List.of(step.kind(), step.name(), step.result())).toList();
    List<Value> values =
        steps.stream()
            .<Value>map(step ->
                Value.fields()
                    .with("kind", step.kind())
                    .with("name", step.name())
                    .with("result", step.result()))
            .toList();
    Answer answer =
        Answer.of(
            new Table(List.of("KIND", "NAME", "RESULT"), rows),
            "there are no queues, topics, subscriptions or streams to import",
            Value.fields()
                .with("format", plan.format())
                .with("dryRun", dryRun)
                .with("results", values)
                .with("notes", Value.texts(plan.notes()))
                .with("differences", Value.texts(differences)));
    List<String> lines = new ArrayList<>(answer.lines());
    plan.notes().forEach(note -> lines.add("note: " + Printable.cell(note)));
    differences.forEach(each -> lines.add("differs from AWS: " + Printable.cell(each)));
    if (dryRun) {
      lines.add(
          "note: a dry run does not check permissions, filters, endpoints such as email addresses, or most attributes");
    }
    return new Answer(lines, answer.document());
  }
}

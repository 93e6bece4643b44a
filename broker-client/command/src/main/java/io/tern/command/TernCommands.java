package io.tern.command;

import io.tern.command.access.ApplyAccess;
import io.tern.command.access.ChangeMode;
import io.tern.command.access.CheckAccess;
import io.tern.command.access.CreateKey;
import io.tern.command.access.CreateUser;
import io.tern.command.access.DeleteKey;
import io.tern.command.access.DeleteUser;
import io.tern.command.access.DisableKey;
import io.tern.command.access.EnableKey;
import io.tern.command.access.ExportAccess;
import io.tern.command.access.ListKeys;
import io.tern.command.access.ListUsers;
import io.tern.command.access.SuggestPolicy;
import io.tern.command.bench.BenchCommand;
import io.tern.command.cluster.AddMasterKey;
import io.tern.command.cluster.AddNode;
import io.tern.command.cluster.ChangeSettings;
import io.tern.command.cluster.CheckCluster;
import io.tern.command.cluster.ClusterNodes;
import io.tern.command.cluster.ClusterPartitions;
import io.tern.command.cluster.ClusterStatus;
import io.tern.command.cluster.DrainNode;
import io.tern.command.cluster.EncryptionStatus;
import io.tern.command.cluster.FinalizeUpgrade;
import io.tern.command.cluster.ListAccounts;
import io.tern.command.cluster.RemoveNode;
import io.tern.command.cluster.ResumeCluster;
import io.tern.command.cluster.RetireMasterKeys;
import io.tern.command.cluster.RotateDataKey;
import io.tern.command.cluster.ShowAudit;
import io.tern.command.cluster.ShowLogReaders;
import io.tern.command.cluster.ShowOverview;
import io.tern.command.imports.ExportCommand;
import io.tern.command.imports.ImportCommand;
import io.tern.command.output.Console;
import io.tern.command.queue.CreateQueue;
import io.tern.command.queue.DeleteMessages;
import io.tern.command.queue.DeleteQueue;
import io.tern.command.queue.DeletedQueues;
import io.tern.command.queue.DescribeQueue;
import io.tern.command.queue.ListQueues;
import io.tern.command.queue.MoveMessages;
import io.tern.command.queue.PauseQueue;
import io.tern.command.queue.PeekMessages;
import io.tern.command.queue.PinQueue;
import io.tern.command.queue.PlaceQueue;
import io.tern.command.queue.PurgeQueue;
import io.tern.command.queue.ReceiveMessages;
import io.tern.command.queue.RedriveQueue;
import io.tern.command.queue.SearchMessages;
import io.tern.command.queue.SendMessages;
import io.tern.command.queue.ShowPlacement;
import io.tern.command.queue.SpreadQueue;
import io.tern.command.queue.TransferMessages;
import io.tern.command.queue.UpdateQueue;
import io.tern.command.stream.CreateStream;
import io.tern.command.stream.DeleteStream;
import io.tern.command.stream.DescribeStream;
import io.tern.command.stream.ListStreams;
import io.tern.command.stream.PutRecords;
import io.tern.command.stream.ResetApplication;
import io.tern.command.stream.ReshardStream;
import io.tern.command.stream.ShowLag;
import io.tern.command.stream.TailStream;
import io.tern.command.stream.UpdateStream;
import io.tern.command.subscription.CreateSubscription;
import io.tern.command.subscription.DeleteSubscription;
import io.tern.command.subscription.DescribeSubscription;
import io.tern.command.subscription.ListSubscriptions;
import io.tern.command.subscription.PauseSubscription;
import io.tern.command.subscription.UpdateSubscription;
import io.tern.command.testmode.AdvanceClock;
import io.tern.command.testmode.ListEmails;
import io.tern.command.testmode.ListSms;
import io.tern.command.testmode.PeekQueue;
import io.tern.command.testmode.ResetNode;
import io.tern.command.testmode.ShowClock;
import io.tern.command.topic.CreateTopic;
import io.tern.command.topic.DeleteArchivedMessage;
import io.tern.command.topic.DeleteTopic;
import io.tern.command.topic.DescribeTopic;
import io.tern.command.topic.ListTopics;
import io.tern.command.topic.PublishMessage;
import io.tern.command.topic.SearchArchive;
import io.tern.command.topic.ShowTopology;
import io.tern.command.topic.TryMessage;
import io.tern.command.trace.ListRecordings;
import io.tern.command.trace.StartRecording;
import io.tern.command.trace.StopRecording;
import io.tern.command.trace.TraceMessage;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.Version;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * All words of the command {@code tern}. The node's main class adds those that need a node, and
 * runs it. Only what the arguments name is built, for start-up is most of what a command does.
 */
public final class TernCommands {
  /** A group and one of its commands. */
  private static final int MOST_WORDS = 2;

  private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]*[a-z]");

  private final Console console;
  private final List<Branch> branches;

  /**
   * With these commands too.
   *
   * @param first before our own
   * @param ofCluster after our own of {@code tern cluster}
   */
  public TernCommands(Console console, List<Branch.Leaf> first, List<Branch.Leaf> ofCluster) {
    this.console = console;
    List<Branch> all = new ArrayList<>(first);
    all.add(Branch.Leaf.of("overview", () -> new ShowOverview(console)));
    all.add(Branch.Leaf.of("audit", () -> new ShowAudit(console)));
    all.add(cluster(ofCluster));
    all.add(queue());
    all.add(topic());
    all.add(subscription());
    all.add(RecipientCommands.push(console));
    all.add(RecipientCommands.sms(console));
    all.add(Branch.Leaf.of("topology", () -> new ShowTopology(console)));
    all.add(Branch.Leaf.of("trace", () -> new TraceMessage(console)));
    all.add(recording());
    all.add(stream());
    all.add(ConnectorCommands.firehose(console));
    all.add(ConnectorCommands.mapping(console));
    all.add(ConnectorCommands.webhook(console));
    all.add(ConnectorCommands.schedule(console));
    all.add(ConnectorCommands.bus(console));
    all.add(ConnectorCommands.alarm(console));
    all.add(LinkCommands.remote(console));
    all.add(LinkCommands.link(console));
    all.add(access());
    all.add(account());
    all.add(user());
    all.add(key());
    all.add(encryption());
    all.add(Branch.Leaf.of("bench", () -> new BenchCommand(console)));
    all.add(Branch.Leaf.of("import", () -> new ImportCommand(console)));
    all.add(Branch.Leaf.of("export", () -> new ExportCommand(console)));
    all.add(test());
    all.add(Branch.Leaf.of("completion", () -> new CompletionCommand(console, this::everything)));
    this.branches = List.copyOf(all);
  }

  /** Runs what the arguments say; returns the exit code. */
  public int execute(String... arguments) {
    for (int words = 1; words <= Math.min(MOST_WORDS, arguments.length); words++) {
      String name = String.join(" ", Arrays.copyOf(arguments, words));
      for (Branch branch : branches) {
        Optional<Branch.Leaf> command = branch.command(name);
        if (command.isPresent()) {
          CommandLine line = command.get().line().setCommandName("tern " + name);
          return telling(line).execute(Arrays.copyOfRange(arguments, words, arguments.length));
        }
      }
    }
    return root(named(arguments)).execute(arguments);
  }

  /** The tree with every command, for completion and documentation. */
  public CommandLine everything() {
    return root(branches);
  }

  private Branch cluster(List<Branch.Leaf> others) {
    List<Branch.Leaf> leaves = new ArrayList<>();
    leaves.add(Branch.Leaf.of("status", () -> new ClusterStatus(console)));
    leaves.add(Branch.Leaf.of("check", () -> new CheckCluster(console)));
    leaves.add(Branch.Leaf.of("nodes", () -> new ClusterNodes(console)));
    leaves.add(Branch.Leaf.of("partitions", () -> new ClusterPartitions(console)));
    leaves.add(Branch.Leaf.of("add", () -> new AddNode(console)));
    leaves.add(Branch.Leaf.of("remove", () -> new RemoveNode(console)));
    leaves.add(Branch.Leaf.of("drain", () -> new DrainNode(console)));
    leaves.add(Branch.Leaf.of("finalize", () -> new FinalizeUpgrade(console)));
    leaves.add(Branch.Leaf.of("resume", () -> new ResumeCluster(console)));
    leaves.add(Branch.Leaf.of("settings", () -> new ChangeSettings(console)));
    leaves.add(Branch.Leaf.of("log-readers", () -> new ShowLogReaders(console)));
    leaves.addAll(others);
    return new Branch.Group(
        "cluster", "Manages a cluster's nodes, partitions, backups and certificates.", leaves);
  }

  private Branch queue() {
    return new Branch.Group(
        "queue",
        "Manages queues, and sends and receives messages.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateQueue(console)),
            Branch.Leaf.of("list", () -> new ListQueues(console)),
            Branch.Leaf.of("describe", () -> new DescribeQueue(console)),
            Branch.Leaf.of("update", () -> new UpdateQueue(console)),
            Branch.Leaf.of("send", () -> new SendMessages(console)),
            Branch.Leaf.of("receive", () -> new ReceiveMessages(console)),
            Branch.Leaf.of("peek", () -> new PeekMessages(console)),
            Branch.Leaf.of("search", () -> new SearchMessages(console)),
            Branch.Leaf.of("move-messages", () -> new MoveMessages(console)),
            Branch.Leaf.of("delete-messages", () -> new DeleteMessages(console)),
            Branch.Leaf.of("pause", () -> new PauseQueue.Pause(console)),
            Branch.Leaf.of("resume", () -> new PauseQueue.Resume(console)),
            Branch.Leaf.of("purge", () -> new PurgeQueue(console)),
            Branch.Leaf.of("spread", () -> new SpreadQueue(console)),
            Branch.Leaf.of("placement", () -> new ShowPlacement(console)),
            Branch.Leaf.of("place", () -> new PlaceQueue(console)),
            Branch.Leaf.of("pin", () -> new PinQueue.Pin(console)),
            Branch.Leaf.of("unpin", () -> new PinQueue.Unpin(console)),
            Branch.Leaf.of("redrive", () -> new RedriveQueue(console)),
            Branch.Leaf.of("transfer", () -> new TransferMessages(console)),
            Branch.Leaf.of("delete", () -> new DeleteQueue(console)),
            Branch.Leaf.of("deleted", () -> new DeletedQueues.Show(console)),
            Branch.Leaf.of("undelete", () -> new DeletedQueues.Undelete(console)),
            Branch.Leaf.of("erase", () -> new DeletedQueues.Erase(console))));
  }

  private Branch topic() {
    return new Branch.Group(
        "topic",
        "Manages topics, and publishes messages.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateTopic(console)),
            Branch.Leaf.of("list", () -> new ListTopics(console)),
            Branch.Leaf.of("describe", () -> new DescribeTopic(console)),
            Branch.Leaf.of("publish", () -> new PublishMessage(console)),
            Branch.Leaf.of("test", () -> new TryMessage(console)),
            Branch.Leaf.of("search", () -> new SearchArchive(console)),
            Branch.Leaf.of("delete-message", () -> new DeleteArchivedMessage(console)),
            Branch.Leaf.of("delete", () -> new DeleteTopic(console))));
  }

  private Branch subscription() {
    return new Branch.Group(
        "subscription",
        "Manages the subscriptions of topics.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateSubscription(console)),
            Branch.Leaf.of("list", () -> new ListSubscriptions(console)),
            Branch.Leaf.of("describe", () -> new DescribeSubscription(console)),
            Branch.Leaf.of("update", () -> new UpdateSubscription(console)),
            Branch.Leaf.of("pause", () -> new PauseSubscription.Pause(console)),
            Branch.Leaf.of("resume", () -> new PauseSubscription.Resume(console)),
            Branch.Leaf.of("delete", () -> new DeleteSubscription(console))));
  }

  private Branch recording() {
    return new Branch.Group(
        "recording",
        "Records what happens to messages, for tern trace.",
        List.of(
            Branch.Leaf.of("start", () -> new StartRecording(console)),
            Branch.Leaf.of("list", () -> new ListRecordings(console)),
            Branch.Leaf.of("stop", () -> new StopRecording(console))));
  }

  private Branch stream() {
    return new Branch.Group(
        "stream",
        "Manages Kinesis streams, and writes and reads records.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateStream(console)),
            Branch.Leaf.of("list", () -> new ListStreams(console)),
            Branch.Leaf.of("describe", () -> new DescribeStream(console)),
            Branch.Leaf.of("put", () -> new PutRecords(console)),
            Branch.Leaf.of("tail", () -> new TailStream(console)),
            Branch.Leaf.of("lag", () -> new ShowLag(console)),
            Branch.Leaf.of("reset", () -> new ResetApplication(console)),
            Branch.Leaf.of("update", () -> new UpdateStream(console)),
            Branch.Leaf.of("reshard", () -> new ReshardStream(console)),
            Branch.Leaf.of("delete", () -> new DeleteStream(console))));
  }

  private Branch access() {
    return new Branch.Group(
        "access",
        "Manages authentication and authorization.",
        List.of(
            Branch.Leaf.of("mode", () -> new ChangeMode(console)),
            Branch.Leaf.of("apply", () -> new ApplyAccess(console)),
            Branch.Leaf.of("export", () -> new ExportAccess(console)),
            Branch.Leaf.of("check", () -> new CheckAccess(console)),
            Branch.Leaf.of("suggest", () -> new SuggestPolicy(console))));
  }

  private Branch account() {
    return new Branch.Group(
        "account",
        "Shows the accounts of teams, and what they use.",
        List.of(Branch.Leaf.of("list", () -> new ListAccounts(console))));
  }

  private Branch user() {
    return new Branch.Group(
        "user",
        "Manages users and their permissions.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateUser(console)),
            Branch.Leaf.of("list", () -> new ListUsers(console)),
            Branch.Leaf.of("delete", () -> new DeleteUser(console))));
  }

  private Branch key() {
    return new Branch.Group(
        "key",
        "Manages access keys.",
        List.of(
            Branch.Leaf.of("create", () -> new CreateKey(console)),
            Branch.Leaf.of("list", () -> new ListKeys(console)),
            Branch.Leaf.of("disable", () -> new DisableKey(console)),
            Branch.Leaf.of("enable", () -> new EnableKey(console)),
            Branch.Leaf.of("delete", () -> new DeleteKey(console))));
  }

  private Branch encryption() {
    return new Branch.Group(
        "encryption",
        "Shows and rotates the keys for encryption at rest.",
        List.of(
            Branch.Leaf.of("status", () -> new EncryptionStatus(console)),
            Branch.Leaf.of("rotate", () -> new RotateDataKey(console)),
            Branch.Leaf.of("add-key", () -> new AddMasterKey(console)),
            Branch.Leaf.of("retire-keys", () -> new RetireMasterKeys(console))));
  }

  private Branch test() {
    return new Branch.Group(
        "test",
        "Controls a node that runs with --test-mode.",
        List.of(
            Branch.Leaf.of("reset", () -> new ResetNode(console)),
            Branch.Leaf.of("advance", () -> new AdvanceClock(console)),
            Branch.Leaf.of("clock", () -> new ShowClock(console)),
            Branch.Leaf.of("peek", () -> new PeekQueue(console)),
            Branch.Leaf.of("sms", () -> new ListSms(console)),
            Branch.Leaf.of("emails", () -> new ListEmails(console))));
  }

  /** What arguments that name no command need: those of one group, or the words to begin with. */
  private List<Branch> named(String[] arguments) {
    return branches.stream()
        .filter(branch -> arguments.length > 0 && branch.name().equals(arguments[0]))
        .findFirst()
        .map(List::of)
        .orElseGet(() -> isVersion(arguments) ? List.of() : firstWords());
  }

  private static boolean isVersion(String[] arguments) {
    return arguments.length == 1 && (arguments[0].equals("--version") || arguments[0].equals("-V"));
  }

  /** The groups without their commands. */
  private List<Branch> firstWords() {
    return branches.stream().map(Branch::alone).toList();
  }

  private CommandLine root(List<Branch> shown) {
    CommandLine root = new CommandLine(new RootCommand());
    root.getCommandSpec().version("tern " + Version.NUMBER);
    for (Branch branch : shown) {
      root.addSubcommand(branch.name(), branch.line());
    }
    return telling(root);
  }

  /** With our way to tell what went wrong. */
  private CommandLine telling(CommandLine outermost) {
    return outermost
        .setOut(console.out())
        .setErr(console.err())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler(TernCommands::explain)
        // The outermost command's handler is asked, whichever command fails.
        .setExecutionExceptionHandler(TernCommands::explainFailure);
  }

  private static int explain(CommandLine.ParameterException mistake, String[] arguments) {
    CommandLine command = mistake.getCommandLine();
    String error = mistake.getMessage() + origins(command, mistake, arguments);
    command.getErr().println("tern: " + Hints.addedTo(error, command));
    command.getErr().println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
    return Exit.USAGE.code();
  }

  /** Where the options come from that a mistake names, unless they were typed. */
  private static String origins(
      CommandLine command, CommandLine.ParameterException mistake, String[] arguments) {
    if (!(command.getDefaultValueProvider() instanceof OptionOrigins sources)) {
      return "";
    }
    List<String> typed =
        Arrays.stream(arguments).map(each -> each.replaceFirst("=.*", "")).toList();
    StringBuilder origins = new StringBuilder();
    OPTION
        .matcher(String.valueOf(mistake.getMessage()))
        .results()
        .map(found -> found.group())
        .distinct()
        .filter(option -> !typed.contains(option) && !sources.origin(option).isEmpty())
        .forEach(
            option -> origins.append(" (%s is from %s)".formatted(option, sources.origin(option))));
    return origins.toString();
  }

  /** What a person or the cluster caused is told in one line; anything else is a fault of ours. */
  private static int explainFailure(
      Exception failure, CommandLine command, CommandLine.ParseResult arguments) throws Exception {
    return switch (failure) {
      case CommandFailure told -> {
        command.getErr().println("tern: " + Hints.addedTo(told.line(), command));
        if (told.exit() == Exit.USAGE) {
          String name = command.getCommandSpec().qualifiedName();
          command.getErr().println("Try '" + name + " --help'.");
        }
        yield told.exit().code();
      }
      case IOException broken -> {
        command.getErr().println("tern: " + broken.getMessage());
        yield Exit.FAILED.code();
      }
      default -> throw failure;
    };
  }
}

package io.tern.node.iam;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.tern.node.access.AccessNames;
import io.tern.node.access.AccessRequest;
import io.tern.node.access.Origin;
import io.tern.node.access.TestAccess;
import io.tern.node.access.TestIdentities;
import io.tern.node.api.Caller;
import io.tern.node.api.Failures;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolvers;
import io.tern.node.api.TestCaller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.partition.CommandSender;
import io.tern.node.users.AccessApi;
import io.tern.node.users.AccessEditor;
import io.tern.node.users.AppliedStore;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.ApplyAccessResult;
import io.tern.protocols.Decoded;
import io.tern.protocols.WireCodec;
import io.tern.protocols.WireRequest;
import io.tern.state.AppliedEntry;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.ResourceKind;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The IAM API over a real catalogue machine, with its wire format and permission checks. */
final class TestIam {
  static final String ACCOUNT = TestAccess.ACCOUNT;

  /** The access key of the account's root user. */
  static final String ROOT = "root";

  private static final CompletableFuture<Void> CURRENT = CompletableFuture.completedFuture(null);
  private static final Pattern LEAF = Pattern.compile("<(\\w+)>([^<]*)</\\1>");
  private static final Pattern SHORT_POLICY = Pattern.compile("(Allow|Deny)\\((.*)\\)");

  final CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));
  final TestAccess access = TestAccess.closed(mirror);

  /** Every command that has reached the catalogue. */
  final List<Command> log = new ArrayList<>();

  /** Runs once, after the next transaction has read and before its command arrives. */
  Runnable meanwhile = () -> {};

  /** Whether the mirror catches up only at a barrier of an access file, as on a slow follower. */
  boolean lags;

  private final List<AppliedEntry> unseen = new ArrayList<>();
  private final CatalogueMachine machine = CatalogueMachine.empty();
  private final EntryRunner catalogue =
      new EntryRunner(
          machine,
          (_, failure) -> {
            throw failure;
          });
  private final Node first = new Node(this::send);
  private final AccessApi declarations =
      new AccessApi(
          mirror,
          this::catchUp,
          this::send,
          new AppliedStore(mirror, this::catchUp, this::send),
          access.directory(),
          access.authorizer(),
          access.keyring(),
          WallClock.system(),
          ACCOUNT,
          List.of(),
          new ResourceResolvers(Map.of()));

  /** A cluster that requires authentication, and has only the key {@link #ROOT}. */
  static TestIam closed() {
    return at(FeatureLevel.IAM);
  }

  /** The same at this level of logic. */
  static TestIam at(FeatureLevel level) {
    TestIam iam = new TestIam();
    iam.advance(level);
    iam.key(ROOT, "");
    return iam;
  }

  void advance(FeatureLevel level) {
    Change advanced = new Change.LogicAdvanced(level.level());
    machine.evolve(advanced);
    mirror.entryApplied(new AppliedEntry(List.of(), List.of(advanced), List.of()));
  }

  private CompletableFuture<Void> catchUp() {
    unseen.forEach(mirror::entryApplied);
    unseen.clear();
    return CURRENT;
  }

  /** One node's API. All nodes share the mirror. */
  final class Node {
    final OperationHandlers handlers;
    private final WireCodec codec;

    Node(CommandSender sender) {
      AccessEditor editor =
          new AccessEditor(
              mirror,
              () -> CURRENT,
              sender,
              access.directory(),
              access.authorizer(),
              ACCOUNT,
              Runnable::run,
              WallClock.system());
      IamService service = new IamService(editor, mirror, ACCOUNT, WallClock.system());
      RequestAuthorizer authorizer =
          access.requests(() -> {}, _ -> Map.of("iam", service.resolver()));
      codec = new WireCodec(List.of(service.wire()));
      handlers = service.operations(authorizer, TestAccess.SEALING_KEY).guarded(authorizer);
    }

    /** The XML of the response. */
    CompletableFuture<String> start(String key, String words) {
      WireRequest request = new WireRequest("GET", "/", form(words), _ -> null, new byte[0]);
      return CURRENT
          .thenCompose(_ -> {
            Decoded call = codec.decode(request);
            return handlers
                .handle(call.operation(), caller(key), call.request())
                .thenApply(result -> call.protocol().render(call.operation(), result, "id"));
          })
          .exceptionally(
              failure -> codec.protocolOf(request).renderError(Failures.told(failure), "id"))
          .thenApply(response -> new String(response.body(), UTF_8));
    }
  }

  Node node() {
    return first;
  }

  /**
   * Calls "Operation Name=value ...", and returns the response's values in the same form. An error
   * is "Code: message".
   */
  String call(String key, String words) {
    String values =
        LEAF.matcher(first.start(key, words).join())
            .results()
            .filter(leaf -> !leaf.group(1).equals("RequestId"))
            .map(leaf -> leaf.group(1) + "=" + leaf.group(2).replace("&quot;", "\""))
            .collect(Collectors.joining(" "));
    return values.startsWith("Type=")
        ? values.replaceFirst("Type=\\w+ Code=(\\w+) Message=", "$1: ")
        : ("ok " + values).strip();
  }

  /** Calls that must succeed, as the root user. */
  void given(String... calls) {
    for (String words : calls) {
      assertThat(call(ROOT, words)).as(words).startsWith("ok");
    }
  }

  /** Whether a user, or the role with this ARN, is allowed the action. */
  boolean isAllowed(String name, String action) {
    return access
        .authorizer()
        .askFor(name, ACCOUNT, AccessRequest.of(action, "*", ACCOUNT), Origin.of("127.0.0.1"), "")
        .filter(answer -> answer.verdict().isAllowed())
        .isPresent();
  }

  /** Adds a key with which tests can sign. */
  void key(String id, String user) {
    SortedMap<String, String> key =
        new TreeMap<>(
            Map.of(
                AccessNames.ACCOUNT, ACCOUNT,
                AccessNames.USER, user,
                AccessNames.SECRET, access.keyring().seal(id, "secret-" + id)));
    apply(new PutResource(AccessNames.global(ResourceKind.ACCESS_KEY, id), 0, key));
  }

  /** Applies an ApplyAccessRequest in Protobuf's text format. */
  ApplyAccessResult declare(String request) throws IOException {
    return declarations
        .apply(caller(ROOT), TextFormat.parse(request, ApplyAccessRequest.class))
        .join();
  }

  /** What {@code tern access export} receives, in Protobuf's text format. */
  String export() {
    return declarations.describe(caller(ROOT)).join().getDeclared().toString();
  }

  private Caller caller(String key) {
    return TestCaller.of(TestIdentities.of(access, key));
  }

  CompletableFuture<Reply> send(PartitionId partition, Command command) {
    Runnable other = meanwhile;
    meanwhile = () -> {};
    other.run();
    return CompletableFuture.completedFuture(apply(command));
  }

  Reply apply(Command command) {
    log.add(command);
    AppliedEntry applied = catalogue.run(new Entry(new EntryTime(0, 0), List.of(command)));
    unseen.add(applied);
    if (!lags) {
      var _ = catchUp();
    }
    return applied.replies().getFirst();
  }

  private static String form(String words) {
    return Stream.of(("Action=" + words).split(" +", -1))
        .map(word -> word.split("=", 2))
        .map(pair -> pair[0] + "=" + URLEncoder.encode(expand(pair[1]), UTF_8))
        .collect(Collectors.joining("&"));
  }

  /** Expands the abbreviations that iam.txt describes. */
  static String expand(String text) {
    Matcher policy = SHORT_POLICY.matcher(text);
    String full =
        policy.matches()
            ? "{'Statement':{'Effect':'%s','Action':'%s','Resource':'*'}}"
                .formatted(policy.group(1), policy.group(2))
            : text;
    return full.replace(
            "{trust}",
            "{'Statement':{'Effect':'Allow','Action':'sts:AssumeRole',"
                + "'Principal':{'Service':'lambda.amazonaws.com'}}}")
        .replace("{own}", "arn:aws:iam::" + ACCOUNT + ":")
        .replace("{aws}", "arn:aws:iam::aws:policy/")
        .replace('\'', '"');
  }
}

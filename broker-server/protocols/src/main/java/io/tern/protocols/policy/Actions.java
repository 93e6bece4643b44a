package io.tern.protocols.policy;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.tern.proto.apis.ApisProto;
import io.tern.proto.wire.WireProto;
import io.tern.protocols.Needs;
import io.tern.protocols.OperationTable;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The actions that policies can allow or deny, taken from the descriptions of the APIs. Used to
 * find misspelt actions in policies and in {@code tern access check}.
 */
public final class Actions {
  /**
   * One action.
   *
   * @param name as {@code sqs:SendMessage}
   * @param isAboutAccount whether its requests name no resource, as those of ListQueues
   */
  public record Action(String name, boolean isAboutAccount) {
    String lowerCase() {
      return name.toLowerCase(Locale.ROOT);
    }
  }

  private static final Set<String> SERVICES =
      Set.of("sqs", "sns", "kinesis", "firehose", "sts", "webhooks", "tern");
  private static final String BATCH = "batch";

  /**
   * These are not in the descriptions: one is a page, one a header, two are for connectors, and the
   * others need no access key or permission.
   */
  private static final List<String> UNDESCRIBED =
      List.of(
          "tern:ReadMetrics",
          "tern:ActInAccount",
          "iam:PassRole",
          "s3:PutObject",
          "sts:AssumeRoleWithWebIdentity",
          "sts:GetCallerIdentity",
          "sts:GetSessionToken");

  private static final List<Action> ALL = all();
  private static final int LONGEST =
      ALL.stream().mapToInt(action -> action.name().length()).max().orElseThrow();

  private Actions() {}

  /**
   * The action that decides a call of this name, in any case: a batch operation is decided by the
   * action for a single message. Empty when there is none.
   */
  public static Optional<Action> deciding(String name) {
    return deciding(name, List.of());
  }

  /** The same, also among the actions of these services. */
  public static Optional<Action> deciding(String name, List<OperationTable> services) {
    String lower = name.toLowerCase(Locale.ROOT);
    Stream<Action> ofServices =
        services.stream()
            .flatMap(service -> service.operations().stream())
            .flatMap(operation -> operation.needs().rights().stream())
            .map(right -> new Action(right.action(), right.of().isEmpty()));
    return Stream.concat(ALL.stream(), ofServices)
        .filter(action ->
            action.lowerCase().equals(lower)
                || (hasBatch(action) && (action.lowerCase() + BATCH).equals(lower)))
        .findFirst();
  }

  /** The action whose name needs the fewest edits; a text without a service is a bare name. */
  public static String nearest(String text) {
    String lower = text.substring(0, Math.min(text.length(), 2 * LONGEST)).toLowerCase(Locale.ROOT);
    boolean hasService = lower.contains(":");
    return ALL.stream()
        .min(
            Comparator.comparingInt(action ->
                distance(lower, hasService ? action.lowerCase() : bareName(action.lowerCase()))))
        .orElseThrow()
        .name();
  }

  /** Whether an action of a policy, which may have wildcards, matches at least one. */
  static boolean anyMatches(String pattern) {
    TextPattern wanted = TextPattern.of(pattern.toLowerCase(Locale.ROOT));
    return ALL.stream().anyMatch(action -> wanted.matches(action.lowerCase()));
  }

  /**
   * Whether a {@code service:name} seems meant for Tern: by its service, or because it is one typo
   * in the service away from an action. Policies copied from AWS also name other services.
   */
  static boolean seemsMeantForTern(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    String name = bareName(lower);
    return SERVICES.contains(lower.substring(0, lower.indexOf(':')))
        || ALL.stream()
            .map(Action::lowerCase)
            .anyMatch(action -> bareName(action).equals(name) && distance(lower, action) == 1);
  }

  private static boolean hasBatch(Action action) {
    return action.name().matches("sqs:(Send|Delete|Change)Message.*|sns:Publish");
  }

  private static String bareName(String action) {
    return action.substring(action.indexOf(':') + 1);
  }

  /** Levenshtein distance. */
  private static int distance(String one, String other) {
    int[] row = new int[other.length() + 1];
    for (int j = 0; j < row.length; j++) {
      row[j] = j;
    }
    for (int i = 1; i <= one.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j < row.length; j++) {
        int replaced = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
      }
    }
    return row[other.length()];
  }

  /** The actions that the APIs add to a built-in policy. */
  public static List<String> ofBuiltIn(String policy) {
    return services()
        .flatMap(service -> service.getOptions().getExtension(WireProto.builtIn).stream())
        .filter(part -> part.getPolicy().equals(policy))
        .flatMap(part -> part.getActionsList().stream())
        .toList();
  }

  /** The names of all actions. */
  public static List<String> names() {
    return ALL.stream().map(Action::name).distinct().toList();
  }

  /** The descriptions of all APIs. */
  public static Stream<ServiceDescriptor> services() {
    return ApisProto.getDescriptor().getDependencies().stream()
        .flatMap(api -> api.getServices().stream());
  }

  private static List<Action> all() {
    Stream<Action> described =
        services()
            .flatMap(service -> service.getMethods().stream())
            .flatMap(method -> Needs.of(method).rights().stream())
            .map(right -> new Action(right.action(), right.of().isEmpty()));
    return Stream.concat(described, UNDESCRIBED.stream().map(name -> new Action(name, false)))
        .distinct()
        .toList();
  }
}

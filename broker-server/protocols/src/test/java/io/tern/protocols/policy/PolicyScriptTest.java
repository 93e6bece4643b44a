package io.tern.protocols.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.protocols.policy.PolicyReader.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every line of src/test/resources/policies.txt, which says what its words mean. */
class PolicyScriptTest {
  private static final Path SCRIPT = Path.of("src", "test", "resources", "policies.txt");
  private static final String A = "000000000000";
  private static final String B = "111111111111";
  private static final Pattern POLICY =
      Pattern.compile(
          "(?<kind>[IRBS])(?<old>8?) (?<sign>[+-]) (?<others>not )?(?<actions>\\S+)"
              + "(?: to (?<notTo>not )?(?<to>\\S+))?(?: on (?<notOn>not )?(?<on>\\S+))?"
              + "(?<conditions>(?: if \\S+ \\S+ \\S+)*)");

  static Stream<String> lines() throws IOException {
    return Files.readAllLines(SCRIPT).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#") && !line.contains(" calls "));
  }

  @ParameterizedTest
  @MethodSource("lines")
  void theVerdictIsThatOfTheScript(String line) {
    String[] parts = line.split(" ?\\| ?", -1);
    Policies policies = policies(parts[2]);
    Verdict verdict =
        questions(parts[1])
            .map(question -> AccessRules.decide(question, policies))
            .filter(each -> !each.isAllowed())
            .findFirst()
            .orElse(Verdict.ALLOWED);
    String said = verdict.isAllowed() ? "yes" : verdict.isForbidden() ? "NO" : "no";
    assertThat(said).as(line + ": " + verdict).isEqualTo(parts[3]);
  }

  @Test
  void noCaseIsLeftOut() throws IOException {
    String script = Files.readString(SCRIPT);
    assertThat(IntStream.rangeClosed(1, 85))
        .allMatch(number -> script.contains("\n" + number + " | "));
  }

  /** Terraform and others look for these words. */
  @Test
  void aRefusalIsToldInTheWordsOfAws() {
    Question question = questions("ann sqs:SendMessage orders").findFirst().orElseThrow();
    assertThat(AccessRules.decide(question, policies("")).refusal(question, "sqs:sendmessage"))
        .isEqualTo(
            "User: arn:aws:iam::000000000000:user/ann is not authorized to perform:"
                + " sqs:sendmessage on resource: arn:aws:sqs:us-east-1:000000000000:orders"
                + " because no identity-based policy allows the sqs:sendmessage action");
  }

  private static Stream<Question> questions(String text) {
    String[] words = text.split(" ", -1);
    Map<String, List<String>> facts = new TreeMap<>();
    for (int i = 4; i < words.length; i += 2) {
      facts.put(words[i].toLowerCase(Locale.ROOT), list(words[i + 1]));
    }
    return Arrays.stream(words[1].split(",", -1))
        .map(action -> new Question(principal(words[0]), action, arn(words[2]), A, facts));
  }

  private static Principal principal(String name) {
    return switch (name) {
      case "root" -> new Principal.Root(A);
      case "ann" -> new Principal.User(A, "/", "ann", "AIDAANN");
      case "bob" -> new Principal.User(B, "/", "bob", "AIDABOB");
      case "w/s" -> new Principal.Session(A, "/", "w", "AROAW", "s");
      case "sns" -> new Principal.Service("sns.amazonaws.com");
      case "anonymous" -> new Principal.Anonymous();
      default -> throw new IllegalArgumentException(name);
    };
  }

  /** What policies call a principal, and every other word as an ARN or as it stands. */
  private static String arn(String name) {
    return switch (name) {
      case "orders", "other", "ann-jobs" -> "arn:aws:sqs:us-east-1:" + A + ":" + name;
      case "news", "old" -> "arn:aws:sns:us-east-1:" + A + ":" + name;
      case "A" -> A;
      case "B" -> B;
      case "ann" -> principal(name).arn();
      case "bob" -> principal(name).arn();
      case "w" -> principal("w/s").namedArn();
      case "w/s" -> principal(name).arn();
      default -> name;
    };
  }

  private static List<String> list(String words) {
    return Arrays.stream(words.split(",(?!')", -1)).map(PolicyScriptTest::arn).toList();
  }

  private static Policies policies(String text) {
    List<PolicyDocument> identity = new ArrayList<>();
    List<PolicyDocument> session = new ArrayList<>();
    Map<String, PolicyDocument> single = new TreeMap<>();
    for (String policy : text.isBlank() ? new String[0] : text.split(" ; ", -1)) {
      Matcher words = POLICY.matcher(policy.strip());
      assertThat(words.matches()).as(policy).isTrue();
      String kind = words.group("kind");
      PolicyDocument document =
          PolicyReader.read("", json(words), kind.equals("R") ? Owner.RESOURCE : Owner.IDENTITY);
      switch (kind) {
        case "I" -> identity.add(document);
        case "S" -> session.add(document);
        default -> single.put(kind, document);
      }
    }
    return new Policies(
        identity, single.get("B"), session.isEmpty() ? null : session, single.get("R"));
  }

  private static String json(Matcher words) {
    List<String> members = new ArrayList<>();
    members.add("\"Effect\": \"" + (words.group("sign").equals("+") ? "Allow" : "Deny") + "\"");
    members.add(member("Action", words.group("others"), words.group("actions")));
    if (words.group("to") != null) {
      String service = words.group("to").equals("sns") ? "Service" : "AWS";
      String names =
          service.equals("Service") ? "[\"sns.amazonaws.com\"]" : texts(list(words.group("to")));
      members.add(
          (words.group("notTo") == null ? "\"Principal\"" : "\"NotPrincipal\"")
              + ": {\""
              + service
              + "\": "
              + names
              + "}");
    }
    members.add(
        member(
            "Resource", words.group("notOn"), words.group("on") == null ? "*" : words.group("on")));
    String[] conditions = words.group("conditions").split(" if ", -1);
    if (conditions.length > 1) {
      members.add(
          "\"Condition\": {"
              + Arrays.stream(conditions)
                  .filter(each -> !each.isEmpty())
                  .map(each -> each.split(" ", -1))
                  .map(each ->
                      "\"%s\": {\"%s\": %s}".formatted(each[0], each[1], texts(list(each[2]))))
                  .collect(Collectors.joining(", "))
              + "}");
    }
    String version = words.group("old").isEmpty() ? "2012-10-17" : "2008-10-17";
    return "{\"Version\": \"%s\", \"Statement\": [{%s}]}"
        .formatted(version, String.join(", ", members));
  }

  private static String member(String name, String not, String values) {
    return "\"" + (not == null ? "" : "Not") + name + "\": " + texts(list(values));
  }

  private static String texts(List<String> values) {
    return values.stream().collect(Collectors.joining("\", \"", "[\"", "\"]"));
  }
}

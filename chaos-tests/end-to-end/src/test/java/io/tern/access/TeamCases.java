package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.protocols.Needs;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cases and recipes of teams.txt, which explains its format. */
final class TeamCases {
  /**
   * @param error what even the team is told; empty if its request succeeds
   */
  record Case(String operation, String request, String error) {
    /** Whether only the cluster's own account can be allowed to call it. */
    boolean isOfCluster() {
      return operation.matches("iam \\w+OpenIDConnectProvider(?!s).*")
          || Needs.of(Operations.method(operation)).rights().stream()
              .anyMatch(right -> right.action().startsWith("tern:"));
    }

    /** The kinds of things that the request names. */
    List<String> kinds() {
      return Things.PLACE
          .matcher(request)
          .results()
          .map(place -> place.group(1))
          .distinct()
          .toList();
    }

    private Stream<Case> byNameAndArn() {
      String byArn =
          request
              .replaceAll("(table_name|event_bus_name): '\\{(table|bus)}'", "$1: '{$2-arn}'")
              .replace("\"{table}\"", "\"{table-arn}\"")
              .replace("stream_name: '{stream}'", "stream_arn: '{stream-arn}'");
      return byArn.equals(request)
          ? Stream.of(this)
          : Stream.of(this, new Case(operation, byArn, error));
    }
  }

  /** A line below a recipe's head. */
  private record Step(String kind, String verb, String operation, String request) {
    String run(Things things) {
      Told told = Operations.call(things.owner(), operation, things.fill(request));
      assertThat(told.code()).as("%s: %s", this, told.text()).isEqualTo(Told.DONE);
      return told.text();
    }
  }

  /** What differs between two reads of the same state. */
  private static final Pattern FLEETING =
      Pattern.compile("<RequestId>[^<]*|(_millis|millis_behind_latest|next_shard_iterator): .*");

  private final List<Case> cases = new ArrayList<>();
  private final Map<String, Function<Things, String>> recipes = new HashMap<>();
  private final List<Step> steps = new ArrayList<>();

  TeamCases() throws IOException {
    String kind = "";
    for (String line :
        Files.readAllLines(Checkout.tests("end-to-end/src/test/resources/teams.txt"))) {
      if (line.startsWith("{")) {
        kind = line.substring(1, line.indexOf('}'));
        addRecipe(kind, line.split(" = ", 2));
      } else if (line.startsWith(" ")) {
        String[] words = (line.strip() + " ").split(" ", 4);
        steps.add(new Step(kind, words[0], words[1] + " " + words[2], words[3].strip()));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        addCases((line + "|").split("\\|", -1));
      }
    }
    Set<String> here = cases.stream().map(Case::operation).collect(Collectors.toSet());
    DoorsTest.doors()
        .filter(door -> !here.contains(door.operation()))
        .forEach(door -> cases.add(new Case(door.operation(), door.request(), "")));
  }

  private void addCases(String[] columns) {
    List<String> names = List.of(columns[0].strip().split(" ", -1));
    for (String name : names.subList(1, names.size())) {
      new Case(names.getFirst() + " " + name, columns[1].strip(), columns[2].strip())
          .byNameAndArn()
          .forEach(cases::add);
    }
  }

  private void addRecipe(String kind, String[] head) {
    if (head.length > 1) {
      recipes.put(kind, things -> make(things, kind, head[1]));
    }
  }

  private String make(Things things, String kind, String value) {
    String answer = "";
    for (Step step : steps) {
      if (step.kind().equals(kind) && step.verb().equals("make")) {
        answer = step.run(things);
      }
    }
    if (!value.startsWith("$")) {
      return things.fill(value);
    }
    Matcher field =
        Pattern.compile("\\b" + value.substring(1) + "(?:>|: \")([^<\"]*)").matcher(answer);
    assertThat(field.find()).as("%s in %s", value, answer).isTrue();
    return Objects.requireNonNull(field.group(1));
  }

  List<Case> cases() {
    return cases;
  }

  /**
   * @param marker begins their tags and the contents of their messages
   */
  Things things(Visitor owner, String account, String name, String marker) {
    Map<String, Function<Things, String>> all = new HashMap<>(recipes);
    long now = Instant.now().toEpochMilli();
    all.put("hour", _ -> "start_time: %d end_time: %d".formatted(now - 3_600_000, now));
    all.put("function", _ -> owner.node().web.url("/" + name));
    all.put("account", _ -> account);
    all.put("tag", _ -> marker + "tag");
    all.put("content", _ -> marker + "content");
    return new Things(owner, name, all);
  }

  /** The definitions and messages of what has been made so far, as their owner sees them. */
  List<String> state(Things things) {
    List<Step> made = steps.stream().filter(step -> things.has(step.kind())).toList();
    String verb = made.stream().anyMatch(step -> step.verb().equals("only")) ? "only" : "show";
    return made.stream()
        .filter(step -> step.verb().equals(verb))
        .map(step -> FLEETING.matcher(step.run(things)).replaceAll(""))
        .toList();
  }
}

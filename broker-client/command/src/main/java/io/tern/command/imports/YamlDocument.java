package io.tern.command.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A document of YAML, of which JSON is a part: maps, lists and texts, each text as it was written,
 * so that a queue called 007 keeps its name. Merge keys are followed. For the readers of this
 * package.
 */
public final class YamlDocument {
  private static final String MERGE = "<<";
  private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
  private static final Set<String> TRUE = Set.of("true", "True", "TRUE");
  private static final Set<String> FALSE = Set.of("false", "False", "FALSE");

  /** Names and values that merge keys copy: a short file may name a long map many times. */
  private static final int MERGED = 1_000_000;

  private static final int MOST_ALIASES = 100_000;

  /** A text in quotes, the indentation of a line that says something, or a tab. */
  private static final Pattern TABS =
      Pattern.compile(
          "\"[^\"\\\\\\n]*+(?:\\\\.[^\"\\\\\\n]*+)*+\"|'[^'\\n]*+'|(?<indent>^[ \\t]++(?=[^\\s#]))|(?<tab>\\t)",
          Pattern.MULTILINE);

  private final Map<Node, @Nullable Object> read = new HashMap<>();
  private final Map<Node, Boolean> begun = new HashMap<>();
  private int merged;

  private YamlDocument() {}

  /**
   * What the text says; null when it says nothing.
   *
   * @throws IllegalArgumentException with line and column when it is no such document
   */
  public static @Nullable Object read(String text) {
    LoadSettings settings =
        LoadSettings.builder()
            .setCodePointLimit(Integer.MAX_VALUE)
            .setMaxAliasesForCollections(MOST_ALIASES)
            .build();
    try {
      Optional<Node> root = compose(text.replaceAll("\\r\\n?", "\n"), settings);
      return root.isEmpty() ? null : new YamlDocument().value(root.get());
    } catch (MarkedYamlEngineException mistake) {
      throw new IllegalArgumentException(
          place(mistake.getProblemMark()) + problem(mistake), mistake);
    } catch (YamlEngineException mistake) {
      throw new IllegalArgumentException(String.valueOf(mistake.getMessage()), mistake);
    } catch (StackOverflowError deep) {
      throw new IllegalArgumentException("it is nested too deeply", deep);
    }
  }

  /** The parser takes no tabs between words, which JSON and YAML both allow. */
  private static Optional<Node> compose(String text, LoadSettings settings) {
    try {
      return new Compose(settings).composeString(text);
    } catch (MarkedYamlEngineException mistake) {
      if (!isAboutTab(mistake)) {
        throw mistake;
      }
      return new Compose(settings).composeString(withoutTabs(text));
    }
  }

  private static boolean isAboutTab(MarkedYamlEngineException mistake) {
    return String.valueOf(mistake.getProblem()).contains("(TAB)");
  }

  /** Tabs stay in quotes, and where YAML's structure depends on how wide they are. */
  private static String withoutTabs(String text) {
    boolean isJson = text.stripLeading().startsWith("{");
    return TABS.matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group("tab") != null || (isJson && found.group("indent") != null)
                    ? found.group().replace('\t', ' ')
                    : found.group()));
  }

  private static String problem(MarkedYamlEngineException mistake) {
    if (isAboutTab(mistake)) {
      return "YAML must be indented with spaces, not with tabs";
    }
    String said = mistake.getContext() + " " + mistake.getProblem();
    if (said.contains("scanning an alias")) {
      return "an asterisk needs quotes in YAML: write \"*\"";
    }
    return said.contains("undefined alias")
        ? mistake.getProblem() + "; a string that begins with an asterisk needs quotes"
        : String.valueOf(mistake.getProblem());
  }

  /** A tag such as CloudFormation's !Sub means something that nobody here would do. */
  private static void checkTag(Node node) {
    Tag tag = node.getTag();
    // The parser itself gives this one to texts like ${NAME}.
    if (!tag.getValue().startsWith(Tag.PREFIX) && !tag.equals(Tag.ENV_TAG)) {
      throw new IllegalArgumentException(
          place(node)
              + "the YAML tag "
              + tag.getValue()
              + " is not supported; write the value itself");
    }
  }

  private @Nullable Object value(Node node) {
    checkTag(node);
    if (read.containsKey(node)) {
      return read.get(node);
    }
    if (begun.put(node, true) != null) {
      throw new IllegalArgumentException(place(node) + "a value contains itself through an alias");
    }
    Object value =
        switch (node) {
          case ScalarNode scalar -> text(scalar);
          case SequenceNode list -> list(list);
          case MappingNode map -> map(map);
          default ->
              throw new IllegalArgumentException(
                  place(node) + "this kind of YAML value is not supported");
        };
    read.put(node, value);
    return value;
  }

  private static @Nullable String text(ScalarNode scalar) {
    String text = scalar.getValue();
    if (!scalar.isPlain()) {
      return text;
    }
    if (NULLS.contains(text)) {
      return null;
    }
    return TRUE.contains(text) ? "true" : FALSE.contains(text) ? "false" : text;
  }

  private List<@Nullable Object> list(SequenceNode node) {
    List<@Nullable Object> values = new ArrayList<>();
    for (Node each : node.getValue()) {
      values.add(value(each));
    }
    return values;
  }

  /** Own names win over merged ones, and of these the first. */
  private Map<String, @Nullable Object> map(MappingNode node) {
    Map<String, @Nullable Object> own = new LinkedHashMap<>();
    Map<String, @Nullable Object> others = new LinkedHashMap<>();
    for (NodeTuple tuple : node.getValue()) {
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        throw new IllegalArgumentException(place(tuple.getKeyNode()) + "a key must be a string");
      }
      checkTag(key);
      if (key.isPlain() && key.getValue().equals(MERGE)) {
        merge(tuple.getValueNode(), others);
      } else if (own.containsKey(key.getValue())) {
        throw new IllegalArgumentException(
            place(key) + "\"" + key.getValue() + "\" is defined twice");
      } else {
        own.put(key.getValue(), value(tuple.getValueNode()));
      }
    }
    others.forEach(own::putIfAbsent);
    return own;
  }

  private void merge(Node from, Map<String, @Nullable Object> into) {
    Object given = value(from);
    for (Object each :
        given instanceof List<?> several ? several : List.of(given == null ? "" : given)) {
      if (!(each instanceof Map<?, ?> map)) {
        throw new IllegalArgumentException(
            place(from) + "the merge key << needs a map of keys and values");
      }
      merged += map.size();
      if (merged > MERGED) {
        throw new IllegalArgumentException("<< copies more than " + MERGED + " names");
      }
      map.forEach((name, value) -> into.putIfAbsent(String.valueOf(name), value));
    }
  }

  private static String place(Node node) {
    return place(node.getStartMark());
  }

  private static String place(Optional<Mark> mark) {
    return mark.map(at -> "line " + (at.getLine() + 1) + ", column " + (at.getColumn() + 1) + ": ")
        .orElse("");
  }
}

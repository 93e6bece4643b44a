package io.tern.definitions;

import io.tern.definitions.Element.Content;
import io.tern.support.CommandFailure;
import io.tern.support.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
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
  private static final Set<String> BOOLEANS =
      Set.of("true", "True", "TRUE", "false", "False", "FALSE");
  private static final Pattern TRUE_WORD = Pattern.compile("yes|Yes|YES|on|On|ON|True|TRUE");
  private static final Pattern FALSE_WORD = Pattern.compile("no|No|NO|off|Off|OFF|False|FALSE");

  /** The values of these keys are names in a template, whatever they look like. */
  private static final Set<String> NAMING_KEYS = Set.of("Ref", "Fn::GetAtt");

  /** In the indentation, or after a key. */
  private static final Pattern NO_BREAK_SPACE =
      Pattern.compile("(?m)^[ -]*+([\\w:\"'.-]*:)? *+\\xA0");

  private static final Pattern JSON_NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][-+]?\\d++)?");

  /** {@link Expansion} bounds what they cost. */
  private static final int MOST_ALIASES = 100_000;

  private final Expansion expansion = new Expansion();
  private final Set<Node> open = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Function<Node, String> places;
  private final YamlNodes nodes;
  private final boolean isTemplate;
  private final List<String> duplicates = new ArrayList<>();
  private final Element root;
  private @Nullable Node firstTagged;

  private YamlDocument(YamlNodes nodes, Function<Node, String> places, boolean isTemplate) {
    this.nodes = nodes;
    Node top = nodes.top();
    this.isTemplate = isTemplate;
    this.places = places;
    this.root =
        top == null
            ? new Element("the file", "line 1", new Element.Absent())
            : element("the file", top, top);
  }

  /**
   * The text of a file, in one of the encodings that YAML allows.
   *
   * @throws CommandFailure when it is in another encoding
   */
  public static String text(Path file) throws IOException {
    try (Reader reader = new YamlUnicodeReader(Files.newInputStream(file))) {
      return reader.readAllAsString();
    } catch (CharacterCodingException _) {
      throw CommandFailure.refused(file + " " + TextFile.MUST_BE_UTF_8);
    }
  }

  /**
   * What the text says, as maps, lists and strings; null when it says nothing.
   *
   * @throws IllegalArgumentException with line and column when it is no such document
   */
  public static @Nullable Object read(String text) {
    return parse(text).rootWithoutTags().plain();
  }

  /** The JSON of maps, lists and texts; a text alone is taken as JSON already. */
  public static String json(@Nullable Object document) {
    return document instanceof String text ? text : nestedJson(document);
  }

  private static String nestedJson(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(each -> nestedJson(each.getKey()) + ":" + nestedJson(each.getValue()))
              .collect(Collectors.joining(",", "{", "}"));
      case List<?> list ->
          list.stream().map(YamlDocument::nestedJson).collect(Collectors.joining(",", "[", "]"));
      case null, default -> Element.quoted(Objects.toString(value, ""));
    };
  }

  /**
   * @throws IllegalArgumentException with line and column when it is no such document
   */
  static YamlDocument parse(String text) {
    return parse(text, node -> "line " + node.getStartMark().map(at -> at.getLine() + 1).orElse(1));
  }

  /** The value itself, or what it holds if it is JSON in a string. */
  static Element embedded(Element value) {
    if (!(value.content() instanceof Element.Text json)) {
      return value;
    }
    try {
      return value.with(parse(json.text(), _ -> value.place()).rootWithoutTags().content());
    } catch (IllegalArgumentException mistake) {
      throw value.mistake(value.name() + " is not JSON (" + mistake.getMessage() + ")");
    }
  }

  /** Short tags have their long form here: {@code !Sub text} is {@code {"Fn::Sub": text}}. */
  Element root() {
    return root;
  }

  /** For all formats but CloudFormation's, in which alone a tag means something. */
  Element rootWithoutTags() {
    if (firstTagged != null) {
      throw unsupportedTag(firstTagged);
    }
    return withUniqueKeys().root;
  }

  /** As CloudFormation reads it: YAML 1.1, in which yes, no, on and off are booleans. */
  Element asTemplate() {
    return new YamlDocument(nodes, places, true).root;
  }

  /** A sentence for each key that is repeated. Its last value counts. */
  List<String> duplicates() {
    return duplicates;
  }

  YamlDocument withUniqueKeys() {
    if (!duplicates.isEmpty()) {
      throw new IllegalArgumentException(duplicates.getFirst());
    }
    return this;
  }

  /** The text as YAML 1.1 reads it without quotes: true or false if it is a word for one. */
  static String booleanOrSame(String text) {
    if (TRUE_WORD.matcher(text).matches()) {
      return "true";
    }
    return FALSE_WORD.matcher(text).matches() ? "false" : text;
  }

  private static YamlDocument parse(String text, Function<Node, String> places) {
    String lines = text.replaceAll("\\r\\n?", "\n");
    if (YamlNodes.isJson(lines)) {
      // The library takes this character for a line break, even in a string.
      lines = lines.replace("\u0085", "\\x85");
    }
    try {
      return new YamlDocument(YamlNodes.of(lines, settingsFor(lines)), places, false);
    } catch (ReaderException mistake) {
      long line =
          1 + lines.codePoints().limit(mistake.getPosition()).filter(c -> c == '\n').count();
      throw new IllegalArgumentException(
          "line %d: the character U+%04X is not allowed".formatted(line, mistake.getCodePoint())
              // UTF-16 without a byte order mark is read as UTF-8 that is full of zeros.
              + (mistake.getCodePoint() == 0 ? "; the file " + TextFile.MUST_BE_UTF_8 : ""),
          mistake);
    } catch (MarkedYamlEngineException mistake) {
      throw new IllegalArgumentException(
          noBreakSpace(lines, mistake)
              .orElseGet(() -> place(mistake.getProblemMark()) + problem(mistake)),
          mistake);
    } catch (YamlEngineException mistake) {
      throw new IllegalArgumentException(String.valueOf(mistake.getMessage()), mistake);
    } catch (StackOverflowError deep) {
      throw new IllegalArgumentException("it is nested too deeply", deep);
    }
  }

  /** The library fails on a surrogate pair at the end of its buffer, so that holds all the text. */
  static LoadSettings settingsFor(String text) {
    return LoadSettings.builder()
        .setBufferSize(text.length() + 1)
        .setCodePointLimit(Integer.MAX_VALUE)
        .setMaxAliasesForCollections(MOST_ALIASES)
        .build();
  }

  /** The parser notices such a space only on the next line, and does not name it. */
  private static Optional<String> noBreakSpace(String text, MarkedYamlEngineException mistake) {
    int reported = mistake.getProblemMark().map(Mark::getLine).orElse(0);
    int begun = mistake.getContextMark().map(Mark::getLine).orElse(reported);
    List<String> lines = text.lines().limit(reported + 1L).toList();
    return IntStream.range(Math.max(0, Math.min(begun, reported - 1)), lines.size())
        .filter(i -> NO_BREAK_SPACE.matcher(lines.get(i)).find())
        .mapToObj(
            i -> "line " + (i + 1) + ": replace the no-break space (U+00A0) with an ordinary one")
        .findFirst();
  }

  private static String problem(MarkedYamlEngineException mistake) {
    if (YamlNodes.isAboutTab(mistake)) {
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

  private static boolean isTagged(Node node) {
    Tag tag = node.getTag();
    // The parser itself gives this one to texts like ${NAME}.
    return !tag.getValue().startsWith(Tag.PREFIX) && !tag.equals(Tag.ENV_TAG);
  }

  private static IllegalArgumentException unsupportedTag(Node node) {
    return new IllegalArgumentException(
        "%sthe YAML tag %s is not supported; write the value itself"
            .formatted(place(node), node.getTag().getValue()));
  }

  /**
   * An alias is read again wherever it stands, so the result is a tree of bounded size and depth.
   *
   * @param at what gives it its line: its key, if it has one
   */
  private Element element(String name, Node at, Node node) {
    String place = places.apply(at);
    if (!open.add(node)) {
      throw new IllegalArgumentException(place(node) + "a value contains itself through an alias");
    }
    Expansion.checkDepth(place, open.size());
    expansion.countValue(
        place, name.length() + (node instanceof ScalarNode text ? text.getValue().length() : 0));
    Content content =
        switch (node) {
          case ScalarNode scalar ->
              scalar.isPlain()
                  ? unquoted(plain(name, scalar))
                  : new Element.Text(nodes.text(scalar), false);
          case SequenceNode list -> list(name, list);
          case MappingNode map -> map(map);
          default ->
              throw new IllegalArgumentException(
                  place(node) + "this kind of YAML value is not supported");
        };
    open.remove(node);
    return new Element(name, place, isTagged(node) ? call(node, place, content) : content);
  }

  private String plain(String name, ScalarNode scalar) {
    String text = nodes.text(scalar);
    int written =
        scalar.getEndMark().map(Mark::getIndex).orElse(0)
            - scalar.getStartMark().map(Mark::getIndex).orElse(0);
    // Only its length tells that a value has the tag !!str.
    boolean hasTag =
        isTagged(scalar)
            || (written > text.length()
                && scalar.getAnchor().isEmpty()
                && scalar.getTag().equals(Tag.STR));
    return isTemplate && !hasTag && !NAMING_KEYS.contains(name) ? booleanOrSame(text) : text;
  }

  private Content call(Node tagged, String place, Content argument) {
    if (firstTagged == null) {
      firstTagged = tagged;
    }
    String tag = tagged.getTag().getValue().replaceFirst("^!", "");
    String function = Element.spelling(tag, List.of("Ref", "Condition")).orElse("Fn::" + tag);
    return new Element.Fields(Map.of(function, new Element(function, place, argument)));
  }

  static Content unquoted(String text) {
    if (NULLS.contains(text)) {
      return new Element.Absent();
    }
    return BOOLEANS.contains(text)
        ? new Element.Text(text.toLowerCase(Locale.ROOT), true)
        : new Element.Text(text, JSON_NUMBER.matcher(text).matches());
  }

  private Content list(String name, SequenceNode node) {
    List<Element> items = new ArrayList<>();
    for (Node each : node.getValue()) {
      items.add(element(name, each, each));
    }
    return new Element.Items(items);
  }

  /** Own names win over merged ones, and of these the first. */
  private Content map(MappingNode node) {
    Map<String, Element> own = new LinkedHashMap<>();
    Map<String, Element> others = new LinkedHashMap<>();
    for (NodeTuple tuple : node.getValue()) {
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        throw new IllegalArgumentException(place(tuple.getKeyNode()) + "a key must be a string");
      }
      if (isTagged(key)) {
        throw unsupportedTag(key);
      }
      Element value = element(nodes.text(key), key, tuple.getValueNode());
      if (key.isPlain() && nodes.text(key).equals(MERGE)) {
        merge(value, others);
      } else if (own.put(nodes.text(key), value) != null) {
        duplicates.add(place(key) + "\"" + nodes.text(key) + "\" is defined twice");
      }
    }
    others.forEach(own::putIfAbsent);
    return new Element.Fields(own);
  }

  private static void merge(Element from, Map<String, Element> into) {
    for (Element each : from.content() instanceof Element.Items ? from.items() : List.of(from)) {
      if (!(each.content() instanceof Element.Fields)) {
        throw from.mistake("the merge key << needs a map of keys and values");
      }
      each.fields().forEach(into::putIfAbsent);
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

package io.tern.definitions;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An answer of SQS or SNS, or a part of one, whether it came as JSON or as XML. The items of a JSON
 * array are children with the same name.
 */
record AwsReply(String name, String text, List<AwsReply> children) {
  private static final JsonFactory JSON = new JsonFactory();

  /** Empty unless the body is a JSON object or an XML document. */
  static Optional<AwsReply> parse(String body) {
    String text = body.strip();
    try {
      return Optional.of(text.startsWith("{") ? json(text) : xml(text));
    } catch (IOException | XMLStreamException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** The children with one of these names. */
  List<AwsReply> all(String... names) {
    List<String> wanted = List.of(names);
    return children.stream().filter(child -> wanted.contains(child.name)).toList();
  }

  /** The first of them, or one without content. */
  AwsReply get(String... names) {
    return all(names).stream().findFirst().orElseGet(() -> new AwsReply("", "", List.of()));
  }

  /** The text of the first part with that name at any depth, in any letter case. */
  Optional<String> find(String wanted) {
    return descendants()
        .filter(each -> each.name.equalsIgnoreCase(wanted))
        .map(AwsReply::text)
        .findFirst();
  }

  private Stream<AwsReply> descendants() {
    return Stream.concat(Stream.of(this), children.stream().flatMap(AwsReply::descendants));
  }

  /** A map as JSON writes it. */
  Map<String, String> fields() {
    Map<String, String> fields = new LinkedHashMap<>();
    children.forEach(child -> fields.put(child.name, child.text));
    return fields;
  }

  /** A map as XML writes it: each child with that name is an entry. */
  Map<String, String> entries(String entry) {
    Map<String, String> entries = new LinkedHashMap<>();
    all(entry)
        .forEach(each ->
            entries.put(each.get("key", "Key", "Name").text, each.get("value", "Value").text));
    return entries;
  }

  private static AwsReply json(String text) throws IOException {
    try (JsonParser parser = JSON.createParser(text)) {
      parser.nextToken();
      return json(parser, "", 0).getFirst();
    }
  }

  private static List<AwsReply> json(JsonParser parser, String name, int depth) throws IOException {
    checkDepth(depth);
    List<AwsReply> parts = new ArrayList<>();
    if (parser.currentToken() == JsonToken.START_OBJECT) {
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        String field = parser.currentName();
        parser.nextToken();
        parts.addAll(json(parser, field, depth + 1));
      }
      return List.of(new AwsReply(name, "", parts));
    }
    if (parser.currentToken() == JsonToken.START_ARRAY) {
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        parts.addAll(json(parser, name, depth + 1));
      }
    } else if (parser.currentToken() != JsonToken.VALUE_NULL) {
      parts.add(new AwsReply(name, parser.getText(), List.of()));
    }
    return parts;
  }

  private static AwsReply xml(String text) throws XMLStreamException {
    if (!text.startsWith("<") || text.contains("<!DOCTYPE")) {
      throw new IllegalArgumentException("no answer of AWS");
    }
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    // The JDK counts every &quot; of a policy toward these, and the answer's size is limited
    // anyway.
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
    factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
    XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(text));
    reader.nextTag();
    return xml(reader, 0);
  }

  private static AwsReply xml(XMLStreamReader reader, int depth) throws XMLStreamException {
    checkDepth(depth);
    String name = reader.getLocalName();
    StringBuilder text = new StringBuilder();
    List<AwsReply> children = new ArrayList<>();
    while (reader.next() != XMLStreamConstants.END_ELEMENT) {
      if (reader.isStartElement()) {
        children.add(xml(reader, depth + 1));
      } else if (reader.isCharacters()) {
        text.append(reader.getText());
      }
    }
    return new AwsReply(name, text.toString(), children);
  }

  private static void checkDepth(int depth) {
    if (depth > ImportLimits.DEPTH) {
      throw new IllegalArgumentException("nested too deeply");
    }
  }
}

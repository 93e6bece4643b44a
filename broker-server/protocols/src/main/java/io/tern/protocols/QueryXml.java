package io.tern.protocols;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tern.protocols.ShapePlan.Member;
import io.tern.state.limits.ApiError;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** Writes the XML documents that answer AWS Query requests. {@link AwsQuery} uses it. */
final class QueryXml extends ByteOutput {
  private static final String DECLARATION = "<?xml version=\"1.0\"?>";

  private static final byte[] REPLACEMENT = utf8("\ufffd");

  /** By byte; null for a byte that stands for itself. */
  private static final byte[][] ESCAPES = escapes();

  private QueryXml(boolean nested) {
    super(USUAL_BYTES);
    if (!nested) {
      append(utf8(DECLARATION));
    }
  }

  /** The answer of an operation; not each has a result element. */
  static byte[] answer(Operation operation, Message response, String requestId) {
    QueryXml xml = new QueryXml(operation.isNested());
    xml.root(operation.name() + "Response", operation.xmlNamespace());
    if (operation.hasResult()) {
      String result = operation.name() + "Result";
      xml.result(result, operation.responsePlan(), response);
    }
    xml.open("ResponseMetadata");
    xml.leaf("RequestId", requestId);
    xml.close("ResponseMetadata");
    xml.close(operation.name() + "Response");
    return xml.toByteArray();
  }

  static byte[] error(OperationTable service, ApiError code, String detail, String requestId) {
    QueryXml xml = new QueryXml(service.isNested());
    xml.root("ErrorResponse", service.xmlNamespace());
    xml.open("Error");
    xml.leaf("Type", code.fault().text());
    xml.leaf("Code", code.queryCode());
    if (!detail.isEmpty()) {
      xml.leaf("Message", detail);
    }
    if (!service.isNested()) {
      xml.empty("Detail");
    }
    xml.close("Error");
    xml.leaf("RequestId", requestId);
    xml.close("ErrorResponse");
    return xml.toByteArray();
  }

  /** An error of another service, inside these elements, the outermost first. */
  static byte[] error(List<String> elements, String code, String message) {
    QueryXml xml = new QueryXml(false);
    elements.forEach(xml::open);
    xml.leaf("Code", code);
    xml.leaf("Message", message);
    elements.reversed().forEach(xml::close);
    return xml.toByteArray();
  }

  /** One without anything in it is a single tag. */
  private void result(String name, ShapePlan plan, Message message) {
    int before = size;
    open(name);
    int inside = size;
    shape(plan, message);
    if (size > inside) {
      close(name);
    } else {
      size = before;
      empty(name);
    }
  }

  private void shape(ShapePlan plan, Message message) {
    for (Member member : plan.members()) {
      switch (member.arity()) {
        case SINGLE -> {
          if (member.isAlways() || message.hasField(member.field())) {
            element(member.spelling().getName(), member, message.getField(member.field()));
          }
        }
        case LIST, MAP -> many(member, (List<?>) message.getField(member.field()));
      }
    }
  }

  private void many(Member member, List<?> elements) {
    String name = member.spelling().getName();
    if (!member.isNested()) {
      elements(name, member, elements);
    } else if (!elements.isEmpty()) {
      boolean isMap = member.arity() == ShapePlan.Arity.MAP;
      open(name);
      elements(isMap ? ShapePlan.MAP_ELEMENT : ShapePlan.LIST_ELEMENT, member, elements);
      close(name);
    } else if (member.isAlways()) {
      empty(name);
    }
  }

  private void elements(String name, Member member, List<?> elements) {
    for (Object element : elements) {
      if (member.arity() == ShapePlan.Arity.MAP) {
        Message entry = (Message) element;
        open(name);
        leaf(member.spelling().getKey(), (String) entry.getField(member.mapKey()));
        element(member.spelling().getValue(), member, entry.getField(member.mapValue()));
        close(name);
      } else {
        element(name, member, element);
      }
    }
  }

  private void element(String name, Member member, Object value) {
    switch (member.form()) {
      case TEXT -> leaf(name, (String) value);
      case INTEGER, LONG, BOOLEAN ->
          leaf(
              name, (member.isTimestamp() ? Instant.ofEpochMilli((Long) value) : value).toString());
      case DOUBLE -> leaf(name, Doubles.text((Double) value));
      case ENUM -> throw new IllegalStateException("no API of AWS has an enum");
      case BLOB ->
          leaf(name, Base64.getEncoder().encodeToString(((ByteString) value).toByteArray()));
      case SHAPE -> {
        open(name);
        shape(member.shape(), (Message) value);
        close(name);
      }
    }
  }

  private void root(String name, String namespace) {
    append(utf8("<" + name + " xmlns=\""));
    escape(namespace);
    append(utf8("\">"));
  }

  private void open(String name) {
    append((byte) '<');
    append(utf8(name));
    append((byte) '>');
  }

  private void empty(String name) {
    append(utf8("<" + name + "/>"));
  }

  private void close(String name) {
    append((byte) '<');
    append((byte) '/');
    append(utf8(name));
    append((byte) '>');
  }

  private void leaf(String name, String value) {
    open(name);
    escape(value);
    close(name);
  }

  private void escape(String value) {
    byte[] text = utf8(value);
    int written = 0;
    for (int i = nextEscaped(text, 0); i < text.length; i = nextEscaped(text, written)) {
      append(text, written, i);
      append(text[i] < 0 ? REPLACEMENT : ESCAPES[text[i]]);
      written = i + (text[i] < 0 ? REPLACEMENT.length : 1);
    }
    append(text, written, text.length);
  }

  private static int nextEscaped(byte[] text, int from) {
    for (int i = from; i < text.length; i++) {
      if (text[i] < 0 ? ByteScan.isNoncharacter(text, i) : ESCAPES[text[i]] != null) {
        return i;
      }
    }
    return text.length;
  }

  private static byte[][] escapes() {
    byte[][] escapes = new byte[0x80][];
    Arrays.fill(escapes, 0, '\t', REPLACEMENT);
    Arrays.fill(escapes, '\n' + 1, ' ', REPLACEMENT);
    escapes['&'] = utf8("&amp;");
    escapes['<'] = utf8("&lt;");
    escapes['>'] = utf8("&gt;");
    escapes['"'] = utf8("&quot;");
    // Parsers turn a bare carriage return into a line feed, and the body's digest is wrong.
    escapes['\r'] = utf8("&#xD;");
    return escapes;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}

package io.tern.protocols.signature;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A request in the one form that whoever signs it and whoever checks it make of it. Paths and
 * queries are read as they came: whatever was decoded before has lost something.
 */
public final class CanonicalRequest {
  private static final String HEX = "0123456789ABCDEF";
  private static final int USUAL_CHARACTERS = 512;
  private static final String LEFT_OUT = "X-Amz-Signature";
  private static final Comparator<Parameter> ORDER =
      Comparator.comparing(Parameter::name).thenComparing(Parameter::value);

  private record Parameter(String name, String value) {}

  private CanonicalRequest() {}

  /**
   * Puts the parts together.
   *
   * @param headers those that are signed
   * @param values gives the value of a header, see {@link #value}
   * @param bodyDigest in hexadecimal digits
   */
  public static String of(
      String method,
      String path,
      String query,
      HeaderNames headers,
      UnaryOperator<String> values,
      String bodyDigest) {
    StringBuilder out = new StringBuilder(USUAL_CHARACTERS);
    out.append(method).append('\n').append(path).append('\n').append(query);
    for (int i = 0; i < headers.names().size(); i++) {
      out.append(headers.begunLines().get(i)).append(values.apply(headers.names().get(i)));
    }
    return out.append("\n\n").append(headers.text()).append('\n').append(bodyDigest).toString();
  }

  /** A path as it came, encoded once more: all services but S3 sign it so. */
  public static String path(String raw) {
    if (raw.isEmpty()) {
      return "/";
    }
    if (isPlain(raw, '/')) {
      return raw;
    }
    StringBuilder out = new StringBuilder(raw.length() + 8);
    for (byte b : bytes(raw)) {
      if (b == '/') {
        out.append('/');
      } else {
        encode(out, b);
      }
    }
    return out.toString();
  }

  /** The path without repeated slashes and without segments that mean this or the one above. */
  static String normalized(String raw) {
    if (!raw.contains("//") && !raw.contains("/.")) {
      return raw;
    }
    Deque<String> segments = new ArrayDeque<>();
    String last = "";
    for (String segment : Pieces.of(raw, '/')) {
      last = segment;
      if (segment.equals("..")) {
        var _ = segments.pollLast();
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.add(segment);
      }
    }
    boolean isFolder = last.isEmpty() || last.equals(".") || last.equals("..");
    return "/" + String.join("/", segments) + (isFolder && !segments.isEmpty() ? "/" : "");
  }

  /** A query as it came, without the signature itself. */
  public static String query(String raw) {
    if (raw.isEmpty()) {
      return "";
    }
    StringBuilder out = new StringBuilder(raw.length());
    for (Parameter parameter : parameters(raw)) {
      out.append(out.isEmpty() ? "" : "&").append(parameter.name()).append('=');
      out.append(parameter.value());
    }
    return out.toString();
  }

  /**
   * A parameter that a query has with two values. They are signed in another order than they came
   * in, so a signature does not say which of them counts. The keys of UntagResource all count.
   */
  static Optional<String> ambiguous(String raw) {
    if (raw.isEmpty()) {
      return Optional.empty();
    }
    String last = "";
    for (Parameter parameter : parameters(raw)) {
      if (parameter.name().equals(last) && !last.equalsIgnoreCase("TagKeys")) {
        return Optional.of(last);
      }
      last = parameter.name();
    }
    return Optional.empty();
  }

  private static List<Parameter> parameters(String raw) {
    List<Parameter> parameters = new ArrayList<>();
    for (String part : Pieces.of(raw, '&')) {
      int equals = part.indexOf('=');
      String name = strict(equals < 0 ? part : part.substring(0, equals));
      if (!part.isEmpty() && !name.equals(LEFT_OUT)) {
        parameters.add(new Parameter(name, equals < 0 ? "" : strict(part.substring(equals + 1))));
      }
    }
    parameters.sort(ORDER);
    return parameters;
  }

  /** Decoded and encoded in the strict way, whichever way the caller has. */
  static String strict(String text) {
    if (isPlain(text, '-')) {
      return text;
    }
    byte[] raw = bytes(text);
    StringBuilder out = new StringBuilder(raw.length + 8);
    for (int i = 0; i < raw.length; i++) {
      int high = raw[i] == '%' && i + 2 < raw.length ? Character.digit((char) raw[i + 1], 16) : -1;
      int low = high < 0 ? -1 : Character.digit((char) raw[i + 2], 16);
      if (low >= 0) {
        encode(out, (byte) (high << 4 | low));
        i += 2;
      } else {
        encode(out, raw[i] == '+' ? (byte) ' ' : raw[i]);
      }
    }
    return out.toString();
  }

  private static void encode(StringBuilder out, byte b) {
    if (isUnreserved((char) (b & 0xff))) {
      out.append((char) b);
    } else {
      out.append('%').append(HEX.charAt(b >> 4 & 15)).append(HEX.charAt(b & 15));
    }
  }

  private static boolean isPlain(String text, char also) {
    for (int i = 0; i < text.length(); i++) {
      if (!isUnreserved(text.charAt(i)) && text.charAt(i) != also) {
        return false;
      }
    }
    return true;
  }

  private static boolean isUnreserved(char c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || c == '-'
        || c == '.'
        || c == '_'
        || c == '~';
  }

  /** HTTP libraries give one character for each byte of a target and of a header. */
  static byte[] bytes(String raw) {
    byte[] utf8 = raw.getBytes(UTF_8);
    return utf8.length == raw.length() || raw.chars().anyMatch(c -> c > 0xff)
        ? utf8
        : raw.getBytes(ISO_8859_1);
  }

  /** The value of a header: inner white space counts as one blank, none around it counts. */
  public static String value(String raw) {
    if (hasSingleBlanks(raw)) {
      return raw;
    }
    String text = raw.strip();
    StringBuilder out = new StringBuilder(text.length());
    boolean wasBlank = false;
    for (int i = 0; i < text.length(); i++) {
      boolean isBlank = isBlank(text.charAt(i));
      if (!isBlank) {
        out.append(text.charAt(i));
      } else if (!wasBlank) {
        out.append(' ');
      }
      wasBlank = isBlank;
    }
    return out.toString();
  }

  /** As nearly all values have it, which then need no copy. */
  private static boolean hasSingleBlanks(String text) {
    boolean wasBlank = true;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean isBlank = c <= ' ';
      if (isBlank && (wasBlank || c != ' ')) {
        return false;
      }
      wasBlank = isBlank;
    }
    return !wasBlank || text.isEmpty();
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
  }
}

package io.tern.node.api;

import static io.tern.node.api.Replies.invalid;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.proto.sqs.MessageAttributeValue;
import io.tern.protocols.ByteScan;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** What a message must look like; each check throws the error that AWS gives. */
public final class MessageChecks {
  private static final Pattern ID =
      Pattern.compile("[A-Za-z0-9!\"#$%&'()*+,\\-./:;<=>?@\\[\\\\\\]^_`{|}~]{1,128}");

  /** AWS documents plain letters and takes the accented ones of Latin alphabets too. */
  private static final Pattern ATTRIBUTE_NAME =
      Pattern.compile("[A-Za-z\\u00C0-\\u017F0-9_.-]{1,256}");

  private static final Pattern FORBIDDEN =
      Pattern.compile("[^\\t\\n\\r\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]");

  private static final int DATA_TYPE_CHARACTERS = 256;
  private static final int NUMBER_DIGITS = 38;
  private static final BigDecimal GREATEST_NUMBER = new BigDecimal("1e126");
  private static final BigDecimal LEAST_NUMBER = new BigDecimal("1e-128");

  /** Most bytes of UTF-8 that one char can become. */
  private static final long CHAR_BYTES = 3;

  private MessageChecks() {}

  /**
   * Checks the characters of a body.
   *
   * @param utf8 the same body, encoded
   * @throws TernException INVALID_MESSAGE_CONTENTS
   */
  public static void checkBody(String body, byte[] utf8) {
    if (!isPermitted(body, utf8)) {
      throw new TernException(
          ErrorCode.INVALID_MESSAGE_CONTENTS,
          "Invalid binary character was found in the message body, the set of allowed characters"
              + " is #x9 | #xA | #xD | #x20 to #xD7FF | #xE000 to #xFFFD | #x10000 to #x10FFFF");
    }
  }

  /** The same text, or a copy with U+FFFD for each character that a message may not have. */
  public static String permitted(String text) {
    return isPermitted(text, text.getBytes(UTF_8))
        ? text
        : FORBIDDEN.matcher(text).replaceAll("\uFFFD");
  }

  /** Whether a message may have every character of this valid UTF-8. */
  public static boolean isPermitted(byte[] utf8) {
    for (int i = 0; (i = ByteScan.nextControlOr(utf8, i, 0xef, 0xef)) < utf8.length; i++) {
      byte b = utf8[i];
      if (b < 0 ? ByteScan.isNoncharacter(utf8, i) : b != '\t' && b != '\n' && b != '\r') {
        return false;
      }
    }
    return true;
  }

  /** Encoding has turned any lone surrogate into a question mark. */
  private static boolean isPermitted(String text, byte[] utf8) {
    return isPermitted(utf8)
        && (new String(utf8, ISO_8859_1).indexOf('?') < 0 || text.equals(new String(utf8, UTF_8)));
  }

  /**
   * Checks user attributes and gives the bytes they count for.
   *
   * @throws TernException INVALID_PARAMETER_VALUE
   */
  public static int attributeBytes(Map<String, MessageAttributeValue> attributes) {
    if (attributes.isEmpty()) {
      return 0;
    }
    if (attributes.size() > Limits.MESSAGE_ATTRIBUTES) {
      throw invalid(
          "Number of message attributes ["
              + attributes.size()
              + "] exceeds the allowed maximum ["
              + Limits.MESSAGE_ATTRIBUTES
              + "].");
    }
    int bytes = 0;
    for (Map.Entry<String, MessageAttributeValue> attribute : attributes.entrySet()) {
      checkName(attribute.getKey());
      bytes +=
          utf8Bytes(attribute.getKey())
              + attribute.getValue().getDataType().length()
              + valueBytes("user", attribute.getKey(), attribute.getValue());
    }
    return bytes;
  }

  /**
   * Checks system attributes and gives the trace header, or an empty text.
   *
   * @throws TernException INVALID_PARAMETER_VALUE
   */
  public static String traceHeader(Map<String, MessageAttributeValue> systemAttributes) {
    String header = "";
    for (Map.Entry<String, MessageAttributeValue> attribute : systemAttributes.entrySet()) {
      if (!attribute.getKey().equals("AWSTraceHeader")) {
        throw invalid(
            "Message system attribute name '"
                + attribute.getKey()
                + "' is invalid. The only supported one is AWSTraceHeader.");
      }
      int bytes = valueBytes("system", attribute.getKey(), attribute.getValue());
      if (!attribute.getValue().getDataType().equals("String")) {
        throw invalid("The message system attribute 'AWSTraceHeader' must be of type 'String'.");
      }
      if (bytes > Limits.HEADER_BYTES) {
        throw invalid("The message system attribute 'AWSTraceHeader' is too long.");
      }
      header = attribute.getValue().getStringValue();
    }
    return header;
  }

  /** Whether a header of the request can stand for the attribute; one that cannot is ignored. */
  public static boolean isTraceHeader(String header) {
    return header.length() <= Limits.HEADER_BYTES
        && header.chars().allMatch(c -> c >= ' ' && c <= '~');
  }

  /**
   * Checks the id of a message group, of a deduplication or of a receive attempt.
   *
   * @throws TernException INVALID_PARAMETER_VALUE
   */
  public static void checkId(String parameter, String id) {
    if (!ID.matcher(id).matches()) {
      throw invalid(
          "Value "
              + id
              + " for parameter "
              + parameter
              + " is invalid. Reason: "
              + parameter
              + " can only include alphanumeric and punctuation characters. 1 to 128 in length.");
    }
  }

  /** Bytes that count for the size of a message, also of one that is not well formed. */
  public static long sizeBytes(String body, Map<String, MessageAttributeValue> attributes) {
    return utf8Bytes(body) + (attributes.isEmpty() ? 0 : sizeBytes(attributes));
  }

  /** No less than that, and known without reading the body. */
  public static long mostBytes(String body, Map<String, MessageAttributeValue> attributes) {
    return CHAR_BYTES * body.length() + (attributes.isEmpty() ? 0 : sizeBytes(attributes));
  }

  private static long sizeBytes(Map<String, MessageAttributeValue> attributes) {
    long bytes = 0;
    for (Map.Entry<String, MessageAttributeValue> attribute : attributes.entrySet()) {
      MessageAttributeValue value = attribute.getValue();
      bytes +=
          utf8Bytes(attribute.getKey())
              + utf8Bytes(value.getDataType())
              + utf8Bytes(value.getStringValue())
              + value.getBinaryValue().size();
    }
    return bytes;
  }

  private static int utf8Bytes(String text) {
    return text.getBytes(UTF_8).length;
  }

  /** Whether senders may not use this name for an attribute. A topic can still deliver it. */
  public static boolean isReservedName(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return lower.startsWith("aws.") || lower.startsWith("amazon.");
  }

  private static void checkName(String name) {
    if (!ATTRIBUTE_NAME.matcher(name).matches()
        || name.startsWith(".")
        || name.endsWith(".")
        || name.contains("..")) {
      throw invalid(
          "Message (user) attribute name '"
              + name
              + "' is invalid. A name can only include letters, digits, underscores, hyphens and"
              + " periods, must not start or end with a period or have two in a row, and has 1 to 256"
              + " characters.");
    }
    if (isReservedName(name)) {
      throw invalid(
          "Message (user) attribute name '"
              + name
              + "' is reserved: it must not start with AWS. or Amazon.");
    }
  }

  private static int valueBytes(String kind, String name, MessageAttributeValue value) {
    String type = value.getDataType();
    String base = type.indexOf('.') < 0 ? type : type.substring(0, type.indexOf('.'));
    if (type.length() > DATA_TYPE_CHARACTERS) {
      throw invalid(
          "Message (" + kind + ") attribute '" + name + "' has a type of over 256 characters.");
    }
    if (type.endsWith(".")) {
      throw unknownType(kind, name);
    }
    if (value.getStringListValuesCount() > 0 || value.getBinaryListValuesCount() > 0) {
      throw new TernException(
          ErrorCode.UNSUPPORTED_OPERATION,
          "Message attribute list values in SendMessage operation are not supported.");
    }
    return switch (base) {
      case "String", "Number" -> stringBytes(kind, name, base, value);
      case "Binary" -> {
        if (value.getBinaryValue().isEmpty() || value.hasStringValue()) {
          throw emptyValue(kind, name, base);
        }
        yield value.getBinaryValue().size();
      }
      default -> throw unknownType(kind, name);
    };
  }

  private static TernException unknownType(String kind, String name) {
    return invalid(
        "The type of message ("
            + kind
            + ") attribute '"
            + name
            + "' is invalid. You must use only the following supported type prefixes: Binary,"
            + " Number, String.");
  }

  private static int stringBytes(
      String kind, String name, String base, MessageAttributeValue value) {
    String text = value.getStringValue();
    if (text.isEmpty() || value.hasBinaryValue()) {
      throw emptyValue(kind, name, base);
    }
    byte[] utf8 = text.getBytes(UTF_8);
    if (!isPermitted(text, utf8)) {
      throw invalid(
          "Message ("
              + kind
              + ") attribute '"
              + name
              + "' contains invalid characters, the set of allowed characters is #x9 | #xA | #xD |"
              + " #x20 to #xD7FF | #xE000 to #xFFFD | #x10000 to #x10FFFF");
    }
    if (base.equals("Number") && !isNumber(text)) {
      throw invalid(
          "Can't cast the value of message (" + kind + ") attribute '" + name + "' to a number.");
    }
    return utf8.length;
  }

  private static boolean isNumber(String text) {
    if (text.length() > 256) {
      return false;
    }
    try {
      BigDecimal size = new BigDecimal(text.strip()).abs();
      return size.signum() == 0
          || (size.stripTrailingZeros().precision() <= NUMBER_DIGITS
              && size.compareTo(LEAST_NUMBER) >= 0
              && size.compareTo(GREATEST_NUMBER) <= 0);
    } catch (NumberFormatException notANumber) {
      return false;
    }
  }

  private static TernException emptyValue(String kind, String name, String base) {
    return invalid(
        "Message ("
            + kind
            + ") attribute '"
            + name
            + "' must contain a non-empty value of type '"
            + base
            + "'.");
  }
}

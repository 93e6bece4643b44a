package io.tern.protocols.signature;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Puts one byte into a request, takes one out, or makes one another: as HTTP can carry it. */
final class OneByte {
  /** What is changed. */
  enum Part {
    METHOD,
    PATH,
    QUERY,
    HEADER,
    HEADER_NAME,
    BODY,
    DATE,
    SCOPE,
    SIGNATURE
  }

  /** What has a meaning somewhere, and so may be taken for another thing. */
  private static final String SIGNS = " \t/.;,=&%+-_~*:0aA\u00e4";

  private static final String NOT_IN_TARGETS = " \t?#";

  private final Random random;

  OneByte(Random random) {
    this.random = random;
  }

  SignedRequest changed(SignedRequest request, Part part) {
    String method = request.method();
    String path = request.path();
    String query = request.query();
    TreeMap<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(request.headers());
    byte[] body = request.body();
    boolean isInUrl = query.contains("X-Amz-Signature");
    switch (part) {
      case METHOD -> method = changed(method, 0, method.length(), NOT_IN_TARGETS);
      case PATH -> {
        String rest = path.isEmpty() ? "" : path.substring(1);
        path = "/" + changed(rest, 0, rest.length(), NOT_IN_TARGETS);
      }
      case QUERY -> query = changed(query, 0, query.length(), NOT_IN_TARGETS);
      case HEADER -> change(headers, one(headers), "");
      case HEADER_NAME -> {
        Map.Entry<String, List<String>> header = headers.firstEntry();
        headers.remove(header.getKey());
        String name = header.getKey();
        headers.put(changed(name, 0, name.length(), NOT_IN_TARGETS), header.getValue());
      }
      case BODY -> body = changed(body);
      case DATE, SCOPE, SIGNATURE -> {
        String name =
            part == Part.DATE ? "Date=" : part == Part.SCOPE ? "Credential=" : "Signature=";
        if (isInUrl) {
          query = changedAfter(query, "X-Amz-" + name, '&');
        } else if (part == Part.DATE) {
          change(headers, "X-Amz-Date", "");
        } else {
          change(headers, "Authorization", name);
        }
      }
    }
    return new SignedRequest(method, path, query, headers, body);
  }

  private void change(Map<String, List<String>> headers, String header, String after) {
    String value = headers.getOrDefault(header, List.of("")).getFirst();
    headers.put(header, List.of(changedAfter(value, after, ',')));
  }

  private String changedAfter(String text, String after, char end) {
    int from = text.indexOf(after) + after.length();
    int to = after.isEmpty() ? -1 : text.indexOf(end, from);
    // A separator in a URL changes the query, which is a part of its own.
    return changed(
        text, from, to < 0 ? text.length() : to, after.startsWith("X") ? NOT_IN_TARGETS + end : "");
  }

  private String changed(String text, int from, int to, String never) {
    String other = text;
    while (other.equalsIgnoreCase(text)) {
      other = drawn(text, from, to, never);
    }
    return other;
  }

  private String drawn(String text, int from, int to, String never) {
    char drawn =
        random.nextBoolean()
            ? SIGNS.charAt(random.nextInt(SIGNS.length()))
            : (char) ('!' + random.nextInt(94));
    char c = never.indexOf(drawn) < 0 ? drawn : '!';
    int at = from + random.nextInt(to - from + 1);
    int kind = at == to ? 0 : random.nextInt(4);
    return switch (kind) {
      case 0 -> text.substring(0, at) + c + text.substring(at);
      case 1 -> text.substring(0, at) + text.substring(at + 1);
      default -> text.substring(0, at) + c + text.substring(at + 1);
    };
  }

  private byte[] changed(byte[] body) {
    byte[] other = body.length == 0 ? new byte[1] : body.clone();
    other[random.nextInt(other.length)] ^= (byte) (1 << random.nextInt(8));
    return other;
  }

  private String one(Map<String, List<String>> headers) {
    return List.copyOf(headers.keySet()).get(random.nextInt(headers.size()));
  }
}

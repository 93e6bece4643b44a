package io.tern.node.metricmath;

import java.util.List;
import java.util.regex.Pattern;

/** Evaluates one expression of metric math while it parses it. */
record Expression(Tokens tokens, Queries queries, Functions functions) {
  private static final Pattern WORD =
      Pattern.compile("(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?|\\w+|[<>=!]=|&&|\\|\\|");

  /** The binary operators, from the weakest to the strongest. */
  private static final List<List<String>> LEVELS =
      List.of(
          List.of("OR", "||"),
          List.of("AND", "&&"),
          List.of("==", "!=", "<", "<=", ">", ">="),
          List.of("+", "-"),
          List.of("*", "/"));

  static Tokens split(String text) {
    if (text.stripLeading().regionMatches(true, 0, "SELECT ", 0, 7)) {
      throw new BadExpression("Tern does not support SQL queries (Metrics Insights)");
    }
    return new Tokens(text, WORD);
  }

  static boolean isId(String token) {
    return token.matches("[a-z]\\w*");
  }

  Value evaluate() {
    Value result = binary(0);
    tokens.expect("");
    return result;
  }

  private Value binary(int level) {
    if (level == LEVELS.size()) {
      return tokens.nested(this::power);
    }
    Value left = binary(level + 1);
    while (LEVELS.get(level).contains(tokens.peek())) {
      left = functions.operate(tokens.next(), left, binary(level + 1));
    }
    return left;
  }

  private Value power() {
    if (tokens.skip("-")) {
      return functions.operate("-", new Value.Scalar(0), tokens.nested(this::power));
    }
    Value base = operand();
    return tokens.skip("^") ? functions.operate("^", base, tokens.nested(this::power)) : base;
  }

  private Value operand() {
    if (tokens.skip("(")) {
      Value inside = binary(0);
      tokens.expect(")");
      return inside;
    }
    if (tokens.skip("[")) {
      return functions.array(tokens.list(() -> binary(0), "]"));
    }
    if (Tokens.isQuoted(tokens.peek()) || List.of("REPEAT", "LINEAR").contains(tokens.peek())) {
      return new Value.Text(Tokens.text(tokens.next()));
    }
    if (tokens.peek().matches("\\.?\\d.*")) {
      return new Value.Scalar(Double.parseDouble(tokens.next()));
    }
    if (!tokens.peek().matches("\\w+")) {
      throw tokens.unexpected();
    }
    String name = tokens.next();
    return tokens.skip("(")
        ? functions.call(name, tokens.list(() -> binary(0), ")"))
        : queries.evaluated(name);
  }
}

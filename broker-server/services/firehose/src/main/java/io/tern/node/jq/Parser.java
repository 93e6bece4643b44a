package io.tern.node.jq;

import static io.tern.node.jq.Filters.constant;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Compiles the text of a query. A mistake is an {@link IllegalArgumentException}. */
final class Parser {
  private static final int NESTING = 100;
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\w+");
  private static final Pattern PARAMETER = Pattern.compile("\\$?[A-Za-z_]\\w*");
  private static final Pattern FIELD = Pattern.compile("\\.[A-Za-z_]\\w*");
  private static final Pattern NUMBER = Pattern.compile("\\.?\\d.*");

  /** From the weakest binding to the strongest. */
  private static final List<Set<String>> OPERATORS =
      List.of(
          Set.of("//"),
          Set.of("or"),
          Set.of("and"),
          Set.of("==", "!=", "<", "<=", ">", ">="),
          Set.of("+", "-"),
          Set.of("*", "/", "%"));

  private final Tokens tokens;
  private final Map<String, Scope.Callable> builtins;
  private final Deque<String> defined = new ArrayDeque<>();
  private final List<String> problems = new ArrayList<>();
  private int nesting;

  Parser(String text, Map<String, Scope.Callable> builtins) {
    this.tokens = new Tokens(text);
    this.builtins = builtins;
  }

  /** Why literal regular expressions in the query would fail for every record. */
  List<String> problems() {
    return List.copyOf(problems);
  }

  Filter query() {
    Filter query = seeing(List.of(JqQuery.NOW), this::pipeline);
    if (!tokens.peek().isEmpty()) {
      throw tokens.unexpected();
    }
    return query;
  }

  /** Reads {@code name(parameters): body;}. */
  Definition definition() {
    String name = tokens.expect(NAME);
    List<String> parameters = parenthesized(() -> tokens.expect(PARAMETER));
    String signature = name + "/" + parameters.size();
    List<String> names = new ArrayList<>(List.of(signature));
    parameters.forEach(each -> names.add(each.startsWith("$") ? each : each + "/0"));
    tokens.expect(":");
    return new Definition(signature, parameters, seeing(names, () -> until(";")));
  }

  private Filter pipeline() {
    Filter pipeline = sequence();
    while (tokens.skip("|")) {
      pipeline = Filters.pipe(pipeline, sequence());
    }
    return pipeline;
  }

  private Filter until(String end) {
    Filter filter = pipeline();
    tokens.expect(end);
    return filter;
  }

  private Filter sequence() {
    List<Filter> filters = new ArrayList<>();
    do {
      filters.add(binary(0));
    } while (tokens.skip(","));
    return filters.size() == 1 ? filters.getFirst() : Filters.sequence(filters);
  }

  private Filter binary(int level) {
    if (level == OPERATORS.size()) {
      return nested(this::operand);
    }
    Filter left = binary(level + 1);
    while (OPERATORS.get(level).contains(tokens.peek())) {
      left = Filters.binary(tokens.next(), left, binary(level + 1));
    }
    return left;
  }

  private Filter operand() {
    if (tokens.skip("def")) {
      Definition function = definition();
      Filter rest = seeing(List.of(function.signature()), this::pipeline);
      return (input, scope, output) -> rest.run(input, function.addTo(scope), output);
    } else if (tokens.skip("-")) {
      return Filters.binary("-", constant(Values.of(0)), nested(this::operand));
    }
    Filter term = term();
    if (!tokens.skip("as")) {
      return term;
    }
    String variable = tokens.expect(VARIABLE);
    tokens.expect("|");
    return Filters.bind(term, variable, seeing(List.of(variable), this::pipeline));
  }

  private Filter term() {
    Filter term = primary();
    while (true) {
      if (FIELD.matcher(tokens.peek()).matches()) {
        term = field(term, tokens.next().substring(1));
      } else if (tokens.skip(".")) {
        term = tokens.skip("\"") ? index(term, string("@text")) : brackets(term);
      } else if (tokens.peek().equals("[")) {
        term = brackets(term);
      } else if (tokens.skip("?")) {
        term = Filters.attempt(term, Filters.EMPTY);
      } else {
        return term;
      }
    }
  }

  private Filter brackets(Filter target) {
    tokens.expect("[");
    if (tokens.skip("]")) {
      return Filters.pipe(target, Filters.ITEMS);
    }
    Filter first = tokens.peek().equals(":") ? Filters.NULL : pipeline();
    if (tokens.skip(":")) {
      return Filters.slice(target, first, tokens.skip("]") ? Filters.NULL : until("]"));
    }
    tokens.expect("]");
    return index(target, first);
  }

  private Filter primary() {
    String token = tokens.peek();
    if (FIELD.matcher(token).matches()) {
      return Filters.IDENTITY;
    } else if (NUMBER.matcher(token).matches()) {
      return constant(Values.of(Double.parseDouble(tokens.next())));
    } else if (VARIABLE.matcher(token).matches()) {
      return call(tokens.next(), List.of());
    } else if (token.startsWith("@")) {
      Filter format = call(tokens.next() + "/0", List.of());
      return tokens.skip("\"") ? string(token) : format;
    } else if (!NAME.matcher(token).matches()
        && !List.of(".", "..", "\"", "(", "[", "{").contains(token)) {
      throw tokens.unexpected();
    }
    return switch (tokens.next()) {
      case "." -> tokens.skip("\"") ? index(Filters.IDENTITY, string("@text")) : Filters.IDENTITY;
      case ".." -> call("recurse/0", List.of());
      case "\"" -> string("@text");
      case "(" -> until(")");
      case "[" -> Filters.array(tokens.skip("]") ? Filters.EMPTY : until("]"));
      case "{" -> object();
      case "if" -> conditional();
      case "try" ->
          Filters.attempt(
              nested(this::term), tokens.skip("catch") ? nested(this::term) : Filters.EMPTY);
      case "reduce", "foreach" -> fold(token.equals("foreach"));
      default -> {
        List<Filter> arguments = parenthesized(this::pipeline);
        yield call(token + "/" + arguments.size(), arguments);
      }
    };
  }

  /** Reads what follows the opening quote. */
  private Filter string(String format) {
    StringBuilder literal = new StringBuilder();
    boolean continues = tokens.readString(literal);
    Filter start = constant(Values.of(literal.toString()));
    if (!continues) {
      return start;
    }
    Filter value = Filters.pipe(until(")"), call(format + "/0", List.of()));
    return Filters.binary("+", Filters.binary("+", start, value), nested(() -> string(format)));
  }

  private Filter object() {
    Filter object = constant(Json.object());
    while (!tokens.skip("}")) {
      object = member(object);
      if (!tokens.peek().equals("}")) {
        tokens.expect(",");
      }
    }
    return object;
  }

  private Filter member(Filter object) {
    if (VARIABLE.matcher(tokens.peek()).matches()) {
      String variable = tokens.next();
      return Filters.member(
          object, constant(Values.of(variable.substring(1))), call(variable, List.of()));
    }
    Filter key;
    if (tokens.skip("(")) {
      key = until(")");
    } else {
      key = tokens.skip("\"") ? string("@text") : constant(Values.of(tokens.expect(NAME)));
    }
    if (!tokens.skip(":")) {
      return Filters.member(object, key, index(Filters.IDENTITY, key));
    }
    Filter value = binary(0);
    while (tokens.skip("|")) {
      value = Filters.pipe(value, binary(0));
    }
    return Filters.member(object, key, value);
  }

  private Filter conditional() {
    Filter condition = until("then");
    Filter then = pipeline();
    if (tokens.skip("elif")) {
      return Filters.choice(condition, then, nested(this::conditional));
    }
    tokens.expect("else");
    return Filters.choice(condition, then, until("end"));
  }

  private Filter fold(boolean emitsEachState) {
    Filter source = nested(this::term);
    tokens.expect("as");
    String variable = tokens.expect(VARIABLE);
    tokens.expect("(");
    Filter start = until(";");
    return seeing(
        List.of(variable),
        () -> {
          Filter update = pipeline();
          Filter extract = emitsEachState && tokens.skip(";") ? pipeline() : Filters.IDENTITY;
          tokens.expect(")");
          return Filters.fold(source, variable, start, update, emitsEachState ? extract : null);
        });
  }

  private Filter call(String name, List<Filter> arguments) {
    if (defined.contains(name)) {
      return (input, scope, output) -> scope.find(name).call(input, arguments, scope, output);
    }
    Scope.Callable builtin = builtins.get(name);
    if (builtin == null) {
      throw tokens.mistake(name + " is not defined or not supported");
    }
    RegexFunctions.problem(name, arguments).ifPresent(problems::add);
    return (input, scope, output) -> builtin.call(input, arguments, scope, output);
  }

  private static Filter field(Filter target, String name) {
    return index(target, constant(Values.of(name)));
  }

  private static Filter index(Filter target, Filter key) {
    return Filters.pairs(target, key, Operators::index);
  }

  /** Reads {@code (a; b)} if it is there. */
  private <T> List<T> parenthesized(Supplier<T> item) {
    List<T> items = new ArrayList<>();
    if (tokens.skip("(")) {
      do {
        items.add(item.get());
      } while (tokens.skip(";"));
      tokens.expect(")");
    }
    return List.copyOf(items);
  }

  private Filter seeing(List<String> names, Supplier<Filter> part) {
    names.forEach(defined::push);
    Filter filter = part.get();
    names.forEach(_ -> defined.pop());
    return filter;
  }

  private Filter nested(Supplier<Filter> part) {
    if (++nesting > NESTING) {
      throw tokens.mistake("more than " + NESTING + " levels of nesting");
    }
    Filter filter = part.get();
    nesting--;
    return filter;
  }
}

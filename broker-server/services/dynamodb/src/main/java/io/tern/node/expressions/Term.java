package io.tern.node.expressions;

import io.tern.proto.dynamodb.AttributeValue;
import java.util.List;
import java.util.stream.Stream;

/** A node of a parsed expression. */
sealed interface Term permits DocumentPath, Term.Literal, Term.Call {

  /** A canonical value from the request. */
  record Literal(AttributeValue value) implements Term {}

  /** An operator or a function with its operands. */
  record Call(Operator operator, List<Term> operands) implements Term {}

  /** The paths in this term and below it. */
  default Stream<DocumentPath> paths() {
    return switch (this) {
      case DocumentPath path -> Stream.of(path);
      case Literal _ -> Stream.empty();
      case Call call -> call.operands().stream().flatMap(Term::paths);
    };
  }
}

package io.tern.protocols.policy;

import io.tern.state.Arn;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A question with what many statements look at, worked out once; lives as long as a decision. */
final class Asked {
  private final Question question;
  private final String action;
  private final @Nullable Arn resourceArn;
  private final boolean isBounded;
  private String arn = "";

  /**
   * Begins a decision.
   *
   * @param isBounded whether the principal has a permissions boundary
   */
  Asked(Question question, boolean isBounded) {
    this.question = question;
    this.action = question.action().toLowerCase(Locale.ROOT);
    this.resourceArn = Arn.split(question.resource()).orElse(null);
    this.isBounded = isBounded;
  }

  Principal principal() {
    return question.principal();
  }

  /** That of the principal, as policies of resources name him. */
  String arn() {
    if (arn.isEmpty()) {
      arn = question.principal().arn();
    }
    return arn;
  }

  boolean isInEveryRegion() {
    return question.isInEveryRegion();
  }

  boolean isBounded() {
    return isBounded;
  }

  /** In lower case. */
  String action() {
    return action;
  }

  String resource() {
    return question.resource();
  }

  /** Null for what has none. */
  @Nullable Arn resourceArn() {
    return resourceArn;
  }

  /** The values of a key, whose name is in lower case; empty when nothing is known. */
  List<String> fact(String key) {
    String ofPrincipal = question.principal().fact(key);
    return ofPrincipal == null ? question.facts().apply(key) : List.of(ofPrincipal);
  }
}

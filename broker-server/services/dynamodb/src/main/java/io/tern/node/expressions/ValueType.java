package io.tern.node.expressions;

import io.tern.proto.dynamodb.AttributeValue;

/** The types of attribute values, under DynamoDB's names. */
public enum ValueType {
  S("STRING"),
  N("NUMBER"),
  B("BINARY"),
  SS("STRING SET"),
  NS("NUMBER SET"),
  BS("BINARY SET"),
  M("MAP"),
  L("LIST"),
  NULL("NULL"),
  BOOL("BOOLEAN");

  private final String longName;

  ValueType(String longName) {
    this.longName = longName;
  }

  /**
   * The type of a value.
   *
   * @throws TernException unless it has exactly one
   */
  public static ValueType of(AttributeValue value) {
    ValueType found = NULL;
    int types = 0;
    for (ValueType type : values()) {
      if (type.isTypeOf(value)) {
        found = type;
        types++;
      }
    }
    if (types != 1) {
      throw DynamoError.invalid(
          "Supplied AttributeValue %s, must contain exactly one of the supported datatypes"
              .formatted(types == 0 ? "is empty" : "has more than one datatypes set"));
    }
    return found;
  }

  public boolean isTypeOf(AttributeValue value) {
    return switch (this) {
      case S -> value.hasS();
      case N -> value.hasN();
      case B -> value.hasB();
      case SS -> value.hasSs();
      case NS -> value.hasNs();
      case BS -> value.hasBs();
      case M -> value.hasM();
      case L -> value.hasL();
      case NULL -> value.hasNull();
      case BOOL -> value.hasBool();
    };
  }

  /** Whether values of this type have an order, and can be keys. */
  boolean isOrdered() {
    return this == S || this == N || this == B;
  }

  boolean isSet() {
    return this == SS || this == NS || this == BS;
  }

  /** As some error messages spell it. */
  String longName() {
    return longName;
  }
}

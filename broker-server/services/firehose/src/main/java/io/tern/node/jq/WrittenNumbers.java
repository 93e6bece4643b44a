package io.tern.node.jq;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ValueNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;

/** Makes decimal nodes whose {@code asText} is the number as its document spells it. */
final class WrittenNumbers extends JsonNodeFactory {
  private static final long serialVersionUID = 1;

  private final transient JsonParser parser;

  WrittenNumbers(JsonParser parser) {
    this.parser = parser;
  }

  @Override
  public ValueNode numberNode(BigDecimal value) {
    try {
      String text = parser.getText();
      // Most numbers print as they were written, and need no copy of their text.
      boolean isPlain =
          text.indexOf('e') < 0
              && text.indexOf('E') < 0
              && !text.startsWith("-0")
              && !text.startsWith("0.000000");
      return isPlain ? new DecimalNode(value) : new Written(value, text);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static final class Written extends DecimalNode {
    private static final long serialVersionUID = 1;

    private final String text;

    Written(BigDecimal value, String text) {
      super(value);
      this.text = text;
    }

    @Override
    public String asText() {
      return text;
    }
  }
}

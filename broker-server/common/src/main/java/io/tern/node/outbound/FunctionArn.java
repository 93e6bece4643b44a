package io.tern.node.outbound;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ARN of a function. Its URL and its permission check both come from these parts.
 *
 * @param qualifier a version or an alias; empty for none
 */
public record FunctionArn(
    String partition, String region, String account, String name, String qualifier) {
  public static final String LATEST = "$LATEST";

  /** A name must have more than dots, because it becomes a part of a URL's path. */
  private static final Pattern ARN =
      Pattern.compile(
          "arn:([\\w-]+):lambda:([\\w-]*):([\\w-]*):function:(\\.*+[\\w-][\\w.-]*)(?::([\\w$-][\\w.-]*))?");

  /** Empty unless the whole text is the ARN of a function. */
  public static Optional<FunctionArn> parse(String text) {
    return Optional.of(ARN.matcher(text))
        .filter(Matcher::matches)
        .map(parts ->
            new FunctionArn(
                parts.group(1),
                parts.group(2),
                parts.group(3),
                parts.group(4),
                Objects.requireNonNullElse(parts.group(5), "")));
  }

  public FunctionArn withQualifier(String other) {
    return new FunctionArn(partition, region, account, name, other);
  }

  public String text() {
    return "arn:%s:lambda:%s:%s:function:%s%s"
        .formatted(partition, region, account, name, qualifier.isEmpty() ? "" : ":" + qualifier);
  }
}

package io.tern.node.tables;

import io.tern.node.api.Caller;
import io.tern.node.expressions.DynamoError;
import io.tern.node.items.ItemMachine;
import io.tern.node.service.DefinitionName;
import io.tern.node.service.ResourceType;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a table is called. Each account has its own tables in each region. */
public record TableName(String region, String account, String name) implements DefinitionName {
  public static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::DynamoDB::Table",
          "table",
          "dynamodb",
          "table/",
          "dynamodb:ListTables",
          "dynamodb:DescribeTable");

  private static final Pattern VALID = Pattern.compile("[a-zA-Z0-9_.-]+");
  private static final int SHORTEST = 3;
  private static final int LONGEST = 255;

  /**
   * The table that a request names, by its name or by its ARN.
   *
   * @throws TernException if it is neither
   */
  public static TableName of(Caller caller, String text) {
    TableName table = ofArn(text).orElse(new TableName(caller.region(), caller.account(), text));
    String name = table.name();
    if (name.length() < SHORTEST) {
      throw DynamoError.violation(
          name, "tableName", "have length greater than or equal to " + SHORTEST);
    }
    if (name.length() > LONGEST) {
      throw DynamoError.violation(
          name, "tableName", "have length less than or equal to " + LONGEST);
    }
    if (!VALID.matcher(name).matches()) {
      throw DynamoError.violation(
          name, "tableName", "satisfy regular expression pattern: " + VALID);
    }
    return table;
  }

  /** The table that has exactly this ARN. */
  public static Optional<TableName> ofArn(String text) {
    return TYPE.parse(text, (arn, name) -> new TableName(arn.region(), arn.account(), name));
  }

  @Override
  public ResourceKey key() {
    return ServiceDefinitions.key(ItemMachine.STORAGE.number(), region, account, name);
  }

  @Override
  public String arn() {
    return TYPE.arn(region, account, name);
  }

  public String indexArn(String index) {
    return arn() + "/index/" + index;
  }

  /** The error of the operations on tables. Those on items do not name the table. */
  @Override
  public TernException notFound() {
    return DynamoError.NOT_FOUND.with(
        "Requested resource not found: Table: " + name + " not found");
  }

  @Override
  public TernException alreadyExists() {
    return DynamoError.IN_USE.with("Table already exists: " + name);
  }
}

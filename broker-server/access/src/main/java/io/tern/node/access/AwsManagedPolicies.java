package io.tern.node.access;

import io.tern.state.Arn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The policies that AWS manages, by their ARNs. Each has only what concerns Tern's services. AWS
 * has more than a thousand, so any other can be attached too, and allows nothing.
 */
public final class AwsManagedPolicies {
  /** What their ARNs have in place of an account. */
  public static final String ACCOUNT = "aws";

  /** The path and the name follow. */
  public static final String ARN_PREFIX = Arn.of("iam", "", ACCOUNT, "policy");

  private static final Pattern ARN =
      Pattern.compile(ARN_PREFIX + "/([a-z-]{1,64}/)?[A-Z][\\w+=.@-]{0,127}");

  private static final String WITHOUT_EFFECT = allow("none:None");

  private static final Map<String, String> DOCUMENTS =
      Map.ofEntries(
          Map.entry("AdministratorAccess", allow("*")),
          // In Tern, the tern: actions manage access too.
          Map.entry(
              "PowerUserAccess",
              BuiltInPolicies.document("Allow", "NotAction", List.of("iam:*", "tern:*"))),
          Map.entry("AWSDenyAll", BuiltInPolicies.document("Deny", "Action", List.of("*"))),
          Map.entry(
              "ReadOnlyAccess",
              allow(
                  "sqs:Get* sqs:List* sqs:Receive* sns:Check* sns:Get* sns:List* kinesis:Describe*"
                      + " kinesis:Get* kinesis:List* dynamodb:BatchGet* dynamodb:Describe*"
                      + " dynamodb:Get* dynamodb:List* dynamodb:Query dynamodb:Scan iam:Get*"
                      + " iam:List* firehose:Describe* firehose:List* lambda:Get* lambda:List*")),
          Map.entry("IAMFullAccess", allow("iam:*")),
          Map.entry("IAMReadOnlyAccess", allow("iam:Get* iam:List*")),
          Map.entry("AmazonSQSFullAccess", allow("sqs:*")),
          Map.entry(
              "AmazonSQSReadOnlyAccess",
              allow(
                  "sqs:GetQueueAttributes sqs:GetQueueUrl sqs:ListDeadLetterSourceQueues"
                      + " sqs:ListQueues sqs:ListMessageMoveTasks sqs:ListQueueTags")),
          Map.entry("AmazonSNSFullAccess", allow("sns:*")),
          Map.entry(
              "AmazonSNSReadOnlyAccess",
              allow("sns:Get* sns:List* sns:CheckIfPhoneNumberIsOptedOut")),
          Map.entry("AmazonKinesisFullAccess", allow("kinesis:*")),
          Map.entry(
              "AmazonKinesisReadOnlyAccess", allow("kinesis:Get* kinesis:List* kinesis:Describe*")),
          Map.entry("AmazonS3FullAccess", allow("s3:*")),
          Map.entry("AWSLambdaExecute", allow("s3:PutObject")),
          Map.entry("service-role/AWSLambdaRole", allow("lambda:InvokeFunction")),
          Map.entry("AWSLambda_FullAccess", allow("lambda:*")),
          Map.entry("AWSLambda_ReadOnlyAccess", allow("lambda:Get* lambda:List*")),
          Map.entry("AmazonKinesisFirehoseFullAccess", allow("firehose:*")),
          Map.entry(
              "AmazonKinesisFirehoseReadOnlyAccess", allow("firehose:Describe* firehose:List*")),
          Map.entry("AmazonDynamoDBFullAccess", allow("dynamodb:*")),
          Map.entry("AmazonDynamoDBFullAccess_v2", allow("dynamodb:*")),
          Map.entry("CloudWatchFullAccess", allow("cloudwatch:* sns:*")),
          Map.entry(
              "CloudWatchReadOnlyAccess",
              allow("cloudwatch:Describe* cloudwatch:Get* cloudwatch:List* sns:Get* sns:List*")),
          Map.entry("CloudWatchAgentServerPolicy", allow("cloudwatch:PutMetricData")),
          Map.entry("service-role/AWSLambdaBasicExecutionRole", WITHOUT_EFFECT),
          Map.entry("service-role/AWSLambdaVPCAccessExecutionRole", WITHOUT_EFFECT),
          Map.entry("service-role/AmazonECSTaskExecutionRolePolicy", WITHOUT_EFFECT),
          Map.entry(
              "service-role/AWSLambdaSQSQueueExecutionRole",
              allow("sqs:ReceiveMessage sqs:DeleteMessage sqs:GetQueueAttributes")),
          Map.entry(
              "service-role/AWSLambdaKinesisExecutionRole",
              allow(
                  "kinesis:DescribeStream kinesis:DescribeStreamSummary kinesis:GetRecords"
                      + " kinesis:GetShardIterator kinesis:ListShards kinesis:ListStreams"
                      + " kinesis:SubscribeToShard")));

  private AwsManagedPolicies() {}

  /** Whether the text has the form of such a policy's ARN. */
  public static boolean isArn(String text) {
    return ARN.matcher(text).matches();
  }

  /** The ARNs of those that Tern knows. */
  public static Stream<String> known() {
    return DOCUMENTS.keySet().stream().map(name -> ARN_PREFIX + "/" + name);
  }

  static Optional<String> document(String arn) {
    return isArn(arn)
        ? Optional.of(
            DOCUMENTS.getOrDefault(arn.substring(ARN_PREFIX.length() + 1), WITHOUT_EFFECT))
        : Optional.empty();
  }

  private static String allow(String actions) {
    return BuiltInPolicies.document("Allow", "Action", List.of(actions.split(" ", -1)));
  }
}

package io.tern.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.definitions.setup.DeliveryStreamSetup;
import io.tern.definitions.setup.MappingSetup;
import io.tern.definitions.setup.Setup;
import io.tern.proto.firehose.ProcessorParameter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The event source mappings and delivery streams of templates. */
class TemplateConnectorsTest {
  private static final String TEMPLATE =
      """
      Parameters: {Needed: {Type: String}}
      Conditions: {Never: !Equals [a, b]}
      Globals: {Function: {AutoPublishAlias: live}}
      Resources:
        Work: {Type: AWS::SQS::Queue}
        Clicks: {Type: AWS::Kinesis::Stream}
        Reader:
          Type: AWS::Kinesis::StreamConsumer
          Properties: {ConsumerName: fast, StreamARN: !GetAtt Clicks.Arn}
        Bill: {Type: AWS::Lambda::Function, Properties: {FunctionName: bill}}
        Blue: {Type: AWS::Lambda::Alias, Properties: {FunctionName: !Ref Bill, Name: blue}}
        Circle: {Type: AWS::Lambda::Function, Properties: {FunctionName: !Ref Circle}}
        Unused: {Type: AWS::Lambda::Function, Condition: Never}
        Sam: {Type: AWS::Serverless::Function}
        Role: {Type: AWS::IAM::Role}
        Logs: {Type: AWS::Logs::LogGroup}
        Lake: {Type: AWS::S3::Bucket}
      """;

  private static Plan with(String resources) {
    return Plans.of(TEMPLATE + resources.indent(2));
  }

  private static Plan mapping(String source, String rest) {
    return with(
        "M: {Type: AWS::Lambda::EventSourceMapping, Properties: {EventSourceArn: %s, FunctionName: %s}}"
            .formatted(source, rest));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          !GetAtt Work.Arn | !Ref Bill                   | Work -> bill
          !GetAtt Work.Arn | !GetAtt Bill.Arn            | Work -> bill
          !GetAtt Work.Arn | !Ref Blue                   | Work -> bill:blue
          !GetAtt Work.Arn | !Ref Sam.Alias              | Work -> Sam:live
          !Ref Reader      | f, StartingPosition: LATEST | Clicks/consumer/fast -> f
          """)
  void sourcesAndFunctionsAreResolved(String source, String rest, String name) {
    assertThat(mapping(source, rest).setups()).map(Setup::name).containsExactly(name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          !GetAtt Work.Arn   | !Ref Needed                                          | parameter Needed has no value
          !GetAtt Work.Arn   | !Ref Unused                                          | condition Never of Unused is false
          !GetAtt Work.Arn   | !Ref Circle                                          | nested too deeply
          !GetAtt Work.Arn   | f, BatchSize: many                                   | must be a whole number
          !GetAtt Work.Arn   | f, FilterCriteria: {Filters: [{Pattern: !Ref Role}]} | Role is not created by Tern
          !GetAtt Work.Arn   | f, FilterCriteria: {Filter: []}                      | unknown key "Filter"
          !GetAtt Clicks.Arn | f, DestinationConfig: {Destination: q}               | unknown key "Destination"
          !GetAtt Clicks.Arn | f                                                    | has no StartingPosition
          !GetAtt Clicks.Arn | f, TumblingWindowInSeconds: 5                        | is not supported
          "arn:aws:sqs:eu-west-1:999999999999:Work" | f                             | of this account and region
          """)
  void aMappingIsSkippedWholeAndTheRestIsImported(String source, String rest, String reason) {
    Plan plan = mapping(source, rest);
    assertThat(plan.setups()).isEmpty();
    assertThat(plan.queues()).hasSize(1);
    assertThat(plan.notes().getFirst()).startsWith("line 18: M is skipped: ").contains(reason);
  }

  @Test
  void theEventsOfASamFunctionBecomeMappings() {
    Plan plan =
        with(
            """
            Count:
              Type: AWS::Serverless::Function
              Properties:
                Events:
                  Web: {Type: Api}
                  Jobs: {Type: SQS, Properties: {Queue: !GetAtt Work.Arn}}
                  Records:
                    Type: Kinesis
                    Properties:
                      Stream: !GetAtt Clicks.Arn
                      StartingPosition: AT_TIMESTAMP
                      StartingPositionTimestamp: 1700000000
                      MaximumRetryAttempts: -1
                      FunctionResponseTypes: [ReportBatchItemFailures]
            """);
    assertThat(plan.setups())
        .map(Setup::name)
        .containsExactly("Work -> Count:live", "Clicks -> Count:live");
    MappingSetup records = (MappingSetup) plan.setups().getLast();
    assertThat(records.from()).isEqualTo("2023-11-14T22:13:20Z");
    assertThat(records.settings().values().getMaximumRetryAttempts()).isEqualTo(-1);
    assertThat(records.settings().values().getFunctionResponseTypes().getValuesCount()).isOne();
    assertThat(plan.notes().getFirst()).contains("event Web of Count is skipped");
  }

  @Test
  void aDeliveryStreamDoesWithoutRolesAndLogsButNotWithoutItsKey() {
    String stream =
        """
        Archive:
          Type: AWS::KinesisFirehose::DeliveryStream
          Properties:
            KinesisStreamSourceConfiguration: {KinesisStreamARN: !GetAtt Clicks.Arn, RoleARN: !GetAtt Role.Arn}
            ExtendedS3DestinationConfiguration:
              BucketARN: !Sub "arn:aws:s3:::${Lake}"
              RoleARN: !GetAtt Role.Arn
              CloudWatchLoggingOptions: {Enabled: true, LogGroupName: !Ref Logs}
              ProcessingConfiguration:
                Processors:
                  - Type: Lambda
                    Parameters:
                      - {ParameterName: LambdaArn, ParameterValue: !GetAtt Bill.Arn}
                      - {ParameterName: RoleArn, ParameterValue: !GetAtt Role.Arn}
        """;
    DeliveryStreamSetup setup = (DeliveryStreamSetup) with(stream).setups().getFirst();
    var bucket = setup.request().getExtendedS3DestinationConfiguration();
    assertThat(setup.source()).isEqualTo("Clicks");
    assertThat(bucket.getBucketArn()).isEqualTo("arn:aws:s3:::lake");
    assertThat(bucket.hasCloudWatchLoggingOptions()).isFalse();
    assertThat(bucket.getProcessingConfiguration().getProcessors(0).getParametersList())
        .map(ProcessorParameter::getParameterValue)
        .containsExactly(
            Plans.ACCOUNT.arn("lambda", "function:bill"), DeliveryStreamSetup.ANY_ROLE);

    String key = "EncryptionConfiguration: {KMSEncryptionConfig: {AWSKMSKeyARN: !ImportValue k}}";
    assertThat(with(stream + key.indent(6)).setups()).isEmpty();
  }
}

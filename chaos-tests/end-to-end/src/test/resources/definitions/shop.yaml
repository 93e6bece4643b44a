# Every resource type that Tern reads, and one that it skips. For DefinitionsTest.
Transform: AWS::Serverless-2016-10-31
Parameters:
  Stage: {Type: String}
  Kinds: {Type: CommaDelimitedList}
Resources:
  Handler:
    Type: AWS::Serverless::Function
  Failed:
    Type: AWS::SQS::Queue
    Properties:
      FifoQueue: false
      RedriveAllowPolicy: {redrivePermission: allowAll}
  Orders:
    Type: AWS::SQS::Queue
    Properties:
      QueueName: !Sub "${Stage}-orders"
      VisibilityTimeout: 45
      RedrivePolicy: {deadLetterTargetArn: !GetAtt Failed.Arn, maxReceiveCount: 3}
  OrdersPolicy:
    Type: AWS::SQS::QueuePolicy
    Properties:
      Queues: [!Ref Orders]
      PolicyDocument:
        Version: 2012-10-17
        Statement:
          - Effect: Allow
            Principal: {Service: sns.amazonaws.com}
            Action: sqs:SendMessage
            Resource: !GetAtt Orders.Arn
            Condition: {ArnEquals: {aws:SourceArn: !Ref News}}
  Steps:
    Type: AWS::SQS::Queue
    Properties: {FifoQueue: true, ContentBasedDeduplication: true, SqsManagedSseEnabled: true}
  StepsPolicy:
    Type: AWS::SQS::QueueInlinePolicy
    Properties:
      Queue: !Ref Steps
      PolicyDocument:
        Statement:
          - {Effect: Allow, Principal: {Service: sns.amazonaws.com}, Action: sqs:SendMessage, Resource: "*"}
  News:
    Type: AWS::SNS::Topic
    Properties:
      DisplayName: !Sub "News in ${AWS::Region}"
      Tags: [{Key: team, Value: shop}]
  NewsPolicy:
    Type: AWS::SNS::TopicPolicy
    Properties:
      Topics: [!Ref News]
      PolicyDocument:
        Statement:
          - {Effect: Allow, Principal: {AWS: !Ref "AWS::AccountId"}, Action: sns:Publish, Resource: !Ref News}
  LargeOrders:
    Type: AWS::SNS::Subscription
    Properties:
      TopicArn: !Ref News
      Protocol: sqs
      Endpoint: !GetAtt Orders.Arn
      RawMessageDelivery: true
      FilterPolicyScope: MessageBody
      FilterPolicy: {kind: !Ref Kinds, cups: [{numeric: [">", 1]}]}
      RedrivePolicy: {deadLetterTargetArn: !GetAtt Failed.Arn}
  Journal:
    Type: AWS::SNS::Topic
    Properties:
      FifoTopic: true
      ContentBasedDeduplication: true
      ArchivePolicy: {MessageRetentionPeriod: 7}
      Subscription: [{Protocol: sqs, Endpoint: !GetAtt Steps.Arn}]
  JournalPolicy:
    Type: AWS::SNS::TopicInlinePolicy
    Properties:
      TopicArn: !Ref Journal
      PolicyDocument:
        Statement:
          - {Effect: Allow, Principal: {AWS: !Ref "AWS::AccountId"}, Action: sns:Publish, Resource: !Ref Journal}
  Clicks:
    Type: AWS::Kinesis::Stream
    Properties: {ShardCount: 2, RetentionPeriodHours: 48}
  Analytics:
    Type: AWS::Kinesis::StreamConsumer
    Properties: {ConsumerName: analytics, StreamARN: !GetAtt Clicks.Arn}
  ClicksPolicy:
    Type: AWS::Kinesis::ResourcePolicy
    Properties:
      ResourceArn: !GetAtt Clicks.Arn
      ResourcePolicy:
        Version: 2012-10-17
        Statement:
          - {Effect: Allow, Principal: {AWS: !Ref "AWS::AccountId"}, Action: kinesis:GetRecords, Resource: !GetAtt Clicks.Arn}

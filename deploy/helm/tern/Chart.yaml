apiVersion: v2
name: tern
description: A durable, clustered message broker that speaks Amazon SQS, SNS, Kinesis, Firehose and EventBridge
type: application
version: 0.5.0
appVersion: "0.5.0"
kubeVersion: ">=1.20.0-0"
keywords: [sqs, sns, kinesis, firehose, queue, raft]

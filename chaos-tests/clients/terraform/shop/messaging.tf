# The queues and topics of a shop. With changed = true, the settings differ that the provider updates in place.
variable "changed" { default = false }

resource "aws_sqs_queue" "dead" {
  name                      = "shop-dead"
  message_retention_seconds = 604800
  sqs_managed_sse_enabled   = var.changed
}

resource "aws_sqs_queue" "orders" {
  name                       = "shop-orders"
  receive_wait_time_seconds  = 10
  visibility_timeout_seconds = var.changed ? 120 : 45
  tags                       = var.changed ? { tier = "gold" } : { cost = "shop" }
  redrive_policy = jsonencode({
    deadLetterTargetArn = aws_sqs_queue.dead.arn
    maxReceiveCount     = var.changed ? 2 : 4
  })
}

resource "aws_sqs_queue_redrive_allow_policy" "dead" {
  queue_url = aws_sqs_queue.dead.id
  redrive_allow_policy = jsonencode({
    redrivePermission = "byQueue"
    sourceQueueArns   = [aws_sqs_queue.orders.arn]
  })
}

resource "aws_sqs_queue" "payments" {
  name_prefix                       = "shop-payments-"
  fifo_queue                        = true
  content_based_deduplication       = true
  deduplication_scope               = "messageGroup"
  fifo_throughput_limit             = "perMessageGroupId"
  max_message_size                  = 1048576
  kms_master_key_id                 = "alias/aws/sqs"
  kms_data_key_reuse_period_seconds = var.changed ? 900 : 300
}

resource "aws_sqs_queue_policy" "orders" {
  queue_url = aws_sqs_queue.orders.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { Service = "sns.amazonaws.com" }
      Action    = "sqs:SendMessage"
      Resource  = aws_sqs_queue.orders.arn
      Condition = { ArnEquals = { "aws:SourceArn" = aws_sns_topic.news.arn } }
    }]
  })
}

resource "aws_sns_topic" "news" {
  name              = "shop-news"
  display_name      = var.changed ? null : "News"
  kms_master_key_id = var.changed ? null : "alias/aws/sns"
  signature_version = 2
  tracing_config    = "PassThrough"
  delivery_policy = jsonencode({
    http = {
      disableSubscriptionOverrides = false
      defaultThrottlePolicy        = { maxReceivesPerSecond = 5 }
      defaultHealthyRetryPolicy = {
        backoffFunction    = "linear"
        minDelayTarget     = 5
        maxDelayTarget     = 60
        numRetries         = 6
        numNoDelayRetries  = 0
        numMinDelayRetries = 1
        numMaxDelayRetries = 1
      }
    }
  })
}

resource "aws_sns_topic_policy" "news" {
  arn = aws_sns_topic.news.arn
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "Rules"
      Effect    = "Allow"
      Principal = { Service = "events.amazonaws.com" }
      Action    = "sns:Publish"
      Resource  = aws_sns_topic.news.arn
    }]
  })
}

resource "aws_sns_topic" "payments" {
  name                        = "shop-payments.fifo"
  fifo_topic                  = true
  fifo_throughput_scope       = "MessageGroup"
  content_based_deduplication = true
  archive_policy              = var.changed ? "{}" : jsonencode({ MessageRetentionPeriod = "3" })
}

resource "aws_sns_topic_subscription" "orders" {
  topic_arn            = aws_sns_topic.news.arn
  protocol             = "sqs"
  endpoint             = aws_sqs_queue.orders.arn
  raw_message_delivery = !var.changed
  filter_policy_scope  = var.changed ? "MessageAttributes" : "MessageBody"
  filter_policy        = var.changed ? jsonencode({ type = ["order"] }) : jsonencode({ cart = { items = [{ numeric = [">", 0] }] } })
  redrive_policy       = var.changed ? null : jsonencode({ deadLetterTargetArn = aws_sqs_queue.dead.arn })
}

resource "aws_sns_topic_subscription" "payments" {
  topic_arn     = aws_sns_topic.payments.arn
  protocol      = "sqs"
  endpoint      = aws_sqs_queue.payments.arn
  filter_policy = var.changed ? null : jsonencode({ currency = ["EUR"] })
}

resource "aws_sns_sms_preferences" "shop" {
  default_sender_id = "Tea"
  default_sms_type  = "Promotional"
}

resource "aws_sns_platform_application" "android" {
  name                = "shop-android"
  platform            = "GCM"
  platform_credential = "placeholder"
}

data "aws_sqs_queue" "orders" { name = aws_sqs_queue.orders.name }
data "aws_sns_topic" "news" { name = aws_sns_topic.news.name }

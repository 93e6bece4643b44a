# Delivery streams from a stream and from a topic, and mappings of a queue and of a stream.
variable "changed" { default = false }

locals {
  function = "arn:aws:lambda:us-east-1:000000000000:function:enrich"
  bucket   = "arn:aws:s3:::lake"
}

resource "aws_kinesis_stream" "readings" {
  name        = "readings"
  shard_count = 1
}

# The provider would wait minutes for a queue of its own.
data "aws_sqs_queue" "jobs" { name = "connectors-jobs" }

resource "aws_sns_topic" "failures" { name = "connectors-failures" }

resource "aws_iam_role" "firehose" {
  name = "connectors-firehose"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "firehose.amazonaws.com" } }]
  })
}

resource "aws_kinesis_firehose_delivery_stream" "readings" {
  name        = "readings"
  destination = "extended_s3"
  tags        = { team = var.changed ? "data" : "web" }

  kinesis_source_configuration {
    kinesis_stream_arn = aws_kinesis_stream.readings.arn
    role_arn           = aws_iam_role.firehose.arn
  }

  extended_s3_configuration {
    role_arn            = aws_iam_role.firehose.arn
    bucket_arn          = local.bucket
    prefix              = "readings/!{partitionKeyFromQuery:sensor}/!{timestamp:yyyy}/"
    error_output_prefix = "errors/!{firehose:error-output-type}/"
    compression_format  = "GZIP"
    buffering_size      = 64
    buffering_interval  = var.changed ? 120 : 60

    dynamic_partitioning_configuration { enabled = true }

    processing_configuration {
      enabled = true
      processors {
        type = "Lambda"
        parameters {
          parameter_name  = "LambdaArn"
          parameter_value = local.function
        }
      }
      processors {
        type = "MetadataExtraction"
        parameters {
          parameter_name  = "JsonParsingEngine"
          parameter_value = "JQ-1.6"
        }
        parameters {
          parameter_name  = "MetadataExtractionQuery"
          parameter_value = "{sensor: .sensor}"
        }
      }
    }
  }
}

# Only what is required, so that every default is compared.
resource "aws_kinesis_firehose_delivery_stream" "failures" {
  name        = "failures"
  destination = "extended_s3"

  extended_s3_configuration {
    role_arn   = aws_iam_role.firehose.arn
    bucket_arn = local.bucket
  }
}

# It gets no records, so its address is never called.
resource "aws_kinesis_firehose_delivery_stream" "logs" {
  name        = "logs"
  destination = "http_endpoint"

  http_endpoint_configuration {
    url            = replace(var.endpoints[0], "http:", "https:")
    name           = "collector"
    access_key     = "the-key-of-the-collector"
    role_arn       = aws_iam_role.firehose.arn
    retry_duration = var.changed ? 60 : 300

    s3_configuration {
      role_arn   = aws_iam_role.firehose.arn
      bucket_arn = local.bucket
    }
  }
}

resource "aws_sns_topic_subscription" "failures" {
  topic_arn             = aws_sns_topic.failures.arn
  protocol              = "firehose"
  endpoint              = aws_kinesis_firehose_delivery_stream.failures.arn
  subscription_role_arn = aws_iam_role.firehose.arn
}

resource "aws_lambda_event_source_mapping" "jobs" {
  event_source_arn                   = data.aws_sqs_queue.jobs.arn
  function_name                      = local.function
  enabled                            = !var.changed
  batch_size                         = var.changed ? 50 : 20
  maximum_batching_window_in_seconds = 1
  function_response_types            = ["ReportBatchItemFailures"]

  scaling_config { maximum_concurrency = 5 }

  filter_criteria {
    filter { pattern = jsonencode({ body = { kind = ["resize"] } }) }
  }
}

resource "aws_lambda_event_source_mapping" "readings" {
  event_source_arn               = aws_kinesis_stream.readings.arn
  function_name                  = local.function
  starting_position              = "TRIM_HORIZON"
  parallelization_factor         = var.changed ? 4 : 2
  maximum_retry_attempts         = 3
  bisect_batch_on_function_error = true
  tags                           = { team = var.changed ? "data" : "web" }

  destination_config {
    on_failure { destination_arn = aws_sns_topic.failures.arn }
  }
}

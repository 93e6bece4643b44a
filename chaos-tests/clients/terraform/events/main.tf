# A bus, rules and schedules for the queue "stack", which the test creates.
variable "changed" { default = false }

data "aws_sqs_queue" "stack" { name = "stack" }

resource "aws_iam_role" "stack" {
  name = "stack"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "scheduler.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy" "send" {
  role = aws_iam_role.stack.name
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sqs:SendMessage", Resource = data.aws_sqs_queue.stack.arn }]
  })
}

resource "aws_cloudwatch_event_bus" "stack" {
  name        = "stack"
  description = var.changed ? null : "Sales"
  tags        = var.changed ? {} : { team = "shop" }
}

resource "aws_cloudwatch_event_permission" "neighbour" {
  event_bus_name = aws_cloudwatch_event_bus.stack.name
  principal      = "111111111111"
  statement_id   = "neighbour"
}

resource "aws_cloudwatch_event_rule" "large" {
  name           = "large"
  event_bus_name = aws_cloudwatch_event_bus.stack.name
  event_pattern  = jsonencode({ detail = { total = [{ numeric = [">", var.changed ? 200 : 100] }] } })
}

resource "aws_cloudwatch_event_target" "large" {
  rule           = aws_cloudwatch_event_rule.large.name
  event_bus_name = aws_cloudwatch_event_bus.stack.name
  arn            = data.aws_sqs_queue.stack.arn
  input_transformer {
    input_paths    = { total = "$.detail.total" }
    input_template = "{\"sum\": <total>}"
  }
  retry_policy {
    maximum_event_age_in_seconds = 600
    maximum_retry_attempts       = var.changed ? 0 : 3
  }
}

resource "aws_cloudwatch_event_rule" "nightly" {
  name                = "stack-nightly"
  schedule_expression = "cron(0 2 * * ? *)"
  state               = var.changed ? "DISABLED" : "ENABLED"
}

resource "aws_scheduler_schedule_group" "stack" {
  name = "stack"
  tags = var.changed ? {} : { team = "shop" }
}

resource "aws_scheduler_schedule" "daily" {
  depends_on                   = [aws_iam_role_policy.send]
  name                         = "daily"
  group_name                   = aws_scheduler_schedule_group.stack.name
  schedule_expression          = var.changed ? "cron(0 2 * * ? *)" : "rate(1 day)"
  schedule_expression_timezone = "Europe/Oslo"
  start_date                   = var.changed ? "2090-01-01T00:00:00Z" : null
  flexible_time_window { mode = "OFF" }
  target {
    arn      = data.aws_sqs_queue.stack.arn
    role_arn = aws_iam_role.stack.arn
    input    = "daily"
  }
}

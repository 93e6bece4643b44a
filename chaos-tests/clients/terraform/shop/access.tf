# Who may use the shop's queues and topics. TerraformTest lists the permissions that this gives the worker.
resource "aws_iam_user" "worker" {
  name                 = "worker"
  path                 = var.changed ? "/shop/" : "/"
  permissions_boundary = aws_iam_policy.boundary.arn
  tags                 = var.changed ? { tier = "gold" } : { cost = "shop" }
}

resource "aws_iam_access_key" "worker" {
  user = aws_iam_user.worker.name
}

resource "aws_iam_access_key" "spare" {
  user   = aws_iam_user.worker.name
  status = var.changed ? "Active" : "Inactive"
}

resource "aws_iam_policy" "boundary" {
  name = "boundary"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", NotAction = "sns:ListTopics", Resource = "*" }]
  })
}

data "aws_iam_policy_document" "consume" {
  statement {
    actions   = concat(["sqs:ReceiveMessage", "sqs:DeleteMessage"], var.changed ? ["sqs:PurgeQueue"] : [])
    resources = [aws_sqs_queue.orders.arn]
  }
  statement {
    actions   = ["s3:GetObject"]
    resources = ["arn:aws:s3:::receipts/*"]
  }
}

resource "aws_iam_policy" "consume" {
  name        = "consume"
  path        = "/shop/"
  description = "Takes orders & reads <receipts>"
  policy      = data.aws_iam_policy_document.consume.json
  tags        = var.changed ? { tier = "gold" } : { cost = "shop" }
}

resource "aws_iam_user_policy_attachment" "consume" {
  user       = aws_iam_user.worker.name
  policy_arn = aws_iam_policy.consume.arn
}

resource "aws_iam_user_policy" "assume" {
  name = "assume"
  user = aws_iam_user.worker.name
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Resource = aws_iam_role.reporting.arn }]
  })
}

resource "aws_iam_group" "publishers" {
  name = "publishers"
  path = var.changed ? "/shop/" : "/"
}

resource "aws_iam_group_policy" "publish" {
  name  = "publish"
  group = aws_iam_group.publishers.name
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = ["sns:Publish", "sns:ListTopics"], Resource = "*" }]
  })
}

resource "aws_iam_group_policy_attachment" "logs" {
  group      = aws_iam_group.publishers.name
  policy_arn = "arn:aws:iam::aws:policy/CloudWatchLogsFullAccess"
}

resource "aws_iam_user_group_membership" "worker" {
  user   = aws_iam_user.worker.name
  groups = [aws_iam_group.publishers.name]
}

resource "aws_iam_user" "intern" {
  name          = var.changed ? "trainee" : "intern"
  force_destroy = true
}

data "aws_caller_identity" "current" {}
data "aws_iam_policy" "read_queues" { name = "AmazonSQSReadOnlyAccess" }

resource "aws_iam_role" "reporting" {
  name                 = "reporting"
  description          = var.changed ? "Counts orders" : null
  max_session_duration = var.changed ? 7200 : 3600
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { AWS = "arn:aws:iam::${data.aws_caller_identity.current.account_id}:root" }
    }]
  })
}

resource "aws_iam_role_policy_attachment" "reporting" {
  role       = aws_iam_role.reporting.name
  policy_arn = data.aws_iam_policy.read_queues.arn
}

resource "aws_iam_openid_connect_provider" "pods" {
  url             = "https://issuer.invalid/shop"
  client_id_list  = var.changed ? ["tern"] : ["sts.amazonaws.com"]
  thumbprint_list = [sha1(var.changed ? "second" : "first")]
}

resource "aws_iam_role" "function" {
  name_prefix          = "function-"
  path                 = "/service-role/"
  permissions_boundary = var.changed ? null : aws_iam_policy.boundary.arn
  tags                 = var.changed ? { tier = "gold" } : { cost = "shop" }
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = var.changed ? "sts:AssumeRoleWithWebIdentity" : "sts:AssumeRole"
      Principal = var.changed ? { Federated = aws_iam_openid_connect_provider.pods.arn } : { Service = "lambda.amazonaws.com" }
    }]
  })
}

# The provider attaches these in parallel.
resource "aws_iam_role_policy_attachment" "function" {
  for_each = toset([
    "service-role/AWSLambdaBasicExecutionRole",
    "service-role/AWSLambdaSQSQueueExecutionRole",
    "service-role/AWSLambdaVPCAccessExecutionRole",
    "AWSXRayDaemonWriteAccess",
    "AmazonKinesisReadOnlyAccess",
    "AmazonS3ReadOnlyAccess",
    "AmazonSNSFullAccess",
  ])
  role       = aws_iam_role.function.name
  policy_arn = "arn:aws:iam::aws:policy/${each.key}"
}

resource "aws_iam_role_policy" "function" {
  role   = aws_iam_role.function.id
  policy = data.aws_iam_policy_document.consume.json
}

output "key" { value = aws_iam_access_key.worker.id }
output "secret" {
  value     = aws_iam_access_key.worker.secret
  sensitive = true
}

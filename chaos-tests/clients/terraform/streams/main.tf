# A stream with a fan-out consumer, and the lease table that KCL 3 would create for it.
resource "aws_kinesis_stream" "clicks" {
  name                = "clicks"
  shard_count         = 2
  retention_period    = 48
  shard_level_metrics = ["IncomingBytes"]
  stream_mode_details {
    stream_mode = "PROVISIONED"
  }
}

resource "aws_kinesis_stream_consumer" "analytics" {
  name       = "analytics"
  stream_arn = aws_kinesis_stream.clicks.arn
}

resource "aws_dynamodb_table" "leases" {
  name         = "analytics"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "leaseKey"
  attribute {
    name = "leaseKey"
    type = "S"
  }
  attribute {
    name = "leaseOwner"
    type = "S"
  }
  global_secondary_index {
    name            = "LeaseOwnerToLeaseKeyIndex"
    hash_key        = "leaseOwner"
    range_key       = "leaseKey"
    projection_type = "KEYS_ONLY"
  }
}

# The table of locks that Spring's Kinesis binder uses.
resource "aws_dynamodb_table" "locks" {
  name           = "locks"
  hash_key       = "lockKey"
  read_capacity  = 1
  write_capacity = 1
  attribute {
    name = "lockKey"
    type = "S"
  }
  ttl {
    attribute_name = "expireAt"
    enabled        = true
  }
}

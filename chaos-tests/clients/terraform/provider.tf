# The provider comes from a filesystem mirror, which has it under this name.
terraform {
  required_providers {
    aws = { source = "registry.terraform.io/hashicorp/aws" }
  }
}

variable "endpoints" { type = list(string) }

# Each service has another node, so that one node must know at once what another has created.
provider "aws" {
  region                  = "us-east-1"
  skip_metadata_api_check = true
  max_retries             = 5
  endpoints {
    iam        = var.endpoints[0]
    sqs        = var.endpoints[1]
    sns        = var.endpoints[2]
    sts        = var.endpoints[2]
    kinesis    = var.endpoints[0]
    dynamodb   = var.endpoints[1]
    firehose   = var.endpoints[1]
    lambda     = var.endpoints[2]
    kms        = var.endpoints[0]
    cloudwatch = var.endpoints[0]
    events     = var.endpoints[1]
    scheduler  = var.endpoints[2]
  }
  default_tags {
    tags = { owner = "tests" }
  }
}

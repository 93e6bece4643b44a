# Terraform with its provider for AWS, from the folder that TERRAFORM_PLUGINS names.
tern serve
page docs/clients.md
block terraform >main.tf
export CHECKPOINT_DISABLE=1
terraform init -plugin-dir "$TERRAFORM_PLUGINS"
terraform apply -auto-approve
tern queue list | grep orders

export AWS_ACCESS_KEY_ID=dummy AWS_SECRET_ACCESS_KEY=dummy AWS_DEFAULT_REGION=us-east-1
page docs/iam.md
run the-iam-api
says SecretAccessKey

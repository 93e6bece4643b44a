# Terraform with its provider for AWS, from the folder that TERRAFORM_PLUGINS names.
tern serve
page docs/clients.md
block terraform >main.tf
export CHECKPOINT_DISABLE=1
terraform init -plugin-dir "$TERRAFORM_PLUGINS"
terraform apply -auto-approve
tern queue list | grep orders

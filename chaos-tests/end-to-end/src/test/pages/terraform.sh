# OpenTofu with the AWS provider, which WalksTest has linked into this folder.
tern serve
page docs/start/clients.md
block terraform >main.tf
# The provider's address is that of its folder.
sed '/^}/q' "$root/chaos-tests/clients/terraform/provider.tf" >versions.tf
export CHECKPOINT_DISABLE=1
./tofu init -plugin-dir "$(readlink plugins)"
./tofu apply -auto-approve
tern queue list | grep orders

export AWS_ACCESS_KEY_ID=dummy AWS_SECRET_ACCESS_KEY=dummy AWS_DEFAULT_REGION=us-east-1
page docs/security/iam.md
run the-iam-api
says SecretAccessKey

# A verified backup every six hours, kept for a week; see docs/operation/backup.md.
# The Secret has the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
backup:
  enabled: true
  schedule: "17 */6 * * *"
  keep: 28
  maxAge: 8h
  bucket: https://s3.eu-west-1.amazonaws.com/my-bucket/tern
  region: eu-west-1
  secret: tern-backup-bucket
# For the alert TernBackupOverdue. It needs the Prometheus Operator.
prometheusRule:
  enabled: true

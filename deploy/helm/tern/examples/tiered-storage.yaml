# Streams keep six hours of records on the nodes' disks, and older ones in a bucket; see docs/streams/tiered-storage.md.
# The Secret's key "credentials" has the lines AWS_ACCESS_KEY_ID=... and AWS_SECRET_ACCESS_KEY=...:
#   kubectl create secret generic tern-bucket --from-file=credentials
options:
  tier-bucket: https://s3.eu-west-1.amazonaws.com/my-bucket/tern
  tier-region: eu-west-1
  tier-local-retention: 6h
secretOptions:
  tier-credentials-file: {secret: tern-bucket, key: credentials}

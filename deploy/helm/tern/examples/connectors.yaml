# A stream that Firehose archives in a bucket, a queue that invokes a function, and a webhook that feeds the queue.
definitions:
  queues:
    orders: {}
  streams:
    clicks: {shards: 2}
  deliveryStreams:
    click-archive:
      stream: clicks
      ExtendedS3DestinationConfiguration: {BucketARN: "arn:aws:s3:::archive", CompressionFormat: GZIP}
  mappings:
    - {queue: orders, function: bill}
  webhooks:
    shop: {queue: orders, tokenFile: /etc/tern/keys/shop-webhook/token}
definitionSecrets: [shop-webhook]
options:
  firehose-store: https://s3.eu-west-1.amazonaws.com
  firehose-store-buckets: archive
  lambda-url: https://lambda.eu-west-1.amazonaws.com
  delivery-region: eu-west-1
secretOptions:
  delivery-credentials-file: {secret: tern-deliveries, key: credentials}

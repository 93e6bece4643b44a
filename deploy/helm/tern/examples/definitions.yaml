# Creates queues, topics and streams together with the cluster, delivers email, and signs notifications with your own key.
definitions:
  queues:
    orders:
      attributes: {VisibilityTimeout: 60, MessageRetentionPeriod: 1209600}
      deadLetters: {queue: failed, maxReceives: 5}
      tags: {team: tea}
    failed: {}
    bookings.fifo:
      attributes: {ContentBasedDeduplication: true}
  topics:
    new-orders:
      attributes: {DisplayName: Orders}
      subscriptions:
        - queue: orders
          attributes: {RawMessageDelivery: true}
  streams:
    clicks:
      shards: 2
      retentionHours: 168
      tags: {team: web}
      consumers: [analytics]
    sensors: {mode: on-demand, maxRecordSizeKiB: 2048}
options:
  base-url: https://queues.example.org
  smtp-host: mail.example.org
  smtp-from: queues@example.org
  smtp-user: queues
  snapshot-log-bytes: 134217728
secretOptions:
  smtp-password: {secret: mail, key: password}
  signing-key: {secret: tern-signing, key: tls.key}
  signing-certificate: {secret: tern-signing, key: tls.crt}

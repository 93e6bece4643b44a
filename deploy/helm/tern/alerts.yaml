# The alerts of the PrometheusRule. The chart replaces NODES with the labels of this release's nodes.
# Each alert has a runbook in docs/operations.md. The most urgent come first, as in the overview.
- alert: TernNoLeader
  # If no node is running, there are no metrics.
  expr: sum(tern_partitions_led{NODES}) < max(tern_partitions_defined{NODES}) or absent(tern_partitions_led{NODES})
  for: 2m
  labels: {severity: critical}
  annotations:
    summary: At least one partition has no leader, so its queues cannot accept or deliver messages.
- alert: TernNodeAway
  # A pod without an address has no "up" series. The other nodes report it as unreachable, for five minutes.
  expr: >-
    up{NODES} == 0
    or min_over_time(max(tern_nodes_known{NODES} - tern_nodes_reached{NODES})[2m:30s]) > 0
  for: 3m
  labels: {severity: warning}
  annotations:
    summary: >-
      {{ with or $labels.pod $labels.instance }}Node {{ . }} is not responding.{{ else }}Number of
      unreachable nodes: {{ $value }}.{{ end }} If another node fails, queues may become unavailable.
- alert: TernReplicasDiffer
  expr: max(tern_replicas_differing{NODES}) > 0
  labels: {severity: critical}
  annotations:
    summary: Replicas of a partition have applied the same log entries but hold different data.
- alert: TernNodeStalled
  expr: tern_node_stalled{NODES} > 0
  for: 1m
  labels: {severity: warning}
  annotations:
    summary: Node {{ or $labels.pod $labels.instance }} is stuck, unreachable or much slower than the others.
- alert: TernReplicaStalled
  expr: tern_replicas_stalled{NODES} > 0
  labels: {severity: warning}
  annotations:
    summary: A replica on {{ or $labels.pod $labels.instance }} has stopped following its partition.
- alert: TernSegmentDamaged
  expr: sum without (partition) (tern_segment_damaged_files{NODES}) > 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: A file with records of a stream is damaged on {{ or $labels.pod $labels.instance }} and has not been repaired.
- alert: TernRequestsRefused
  expr: sum(rate(tern_requests_seconds_count{NODES,error="ServiceUnavailable"}[2m])) > 0
  for: 2m
  labels: {severity: critical}
  annotations:
    summary: Requests have been failing with ServiceUnavailable for longer than a leader election takes.
- alert: TernBacklogThrottled
  expr: max by (reason, account, resource) (tern_backlog_throttled{NODES}) > 0
  labels: {severity: warning}
  annotations:
    summary: New messages are throttled for the {{ $labels.resource }} of account {{ $labels.account }}.
- alert: TernMessagesExpiring
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernMessagesExpiring"}) > 0
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} is losing messages to its retention period, or soon will.
- alert: TernMessagesExpired
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernMessagesExpired"}) > 0
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} has lost messages to its retention period in the last hour.
- alert: TernNotificationsLost
  expr: >-
    sum(increase(sns_number_of_notifications_dropped_total{NODES}[10m]))
    + sum(increase(sns_number_of_notifications_failed_to_redrive_to_dlq_total{NODES}[10m]) or vector(0)) > 0
  labels: {severity: warning}
  annotations:
    summary: Notifications were lost, because they could not be delivered and no dead-letter queue accepted them.
- alert: TernRecordsDiscarded
  # A series may begin with a loss, which increase() does not see.
  expr: >-
    sum by (kind, account, connector) (increase(tern_connector_discarded_records_total{NODES}[10m])) > 0
    or sum by (kind, account, connector) (tern_connector_discarded_records_total{NODES}
    unless tern_connector_discarded_records_total{NODES} offset 10m) > 0
  labels: {severity: warning}
  annotations:
    summary: >-
      The {{ reReplaceAll "_" " " $labels.kind }} {{ $labels.connector }} has lost
      {{ if eq $labels.kind "schedule_group" }}occurrences{{ else if eq $labels.kind "rule" }}events{{ else if eq $labels.kind "alarm" }}notifications{{ else }}records{{ end }}.
- alert: TernClusterPaused
  expr: max(tern_cluster_paused{NODES}) > 0
  labels: {severity: warning}
  annotations:
    summary: The cluster was restored, and sends nothing until you run "tern cluster resume".
- alert: TernDestinationFailing
  expr: max by (destination, cause) (sns_destination_failing{NODES}) > 0
  for: 1m
  labels: {severity: warning}
  annotations:
    summary: Notifications for {{ $labels.destination }} are waiting, because its calls fail with {{ $labels.cause }}.
- alert: TernDestinationThrottled
  expr: max by (destination) (sns_destination_throttled{NODES}) > 0
  for: 1m
  labels: {severity: warning}
  annotations:
    summary: Notifications for {{ $labels.destination }} are waiting for a rate limit.
- alert: TernResourceFailing
  expr: max by (type, resource) (tern_resource_failing{NODES}) > 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: >-
      Resource {{ $labels.resource }} is failing.
      {{- if eq $labels.type "AWS::Scheduler::ScheduleGroup" }} "tern schedule list --failing" names its schedules.{{ end }}
- alert: TernMappingFailing
  expr: max by (region, account, mapping) (lambda_mapping_failing{NODES}) > 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: Event source mapping {{ $labels.mapping }} keeps failing.
- alert: TernLinkFailing
  expr: max by (remote, link) (tern_link_failing{NODES}) > 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: Link {{ $labels.link }} cannot move its messages. They wait in its source.
- alert: TernFirehoseFailing
  expr: max by (region, account, delivery_stream) (firehose_failing{NODES}) > 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: Delivery stream {{ $labels.delivery_stream }} is failing. Its records wait, and are lost when they expire.
- alert: TernDeadLetters
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernDeadLetters"}) > 0
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} has new dead letters.
- alert: TernQueuePaused
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernQueuePaused"}) > 0
  for: 1h
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} is paused, and messages have waited in it for an hour.
- alert: TernMovesWaiting
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernMovesWaiting"}) > 0
  labels: {severity: warning}
  annotations:
    summary: Dead letters or a redrive cannot leave queue {{ $labels.queue }}.
- alert: TernGroupBlocked
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernGroupBlocked"}) > 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} has a blocked message group. "tern overview" names the group and its message.
- alert: TernPoisonMessage
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernPoisonMessage"}) > 0
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} has a message that keeps coming back. "tern overview" names it.
- alert: TernInFlightLimit
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernInFlightLimit"}) > 0
  for: 2m
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} is close to its limit of messages in flight, at which receives stop.
- alert: TernNoConsumers
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernNoConsumers"}) > 0
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} has waiting messages and no active consumers.
- alert: TernConsumersBehind
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernConsumersBehind"}) > 0
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} gets messages faster than its consumers delete them.
- alert: TernMessagesOld
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernMessagesOld"}) > 0
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} has messages that are older than half its retention period.
- alert: TernDeadLetterQueueMissing
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernDeadLetterQueueMissing"}) > 0
  for: 2m
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} uses a dead-letter queue that does not exist.
- alert: TernRedriveFailed
  expr: max by (account, queue) (tern_queue_condition{NODES,condition="TernRedriveFailed"}) > 0
  labels: {severity: warning}
  annotations:
    summary: Queue {{ $labels.queue }} has a failed redrive.
- alert: TernFault
  # An operation's first failure creates its series, so increase() does not see it.
  expr: >-
    sum by (operation) (increase(tern_requests_seconds_count{NODES,error="InternalFailure"}[10m])) > 0
    or sum by (operation) (tern_requests_seconds_count{NODES,error="InternalFailure"}
    unless tern_requests_seconds_count{NODES,error="InternalFailure"} offset 10m) > 0
  labels: {severity: warning}
  annotations:
    summary: "{{ $labels.operation }} failed because of an internal error in Tern."
- alert: TernWebhookRejects
  expr: sum by (account, webhook) (increase(tern_webhook_rejected_total{NODES}[10m])) > 0
  labels: {severity: warning}
  annotations:
    summary: Webhook {{ $labels.webhook }} has rejected requests that had the right token.
- alert: TernSchedulesLate
  expr: tern_timer_late_seconds{NODES} > 60
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: Schedules are more than a minute late.
- alert: TernMetricsDropped
  expr: increase(cloudwatch_dropped_points_no_room_total{NODES}[10m]) > 0
  labels: {severity: warning}
  annotations:
    summary: CloudWatch metric data has been dropped.
- alert: TernDiskFillsUp
  expr: tern_disk_free_bytes{NODES} / tern_disk_size_bytes{NODES} < 0.2
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: The disk of {{ or $labels.pod $labels.instance }} is nearly full. A node exits when it runs out of disk space.
- alert: TernStreamQuotaFillsUp
  expr: tern_stream_quota_used_bytes{NODES} / tern_stream_quota_bytes{NODES} > 0.8
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: Streams use most of their disk quota on {{ or $labels.pod $labels.instance }}. At the quota, new records are rejected.
- alert: TernTierFailing
  expr: tern_tier_failing{NODES} > 0
  for: 1m
  labels: {severity: warning}
  annotations:
    summary: Node {{ or $labels.pod $labels.instance }} cannot use the bucket of tiered storage. Old records may be unreadable, and new ones fill the disk quota.
- alert: TernStreamReaderBehind
  expr: max by (region, account, stream) (kinesis_iterator_age_ratio{NODES}) > 0.8
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: A consumer of stream {{ $labels.stream }} is reading records that will soon expire.
- alert: TernApplicationBehind
  expr: max by (region, account, stream, application) (kinesis_application_lag_ratio{NODES}) > 0.5
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: Application {{ $labels.application }} is behind by more than half the retention period of stream {{ $labels.stream }}.
- alert: TernConnectorBehind
  expr: max by (kind, account, connector) (tern_connector_retention_ratio{NODES}) > 0.5
  for: 1m
  labels: {severity: warning}
  annotations:
    summary: The {{ $labels.kind }} {{ $labels.connector }} is behind by more than half the retention period.
- alert: TernPartitionSaturated
  expr: max by (partition, account, resource) (tern_partition_busy_ratio{NODES}) > 0.7
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: >-
      Partition {{ $labels.partition }} is near its maximum throughput, mostly because of {{ $labels.resource }}.
      Use batches, move a queue that Tern does not move by itself, or divide the traffic.
- alert: TernAccountAtLimit
  expr: max by (account) (tern_account_limit_ratio{NODES}) > 0.99
  labels: {severity: warning}
  annotations:
    summary: The account {{ $labels.account }} has reached one of its limits.
- alert: TernLinkLoop
  expr: max by (remote, link) (tern_link_looping{NODES}) > 0
  labels: {severity: warning}
  annotations:
    summary: Link {{ $labels.link }} is part of a loop, and holds messages back.
- alert: TernStreamStuck
  expr: max by (region, account, stream) (kinesis_stream_updating{NODES}) > 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: A change of stream {{ $labels.stream }} is not finishing. Writes to shards that it replaces may fail.
- alert: TernMemoryFillsUp
  expr: tern_index_bytes{NODES} / tern_index_limit_bytes{NODES} > 0.8
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: The memory of {{ or $labels.pod $labels.instance }} is nearly full. When it is full, new queues and other definitions are rejected. The command tern overview names what takes the most.
- alert: TernDiskSlow
  expr: max without (partition) (tern_raft_flush_p99_seconds{NODES}) > 0.5
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: The disk of {{ or $labels.pod $labels.instance }} is slow to write the Raft log, which increases send latency.
- alert: TernLeadersChange
  expr: max by (partition) (changes(tern_raft_term{NODES}[15m])) > 5
  labels: {severity: warning}
  annotations:
    summary: Partition {{ $labels.partition }} keeps electing new leaders. Its queues pause during each election.
- alert: TernMasterKeyUnusable
  expr: tern_master_key_usable{NODES} == 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: Node {{ or $labels.pod $labels.instance }} cannot use its master key, and would fail to restart.
- alert: TernBackupOverdue
  # The age is infinite before the first backup, and so is the maximum without a schedule.
  expr: min(tern_backup_age_seconds{NODES}) > min(tern_backup_max_age_seconds{NODES})
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: No backup has succeeded within the maximum age that the backup schedule sets.
- alert: TernLogArchiveBehind
  expr: min(tern_log_reader_behind_seconds{NODES}) > 60
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: A log archive is more than a minute behind, so the latest changes could not be restored.
- alert: TernLogArchiveGap
  expr: max(tern_log_reader_gaps{NODES}) > 0
  labels: {severity: warning}
  annotations:
    summary: A log archive has a gap, and the times in it cannot be restored.
- alert: TernCertificateEnds
  expr: tern_certificate_expiry_seconds{NODES} < 7 * 86400
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: A certificate of {{ or $labels.pod $labels.instance }} expires within a week. After that, new connections fail.
- alert: TernReplicasMissing
  expr: max(tern_partitions_lacking_replicas{NODES}) > 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: Partitions have fewer replicas than the setting, so they survive fewer failures.
- alert: TernOptionsDiffer
  expr: max(tern_shared_options_digest{NODES}) != min(tern_shared_options_digest{NODES})
  for: 30m
  labels: {severity: warning}
  annotations:
    summary: The nodes differ in an option that must be the same on all of them.
- alert: TernZoneHoldsMajority
  expr: max(tern_majority_zones{NODES}) > 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: One zone holds a majority of some partition's replicas, so its loss would stop queues.
- alert: TernNoRoomForLostNode
  expr: max(tern_nodes_irreplaceable{NODES}) > 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: The cluster could not absorb the loss of a node, because the other nodes have too little room for its replicas.
- alert: TernOpen
  expr: min(tern_access_mode{NODES}) < 2
  for: 10m
  labels: {severity: info}
  annotations:
    summary: The cluster does not require authentication. Anyone who can reach it has full access.

# Alerts whose causes a test cannot bring about or wait for, each with figures that must fire it; promtool reads this.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - series: tern_requests_seconds_count{job="tern",operation="SendMessage",error="InternalFailure"}
        values: _ _ 1 1
      - series: tern_disk_free_bytes{job="tern",instance="n1"}
        values: 10x20
      - series: tern_disk_size_bytes{job="tern",instance="n1"}
        values: 100x20
      - series: tern_stream_quota_used_bytes{job="tern",instance="n1"}
        values: 90x20
      - series: tern_stream_quota_bytes{job="tern",instance="n1"}
        values: 100x20
      - series: tern_tier_failing{job="tern",instance="n1"}
        values: 1x20
      - series: tern_tier_failing{job="tern",instance="n2"}
        values: 0 0 1 0x17
      - series: tern_webhook_rejected_total{job="tern",instance="n1",account="000000000000",webhook="uploads"}
        values: 0 0 1x18
      - series: tern_timer_late_seconds{job="tern",instance="n1"}
        values: 90x20
      - series: tern_link_failing{job="tern",instance="n1",remote="west",link="orders"}
        values: 1x20
      - series: tern_account_limit_ratio{job="tern",instance="n1",account="111111111111",account_name="shop"}
        values: 0 1x20
      - series: tern_link_looping{job="tern",instance="n1",remote="west",link="round"}
        values: 0 1x20
      - series: sns_destination_failing{job="tern",instance="n1",destination="sms",cause="401"}
        values: 1x20
      - series: sns_destination_throttled{job="tern",instance="n1",destination="sms"}
        values: 1x20
      - series: tern_node_stalled{job="tern",instance="n1"}
        values: 1x20
      - series: tern_segment_damaged_files{job="tern",instance="n1",partition="1"}
        values: 1x20
      - series: tern_index_bytes{job="tern",instance="n1"}
        values: 90x20
      - series: tern_index_limit_bytes{job="tern",instance="n1"}
        values: 100x20
      - series: tern_raft_flush_p99_seconds{job="tern",instance="n1",partition="1"}
        values: 0.9x20
      - series: tern_raft_flush_p99_seconds{job="tern",instance="n1",partition="2"}
        values: 0.1x20
      - series: tern_raft_term{job="tern",instance="n1",partition="3"}
        values: 1+1x20
      - series: cloudwatch_dropped_points_no_room_total{job="tern",instance="n1"}
        values: 0 1x20
      - series: tern_replicas_stalled{job="tern",instance="n1"}
        values: 0 1x20
      - series: tern_replicas_differing{job="tern",instance="n1"}
        values: 0 1x20
    alert_rule_test:
      - alertname: TernReplicaStalled
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: A replica on n1 has stopped following its partition.
      - alertname: TernReplicasDiffer
        eval_time: 0m
      - alertname: TernReplicasDiffer
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: Replicas of a partition have applied the same log entries but hold different data.
      - alertname: TernWebhookRejects
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, account: "000000000000", webhook: uploads}
            exp_annotations: {summary: Webhook uploads has rejected requests that had the right token.}
      - alertname: TernWebhookRejects
        eval_time: 15m
      - alertname: TernMetricsDropped
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations: {summary: CloudWatch metric data has been dropped.}
      - alertname: TernSchedulesLate
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations: {summary: Schedules are more than a minute late.}
      - alertname: TernFault
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, operation: SendMessage}
            exp_annotations: {summary: SendMessage failed because of an internal error in Tern.}
      - alertname: TernDiskFillsUp
        eval_time: 4m
      - alertname: TernDiskFillsUp
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: The disk of n1 is nearly full. A node exits when it runs out of disk space.
      - alertname: TernStreamQuotaFillsUp
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: Streams use most of their disk quota on n1. At the quota, new records are rejected.
      - alertname: TernTierFailing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: Node n1 cannot use the bucket of tiered storage. Old records may be unreadable, and new ones fill the disk quota.
      - alertname: TernLinkFailing
        eval_time: 4m
      - alertname: TernLinkFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, remote: west, link: orders}
            exp_annotations:
              summary: Link orders cannot move its messages. They wait in its source.
      - alertname: TernDestinationFailing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, destination: sms, cause: "401"}
            exp_annotations:
              summary: Notifications for sms are waiting, because its calls fail with 401.
      - alertname: TernDestinationThrottled
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, destination: sms}
            exp_annotations:
              summary: Notifications for sms are waiting for a rate limit.
      - alertname: TernAccountAtLimit
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, account: "111111111111"}
            exp_annotations:
              summary: The account 111111111111 has reached one of its limits.
      - alertname: TernLinkLoop
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, remote: west, link: round}
            exp_annotations:
              summary: Link round is part of a loop, and holds messages back.
      - alertname: TernNodeStalled
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: Node n1 is stuck, unreachable or much slower than the others.
      - alertname: TernSegmentDamaged
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: A file with records of a stream is damaged on n1 and has not been repaired.
      - alertname: TernMemoryFillsUp
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: The memory of n1 is nearly full. When it is full, new queues and other definitions are rejected. The command tern overview names what takes the most.
      - alertname: TernDiskSlow
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: The disk of n1 is slow to write the Raft log, which increases send latency.
      - alertname: TernLeadersChange
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, partition: "3"}
            exp_annotations:
              summary: Partition 3 keeps electing new leaders. Its queues pause during each election.
  # All nodes go after ten minutes.
  - interval: 1m
    input_series:
      - series: tern_partitions_defined{job="tern",instance="n1"}
        values: 7x10 stale
      - series: tern_partitions_led{job="tern",instance="n1"}
        values: 7x10 stale
    alert_rule_test:
      - alertname: TernNoLeader
        eval_time: 10m
      - alertname: TernNoLeader
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: critical, job: tern}
            exp_annotations:
              summary: At least one partition has no leader, so its queues cannot accept or deliver messages.
  # Two of three nodes go after ten minutes, one of them without an address: what is wrong is told for as long as it is.
  - interval: 1m
    input_series:
      - series: tern_partitions_defined{job="tern",instance="n1"}
        values: 7x240
      - series: tern_partitions_defined{job="tern",instance="n2"}
        values: 7x10 stale
      - series: tern_partitions_defined{job="tern",instance="n3"}
        values: 7x10 stale
      - series: tern_partitions_led{job="tern",instance="n1"}
        values: 3x10 0x229
      - series: tern_partitions_led{job="tern",instance="n2"}
        values: 2x10 stale
      - series: tern_partitions_led{job="tern",instance="n3"}
        values: 2x10 stale
      - series: up{job="tern",instance="n1"}
        values: 1x240
      - series: up{job="tern",instance="n2"}
        values: 1x10 0x229
      - series: up{job="tern",instance="n3"}
        values: 1x10 stale
      - series: tern_nodes_known{job="tern",instance="n1"}
        values: 3x240
      - series: tern_nodes_reached{job="tern",instance="n1"}
        values: 3x10 1x229
    alert_rule_test:
      - alertname: TernNodeAway
        eval_time: 13m
      - alertname: TernNodeAway
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n2}
            exp_annotations: &n2
              summary: Node n2 is not responding. If another node fails, queues may become unavailable.
      - alertname: TernNodeAway
        eval_time: 200m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n2}
            exp_annotations: *n2
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Number of unreachable nodes: 2. If another node fails, queues may become unavailable."
      - alertname: TernNoLeader
        eval_time: 10m
      - alertname: TernNoLeader
        eval_time: 14m
        exp_alerts: &noLeader
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: At least one partition has no leader, so its queues cannot accept or deliver messages.
      - alertname: TernNoLeader
        eval_time: 200m
        exp_alerts: *noLeader
  - interval: 1m
    input_series:
      - series: tern_certificate_expiry_seconds{job="tern",instance="n1"}
        values: 605100-60x30
    alert_rule_test:
      - alertname: TernCertificateEnds
        eval_time: 10m
      - alertname: TernCertificateEnds
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: A certificate of n1 expires within a week. After that, new connections fail.
  # The archiver stops after ten minutes, and later begins again with a gap.
  - interval: 1m
    input_series:
      - series: tern_log_reader_behind_seconds{job="tern",instance="n1"}
        values: 5x9 65+60x9 5x10
      - series: tern_log_reader_gaps{job="tern",instance="n1"}
        values: 0x19 1x10
    alert_rule_test:
      - alertname: TernLogArchiveBehind
        eval_time: 12m
      - alertname: TernLogArchiveBehind
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A log archive is more than a minute behind, so the latest changes could not be restored.
      - alertname: TernLogArchiveGap
        eval_time: 17m
      - alertname: TernLogArchiveGap
        eval_time: 22m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A log archive has a gap, and the times in it cannot be restored.
  - interval: 1m
    input_series:
      - series: tern_cluster_paused{job="tern",instance="n1"}
        values: 1 1 0 0
    alert_rule_test:
      - alertname: TernClusterPaused
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The cluster was restored, and sends nothing until you run "tern cluster resume".
      - alertname: TernClusterPaused
        eval_time: 3m
  # No schedule; a schedule that has never succeeded; a backup, which then gets too old.
  - interval: 4m
    input_series:
      - series: tern_backup_age_seconds{job="tern",instance="n1"}
        values: Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf 0+240x15
      - series: tern_backup_max_age_seconds{job="tern",instance="n1"}
        values: Inf Inf Inf Inf Inf 1200x20
    alert_rule_test:
      - alertname: TernBackupOverdue
        eval_time: 19m
      - alertname: TernBackupOverdue
        eval_time: 35m
        exp_alerts: &overdue
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: No backup has succeeded within the maximum age that the backup schedule sets.
      - alertname: TernBackupOverdue
        eval_time: 60m
      - alertname: TernBackupOverdue
        eval_time: 75m
        exp_alerts: *overdue
  - interval: 1m
    input_series:
      - series: tern_master_key_usable{job="tern",instance="n1"}
        values: 1x4 0x20
      - series: tern_master_key_usable{job="tern",instance="n2"}
        values: 1x25
    alert_rule_test:
      - alertname: TernMasterKeyUnusable
        eval_time: 10m
      - alertname: TernMasterKeyUnusable
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: tern, instance: n1}
            exp_annotations:
              summary: Node n1 cannot use its master key, and would fail to restart.
  - interval: 1m
    input_series:
      - series: kinesis_iterator_age_ratio{job="tern",instance="n1",region="r",account="0",stream="late"}
        values: 0.9x20
      - series: kinesis_iterator_age_ratio{job="tern",instance="n1",region="r",account="0",stream="browsed"}
        values: 0.9x2 0x18
      - series: kinesis_application_lag_ratio{job="tern",instance="n1",region="r",account="0",stream="late",application="stopped"}
        values: 0.6x2 stale
      - series: kinesis_application_lag_ratio{job="tern",instance="n2",region="r",account="0",stream="late",application="stopped"}
        values: _x3 0.6x17
      - series: kinesis_application_lag_ratio{job="tern",instance="n2",region="r",account="0",stream="late",application="slow"}
        values: 0.4x20
      - series: tern_connector_discarded_records_total{job="tern",instance="n1",kind="link",account="0",connector="lossy"}
        values: 7x20
      - series: tern_connector_retention_ratio{job="tern",instance="n1",kind="link",account="0",connector="slow"}
        values: 0.6x20
      - series: firehose_failing{job="tern",instance="n1",region="r",account="0",delivery_stream="logs"}
        values: 1x20
      - series: lambda_mapping_failing{job="tern",instance="n1",region="r",account="0",mapping="dead"}
        values: 1x20
      - series: tern_partition_busy_ratio{job="tern",instance="n1",partition="1",account="0",resource="queue orders"}
        values: 0.9x10
      - series: tern_partition_busy_ratio{job="tern",instance="n1",partition="2",account="0",resource="queue mail"}
        values: 0.6x10
      - series: tern_backlog_throttled{job="tern",instance="n1",reason="disk",account="0",resource="queue orders"}
        values: 1x20
      - series: tern_resource_failing{job="tern",instance="n1",type="AWS::Scheduler::ScheduleGroup",resource="stuck"}
        values: 1x20
      - series: kinesis_stream_updating{job="tern",instance="n1",region="r",account="0",stream="stuck"}
        values: 1x5 0x15
      - series: kinesis_stream_updating{job="tern",instance="n2",region="r",account="0",stream="stuck"}
        values: 0x5 1x15
    alert_rule_test:
      - alertname: TernRecordsDiscarded
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, kind: link, account: "0", connector: lossy}
            exp_annotations:
              summary: The link lossy has lost records.
      - alertname: TernRecordsDiscarded
        eval_time: 15m
      - alertname: TernConnectorBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, kind: link, account: "0", connector: slow}
            exp_annotations:
              summary: The link slow is behind by more than half the retention period.
      - alertname: TernStreamReaderBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, region: r, account: "0", stream: late}
            exp_annotations:
              summary: A consumer of stream late is reading records that will soon expire.
      - alertname: TernApplicationBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, region: r, account: "0", stream: late, application: stopped}
            exp_annotations:
              summary: Application stopped is behind by more than half the retention period of stream late.
      - alertname: TernFirehoseFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, region: r, account: "0", delivery_stream: logs}
            exp_annotations:
              summary: Delivery stream logs is failing. Its records wait, and are lost when they expire.
      - alertname: TernPartitionSaturated
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, partition: "1", account: "0", resource: queue orders}
            exp_annotations:
              summary: Partition 1 is near its maximum throughput, mostly because of queue orders. Use batches, move a queue that Tern does not move by itself, or divide the traffic.
      - alertname: TernBacklogThrottled
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, reason: disk, account: "0", resource: queue orders}
            exp_annotations:
              summary: New messages are throttled for the queue orders of account 0.
      - alertname: TernResourceFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, type: "AWS::Scheduler::ScheduleGroup", resource: stuck}
            exp_annotations:
              summary: Resource stuck is failing. "tern schedule list --failing" names its schedules.
      - alertname: TernMappingFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, region: r, account: "0", mapping: dead}
            exp_annotations:
              summary: Event source mapping dead keeps failing.
      - alertname: TernStreamStuck
        eval_time: 9m
      - alertname: TernStreamStuck
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, region: r, account: "0", stream: stuck}
            exp_annotations:
              summary: A change of stream stuck is not finishing. Writes to shards that it replaces may fail.
  - interval: 1m
    input_series:
      - series: tern_partitions_lacking_replicas{job="tern",instance="n1"}
        values: 6x20
    alert_rule_test:
      - alertname: TernReplicasMissing
        eval_time: 9m
      - alertname: TernReplicasMissing
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: Partitions have fewer replicas than the setting, so they survive fewer failures.
  - interval: 1m
    input_series:
      - series: tern_shared_options_digest{job="tern",instance="n1"}
        values: 7x40
      - series: tern_shared_options_digest{job="tern",instance="n2"}
        values: 8x40
    alert_rule_test:
      - alertname: TernOptionsDiffer
        eval_time: 29m
      - alertname: TernOptionsDiffer
        eval_time: 31m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The nodes differ in an option that must be the same on all of them.
  - interval: 1m
    input_series:
      - series: tern_nodes_irreplaceable{job="tern",instance="n1"}
        values: 2x20
    alert_rule_test:
      - alertname: TernNoRoomForLostNode
        eval_time: 9m
      - alertname: TernNoRoomForLostNode
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: The cluster could not absorb the loss of a node, because the other nodes have too little room for its replicas.
  - interval: 1m
    input_series:
      - series: tern_majority_zones{job="tern",instance="n1"}
        values: 1x20
    alert_rule_test:
      - alertname: TernZoneHoldsMajority
        eval_time: 9m
      - alertname: TernZoneHoldsMajority
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: One zone holds a majority of some partition's replicas, so its loss would stop queues.
  - interval: 1m
    input_series:
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernMessagesExpiring",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernMessagesExpired",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernDeadLetters",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernGroupBlocked",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernPoisonMessage",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernInFlightLimit",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernNoConsumers",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernConsumersBehind",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernMessagesOld",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernDeadLetterQueueMissing",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernRedriveFailed",account="000000000000",queue="orders"}
        values: 1x7
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernMovesWaiting",account="000000000000",queue="orders"}
        values: 1x7
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing",queue="orders"})
        eval_time: 6m
        exp_samples: [{labels: "{}", value: 12}]
  - interval: 1m
    input_series:
      - series: tern_queue_condition{job="tern",instance="n1",condition="TernQueuePaused",account="000000000000",queue="orders"}
        values: 1x70
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing",alertname="TernQueuePaused"})
        eval_time: 61m
        exp_samples: [{labels: "{}", value: 1}]

# Rules, schedules and alarms that list no state. For DefinitionsTest.
format: tern
queues:
  sales: {}
topics:
  alerts: {}
buses:
  shop: {tags: {team: shop}}
rules:
  sold:
    EventPattern: {source: [till]}
    Targets: [{Arn: "queue:sales"}]
scheduleGroups:
  reports: {}
schedules:
  monthly:
    ScheduleExpression: rate(30 days)
    Target: {Arn: "topic:alerts"}
alarms:
  busy:
    Namespace: shop
    MetricName: Sales
    Statistic: Sum
    Period: 60
    EvaluationPeriods: 1
    ComparisonOperator: GreaterThanThreshold
    Threshold: 600
    AlarmActions: ["topic:alerts"]

// The screens of the frame, and the key that leads to each after "g".
export const PLACES = [
  { path: "", label: "Overview", icon: "overview", key: "o", needs: [] },
  { path: "queues", label: "Queues", icon: "queue", key: "q", needs: [] },
  { path: "topics", label: "Topics", icon: "topic", key: "t", needs: ["sns:ListTopics"] },
  { path: "streams", label: "Streams", icon: "stream", key: "s", needs: ["kinesis:ListStreams"] },
  { path: "schedules", label: "Schedules", icon: "schedule", key: "h", needs: ["scheduler:ListSchedules"] },
  { path: "buses", label: "Buses", icon: "bus", key: "b", needs: [] },
  { path: "alarms", label: "Alarms", icon: "alarm", key: "m", needs: ["cloudwatch:DescribeAlarms"] },
  { path: "connectors", label: "Connectors", icon: "connector", key: "n", needs: [] },
  {
    path: "topology",
    label: "Topology",
    icon: "topology",
    key: "p",
    needs: ["sqs:ListQueues", "sns:ListSubscriptions"],
  },
  { path: "accounts", label: "Accounts", icon: "accounts", key: "e", needs: [] },
  { path: "cluster", label: "Cluster", icon: "cluster", key: "c", needs: ["tern:DescribeCluster"] },
  { path: "links", label: "Links", icon: "link", key: "l", needs: ["tern:DescribeLinks"] },
  { path: "access", label: "Access", icon: "lock", key: "a", needs: ["tern:DescribeAccess"] },
  { path: "audit", label: "Audit", icon: "user", key: "u", needs: ["tern:DescribeAudit"] },
] as const;

export type Place = (typeof PLACES)[number];

// The attributes of a queue that can be set, with meaning, default and range. A test compares them with the manual.

export interface Attribute {
  name: string;
  group: "Delivery" | "Storage" | "Dead letters" | "FIFO" | "Encryption";
  label: string;
  meaning: string;
  standard: string;
  /** The form of a new queue offers it. */
  atFirst?: boolean;
  range?: [least: number, most: number];
  unit?: "seconds" | "bytes";
  options?: [value: string, label: string][];
  json?: boolean;
}

export const LONGEST_RETENTION_SECONDS = 1_209_600;
const SWITCH: Attribute["options"] = [
  ["false", "Off"],
  ["true", "On"],
];

export const ATTRIBUTES: Attribute[] = [
  {
    name: "VisibilityTimeout",
    group: "Delivery",
    label: "Visibility timeout",
    meaning: "How long a received message is hidden from others. If it is not deleted by then, it comes back.",
    standard: "30",
    range: [0, 43_200],
    unit: "seconds",
    atFirst: true,
  },
  {
    name: "DelaySeconds",
    group: "Delivery",
    label: "Delay",
    meaning: "How long a new message is hidden before anybody gets it.",
    standard: "0",
    range: [0, 900],
    unit: "seconds",
    atFirst: true,
  },
  {
    name: "ReceiveMessageWaitTimeSeconds",
    group: "Delivery",
    label: "Long poll",
    meaning: "How long a receive waits for a message, unless it names a time itself.",
    standard: "0",
    range: [0, 20],
    unit: "seconds",
    atFirst: true,
  },
  {
    name: "RedrivePolicy",
    group: "Dead letters",
    label: "Where failing messages go",
    meaning: "A message that was received so often, and not deleted, moves to that queue.",
    standard: "",
  },
  {
    name: "RedriveAllowPolicy",
    group: "Dead letters",
    label: "Whose dead letters may come here",
    meaning: 'JSON, as {"redrivePermission": "denyAll"}. Empty allows all queues.',
    standard: "",
    json: true,
  },
  {
    name: "MessageRetentionPeriod",
    group: "Storage",
    label: "Retention",
    meaning: "How long a message is kept. Older ones are deleted, received or not.",
    standard: "345600",
    range: [60, LONGEST_RETENTION_SECONDS],
    unit: "seconds",
    atFirst: true,
  },
  {
    name: "MaximumMessageSize",
    group: "Storage",
    label: "Largest message",
    meaning: "Body and attributes together. A larger message is refused.",
    standard: "1048576",
    range: [1024, 1_048_576],
    unit: "bytes",
  },
  {
    name: "TernPartitions",
    group: "Storage",
    label: "Partitions",
    meaning: "Spreads a queue that carries more than one partition can. It can never be lowered.",
    standard: "1",
    range: [1, 128],
  },
  {
    name: "ContentBasedDeduplication",
    group: "FIFO",
    label: "Deduplication by content",
    meaning: "Without a deduplication id, equal bodies within five minutes are one message.",
    standard: "false",
    options: SWITCH,
    atFirst: true,
  },
  {
    name: "DeduplicationScope",
    group: "FIFO",
    label: "Deduplication scope",
    meaning: "Where duplicates are looked for.",
    standard: "queue",
    options: [
      ["queue", "Whole queue"],
      ["messageGroup", "Each group"],
    ],
  },
  {
    name: "FifoThroughputLimit",
    group: "FIFO",
    label: "Throughput limit",
    meaning: "A spread queue needs it for each group, and the scope as well.",
    standard: "perQueue",
    options: [
      ["perQueue", "Whole queue"],
      ["perMessageGroupId", "Each group"],
    ],
  },
  {
    name: "SqsManagedSseEnabled",
    group: "Encryption",
    label: "Managed encryption",
    meaning: "Stored and returned. Only the cluster's master key decides whether messages are sealed on disk.",
    standard: "true",
    options: SWITCH,
  },
  {
    name: "KmsMasterKeyId",
    group: "Encryption",
    label: "KMS key",
    meaning: "Stored and returned, for tools made for AWS. It takes the place of managed encryption.",
    standard: "",
  },
  {
    name: "KmsDataKeyReusePeriodSeconds",
    group: "Encryption",
    label: "Key reuse",
    meaning: "Stored and returned, for tools made for AWS.",
    standard: "300",
    range: [60, 86_400],
    unit: "seconds",
  },
];

export const isFifo = (name: string) => name.endsWith(".fifo");

export const redrivePolicy = (arn: string, receives: string) =>
  JSON.stringify({ deadLetterTargetArn: arn, maxReceiveCount: Number(receives) });

/** Why a policy is neither empty nor a JSON object. What it says, the node judges. */
export function flawOfPolicy(text: string): string | undefined {
  try {
    JSON.parse(text.trim() || "{}");
    return /^\s*(\{|$)/.test(text) ? undefined : "A policy is a JSON object.";
  } catch (thrown) {
    return `This is not JSON: ${(thrown as Error).message}`;
  }
}

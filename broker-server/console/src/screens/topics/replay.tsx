// Sends the archive of a FIFO topic to one subscription again.
import { useState } from "preact/hooks";
import { call } from "../../api";
import { ActDialog, Notice, TextField } from "../../parts";
import { usePoll } from "../../poll";

export function ReplayDialog({ arn, to, since, onClose }: { arn: string; to: string; since: string; onClose(): void }) {
  const [from, setFrom] = useState(since);
  const [until, setUntil] = useState("");
  const status = usePoll("GetSubscriptionAttributes", { SubscriptionArn: arn }).data?.Attributes.ReplayStatus;
  async function replay() {
    const before = (await call("GetSubscriptionAttributes", { SubscriptionArn: arn })).Attributes.ReplayPolicy;
    // Only a policy with another text starts a replay, and PointType may be left out.
    const PointType = before?.includes("PointType") ? undefined : "Timestamp";
    const policy = { PointType, StartingPoint: from.trim(), EndingPoint: until.trim() || undefined };
    await call("SetSubscriptionAttributes", {
      SubscriptionArn: arn,
      AttributeName: "ReplayPolicy",
      AttributeValue: JSON.stringify(policy),
    });
    return `The replay to ${to} has begun.`;
  }
  return (
    <ActDialog title="Replay the archive" button={`Replay to ${to}`} act={replay} onClose={onClose}>
      <p>
        <b>{to}</b> gets the archived messages that match its filter again, in their order.
      </p>
      {status && <Notice>The last replay: {status.toLowerCase()}.</Notice>}
      <TextField
        label="From"
        hint={`The archive begins at ${since}.`}
        required
        autofocus
        value={from}
        onChange={setFrom}
      />
      <TextField label="Until" hint="Empty for all up to now." value={until} onChange={setUntil} />
      {until.trim() && (
        <Notice tone="warn">With an end, {to} gets no new messages until you replay again without one.</Notice>
      )}
    </ActDialog>
  );
}

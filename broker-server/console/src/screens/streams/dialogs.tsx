// The dialogs that create, change and delete a stream, and the one that writes a record.

import { useState } from "preact/hooks";
import { inSteps } from "../../act";
import { call, type ShardStats, type StreamStats } from "../../api";
import { useEdits } from "../../edits";
import { bytes, plural } from "../../format";
import { ActDialog, Checkbox, Notice, TextField, TypeNameDialog } from "../../parts";
import { go, setParams, streamHref } from "../../route";
import { SendersWarning } from "../connectors/senders";
import { shardNumber, stepsTo, toBase64 } from "./values";

const MOST_SHARDS = 1000;
const RETENTION_HOURS = { min: 24, max: 8760 };

export const openDialog = (act: string) => () => setParams({ act }, "replace");
export const closeDialog = openDialog("");

type Props = { stream: StreamStats };

function ShardsField(props: { value: string; onChange(value: string): void; hint: string; autofocus?: boolean }) {
  return <TextField label="Number of shards" type="number" min={1} max={MOST_SHARDS} required {...props} />;
}

export function NewStream() {
  const [name, setName] = useState("");
  const [onDemand, setOnDemand] = useState(false);
  const [shards, setShards] = useState("4");
  async function create() {
    const StreamName = name.trim();
    await call("kinesis.CreateStream", {
      StreamName,
      ShardCount: onDemand ? undefined : Number(shards),
      StreamModeDetails: { StreamMode: onDemand ? "ON_DEMAND" : "PROVISIONED" },
    });
    // First, so that the back button does not open the dialog again.
    closeDialog();
    go(streamHref(StreamName));
    return `Created the stream ${StreamName}.`;
  }
  return (
    <ActDialog title="Create stream" button="Create stream" act={create} onClose={closeDialog}>
      <TextField
        label="Name"
        hint="Use letters, digits, hyphens (-), underscores (_) and periods (.)."
        required
        autofocus
        value={name}
        onChange={setName}
      />
      <Checkbox
        label="On-demand"
        hint="The cluster adds shards when the load grows."
        value={onDemand}
        onChange={setOnDemand}
      />
      {!onDemand && (
        <ShardsField
          hint="Consumers read shards in parallel. You can change the number later."
          value={shards}
          onChange={setShards}
        />
      )}
    </ActDialog>
  );
}

export function PutDialog({ stream: { name } }: Props) {
  const [key, setKey] = useState("");
  const [data, setData] = useState("");
  async function put() {
    const { ShardId = "" } = await call("kinesis.PutRecord", {
      StreamName: name,
      PartitionKey: key,
      Data: toBase64(data),
    });
    return `Put the record into shard ${shardNumber(ShardId)}.`;
  }
  return (
    <ActDialog title={`Put a record into ${name}`} button="Put record" act={put} onClose={closeDialog}>
      <TextField
        label="Partition key"
        hint="Records with the same key go to the same shard and keep their order."
        required
        autofocus
        value={key}
        onChange={setKey}
      />
      <TextField label="Data" hint="The text is stored as UTF-8." rows={8} value={data} onChange={setData} />
    </ActDialog>
  );
}

/** The edit of one of a stream's numbers. */
function useNumber(stream: StreamStats, key: "openShards" | "retentionHours") {
  const valuesOf = (stats?: StreamStats) => ({ number: String(stats?.[key]) });
  const load = async () => valuesOf((await call("GetStreamStats", { streamName: stream.name })).stream);
  const { field, check } = useEdits(valuesOf(stream), load);
  const { value: typed, onChange: setTyped } = field("number");
  return { typed, setTyped, check: () => check(() => "the stream") };
}

export function ReshardDialog({ stream }: Props) {
  const { name, openShards } = stream;
  const { typed, setTyped, check } = useNumber(stream, "openShards");
  const target = Number(typed);
  const steps = Number.isInteger(target) && target >= 1 && target <= MOST_SHARDS ? stepsTo(target, openShards) : [];
  async function reshard() {
    await check();
    await inSteps(
      steps.map((TargetShardCount) => [
        `the step to ${TargetShardCount}`,
        () => call("kinesis.UpdateShardCount", { StreamName: name, TargetShardCount, ScalingType: "UNIFORM_SCALING" }),
      ]),
    );
    return `The stream ${name} now has ${plural(target, "shard")}.`;
  }
  return (
    <ActDialog title={`Reshard ${name}`} button="Reshard" disabled={!steps.length} act={reshard} onClose={closeDialog}>
      <p>
        Producers and consumers keep running. Replaced shards are closed, and stay readable until their records expire.
      </p>
      <ShardsField
        autofocus
        hint={
          steps.length > 1
            ? `In ${steps.length} steps: ${[openShards, ...steps].join(" → ")}`
            : `It has ${plural(openShards, "open shard")}.`
        }
        value={typed}
        onChange={setTyped}
      />
    </ActDialog>
  );
}

export function SplitDialog({ stream: { name }, shard }: Props & { shard: ShardStats }) {
  const what = `shard ${shardNumber(shard.id)}`;
  async function split() {
    const NewStartingHashKey = String((BigInt(shard.firstHashKey) + BigInt(shard.lastHashKey) + 1n) / 2n);
    await call("kinesis.SplitShard", { StreamName: name, ShardToSplit: shard.id, NewStartingHashKey });
    return `Split ${what} of ${name}.`;
  }
  return (
    <ActDialog title={`Split ${what} of ${name}`} button="Split shard" act={split} onClose={closeDialog}>
      <p>
        Two new shards each take half of its hash range. It is closed, and stays readable until its records expire.
        Records with the same partition key still go to one shard.
      </p>
    </ActDialog>
  );
}

export function RetentionDialog({ stream }: Props) {
  const { name, retentionHours } = stream;
  const { typed, setTyped, check } = useNumber(stream, "retentionHours");
  const [confirmed, setConfirmed] = useState("");
  const shorter = typed !== "" && Number(typed) < retentionHours;
  async function change() {
    await check();
    await call(shorter ? "kinesis.DecreaseStreamRetentionPeriod" : "kinesis.IncreaseStreamRetentionPeriod", {
      StreamName: name,
      RetentionPeriodHours: Number(typed),
    });
    return `Changed the retention of ${name}.`;
  }
  return (
    <ActDialog
      title={`Change the retention of ${name}`}
      button="Change retention"
      disabled={Number(typed) === retentionHours || (shorter && confirmed !== name)}
      act={change}
      onClose={closeDialog}
    >
      <TextField
        label="Retention"
        type="number"
        unit="hours"
        {...RETENTION_HOURS}
        required
        autofocus
        value={typed}
        onChange={setTyped}
      />
      {shorter && (
        <>
          <Notice tone="warn">Older records are deleted. This cannot be undone.</Notice>
          <TextField label={`Type ${name} to confirm`} value={confirmed} onChange={setConfirmed} />
        </>
      )}
    </ActDialog>
  );
}

export function DeleteDialog({ stream: { name, arn, consumers, storedBytes } }: Props) {
  async function remove() {
    await call("kinesis.DeleteStream", { StreamName: name, EnforceConsumerDeletion: consumers > 0 });
    go("#/streams", "replace");
    return `Deleted the stream ${name}.`;
  }
  return (
    <TypeNameDialog
      title={`Delete ${name}`}
      name={name}
      button={`Delete ${name}${consumers ? ` and ${plural(consumers, "consumer")}` : ""}`}
      act={remove}
      onClose={closeDialog}
    >
      <p>
        All its records{storedBytes ? ` (${bytes(storedBytes)})` : ""} are deleted, and producers and consumers will get
        an error. This cannot be undone.
      </p>
      <SendersWarning arn={arn} />
    </TypeNameDialog>
  );
}

// What an operator does to nodes and settings. A refusal is shown in the node's words.
import { useState } from "preact/hooks";
import { call } from "../../api";
import { plural, visible } from "../../format";
import { ActDialog, Fact, Facts, Notice, SelectField, TextField, TypeNameDialog } from "../../parts";
import { type Described, heldBy, type Member, needing, type Partition } from "./standing";

export type NodeAct = "drain" | "rest" | "remove" | "add";

interface Props {
  cluster: Described;
  onClose(): void;
}

interface Plan {
  title: string;
  says: string;
  act(): Promise<string>;
}

const plans = (nodeId: string, name = visible(nodeId)): Record<NodeAct, Plan> => ({
  drain: {
    title: `Drain and stop ${name}`,
    says: "Other nodes take over what it leads, then its process ends. It keeps its data. The console cannot start it again.",
    act: () =>
      call("DrainNode", { nodeId }).then(
        ({ handedOver, kept }) =>
          `${name} has handed over ${plural(handedOver, "partition")} and stops.${kept ? ` Nobody took over ${kept} more.` : ""}`,
      ),
  },
  rest: {
    title: `Remove ${name} for now`,
    says: "Its replicas move away, as far as other nodes can take them. It stays a member, and you can add it again.",
    act: () => call("RemoveNode", { nodeId, forNow: true }).then(() => `${name} is being emptied.`),
  },
  remove: {
    title: `Remove ${name} for good`,
    says: "Its replicas move to other nodes, one after another. This cannot be undone: it can join again only with an empty data folder.",
    act: () => call("RemoveNode", { nodeId }).then(() => `${name} is being removed.`),
  },
  add: {
    title: `Add ${name} again`,
    says: "Replicas move back to it, one after another.",
    act: () => call("AddNode", { nodeId }).then(() => `${name} takes replicas again.`),
  },
});

const names = (partitions: Partition[]) => partitions.map(({ number }) => number || "catalogue").join(", ") || "none";

export function NodeDialog({ act: kind, node, cluster, onClose }: Props & { act: NodeAct; node: Member }) {
  const { title, says, act } = plans(node.id)[kind];
  const dialog = { title, button: title, act, onClose };
  if (kind === "add")
    return (
      <ActDialog {...dialog}>
        <p>{says}</p>
      </ActDialog>
    );
  const held = heldBy(cluster, node.id);
  const stopped = kind === "drain" ? needing(cluster, node.id) : [];
  return (
    <TypeNameDialog {...dialog} name={node.id}>
      <p>{says}</p>
      <Facts>
        <Fact label="Partitions it holds">{names(held)}</Fact>
        <Fact label="Partitions it leads">{names(held.filter(({ leader }) => leader === node.id))}</Fact>
      </Facts>
      {stopped.length > 0 && <Notice tone="bad">These partitions stop until it is back: {names(stopped)}.</Notice>}
      {kind !== "rest" && node.id === cluster.nodeId && (
        <Notice tone="warn">This node serves this page. Go on in the console of another one.</Notice>
      )}
    </TypeNameDialog>
  );
}

type SettingsProps = Props & { zones: string[]; may(action: "tern:ChangeSettings" | "tern:AddPartitions"): boolean };

const settingsOf = ({ settings, partitions }: Described) => ({
  replicas: String(settings?.replicas),
  zone: settings?.leaderZone ?? "",
  partitions: String(partitions.length - 1),
});
type Settings = ReturnType<typeof settingsOf>;

/** Sends only what was changed. What cannot be undone comes last. */
async function save(old: Settings, next: Settings) {
  if (next.zone !== old.zone) await call("ChangeSettings", { leaderZone: next.zone });
  if (next.replicas !== old.replicas) await call("ChangeSettings", { replicas: Number(next.replicas) });
  if (next.partitions !== old.partitions) await call("AddPartitions", { total: Number(next.partitions) });
  return "Saved. The cluster follows step by step.";
}

export function SettingsDialog({ cluster, zones, may, onClose }: SettingsProps) {
  const [edits, setEdits] = useState<Partial<Settings>>({});
  const old = settingsOf(cluster);
  const next = { ...old, ...edits };
  const field = (key: keyof Settings) => ({
    value: next[key],
    onChange: (value: string) => setEdits({ ...edits, [key]: value }),
  });
  const fewer = Number(next.replicas) < Number(old.replicas);
  const same = JSON.stringify(old) === JSON.stringify(next);
  return (
    <ActDialog
      title="Cluster settings"
      button="Save"
      danger={fewer}
      disabled={same}
      act={() => save(old, next)}
      onClose={onClose}
    >
      {may("tern:ChangeSettings") && (
        <>
          <SelectField
            label="Leader zone"
            hint="Where partitions are led, if possible. Choose the zone of your clients."
            options={[["", "Any zone"], ...zones.map((zone) => [zone, visible(zone)] as const)]}
            {...field("zone")}
          />
          <SelectField
            label="Replicas"
            hint="Copies of each partition, where there are so many nodes."
            options={["1", "3", "5", "7"].map((each) => [each, each] as const)}
            {...field("replicas")}
          />
        </>
      )}
      {fewer && (
        <Notice tone="warn">
          Copies are deleted.{next.replicas === "1" && " With one left, a lost disk loses messages."}
        </Notice>
      )}
      {may("tern:AddPartitions") && (
        <TextField
          label="Partitions"
          type="number"
          required
          min={Number(old.partitions)}
          hint="Can only rise. New queues go to new partitions; older ones stay."
          {...field("partitions")}
        />
      )}
    </ActDialog>
  );
}

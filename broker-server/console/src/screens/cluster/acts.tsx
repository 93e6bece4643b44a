// What an operator does to nodes and settings. A refusal is shown in the node's words.
import { inSteps } from "../../act";
import { call } from "../../api";
import { useEdits } from "../../edits";
import { plural, visible } from "../../format";
import { ActDialog, Fact, Facts, Notice, SelectField, TextField, TypeNameDialog } from "../../parts";
import { type Described, heldBy, type Member, needing, type Partition, tooFewWithout } from "./standing";

export type NodeAct = "drain" | "rest" | "remove" | "add";

interface Props {
  cluster: Described;
  onClose(): void;
}

interface Plan {
  title: string;
  says: string;
  act(): Promise<string>;
  refused?: boolean;
}

const plans = (nodeId: string, name = visible(nodeId)): Record<NodeAct, Plan> => ({
  drain: {
    title: `Drain and stop ${name}`,
    says: "The node transfers leadership of its partitions to other nodes and then shuts down. It keeps its data. You cannot restart it from the console.",
    act: () =>
      call("DrainNode", { nodeId }).then(
        ({ handedOver, kept }) =>
          `${name} transferred ${plural(handedOver, "partition")} and is shutting down.${kept ? ` ${kept} more could not be transferred.` : ""}`,
      ),
  },
  rest: {
    title: `Remove ${name} temporarily`,
    says: "Its replicas move to other nodes where possible. The node remains a cluster member, and you can add it back later.",
    act: () => call("RemoveNode", { nodeId, forNow: true }).then(() => `Moving replicas off ${name}.`),
  },
  remove: {
    title: `Remove ${name} permanently`,
    says: "Its replicas move to other nodes, one at a time. This cannot be undone: the node can only rejoin with an empty data directory.",
    act: () => call("RemoveNode", { nodeId }).then(() => `${name} is being removed.`),
  },
  add: {
    title: `Add ${name} back`,
    says: "Replicas move back to it, one at a time.",
    act: () => call("AddNode", { nodeId }).then(() => `Moving replicas back to ${name}.`),
  },
});

/** What the removals do instead when no other node can take the replicas. */
function withoutSuccessor(node: Member, left: number, replicas = 0): Partial<Record<NodeAct, Partial<Plan>>> {
  const name = visible(node.id);
  const fewer = `each partition would have ${left} of its ${replicas} replicas${left < 3 ? ", and the next failure would stop every queue" : ""}`;
  return {
    rest: {
      says: "Its replicas stay on it until another node joins, because every other node has them already. You can add it back later.",
      act: () =>
        call("RemoveNode", { nodeId: node.id, forNow: true }).then(() => `${name} keeps its replicas for now.`),
    },
    remove: node.reachable
      ? { says: `Add another node first. Without ${name}, ${fewer}.`, refused: true }
      : { says: `This cannot be undone. Add another node afterwards, because without ${name}, ${fewer}.` },
  };
}

const names = (partitions: Partition[]) => partitions.map(({ number }) => number || "catalogue").join(", ") || "none";

export function NodeDialog({ act: kind, node, cluster, onClose }: Props & { act: NodeAct; node: Member }) {
  const left = tooFewWithout(cluster, node.id);
  const instead = left === undefined ? {} : withoutSuccessor(node, left, cluster.settings?.replicas)[kind];
  const { title, says, act, refused = false } = { ...plans(node.id)[kind], ...instead };
  const dialog = { title, button: title, act, onClose, disabled: refused };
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
      {refused ? <Notice tone="bad">{says}</Notice> : <p>{says}</p>}
      <Facts>
        <Fact label="Has replicas of">{names(held)}</Fact>
        <Fact label="Leader of">{names(held.filter(({ leader }) => leader === node.id))}</Fact>
      </Facts>
      {stopped.length > 0 && (
        <Notice tone="bad">These partitions will be unavailable until the node is back: {names(stopped)}.</Notice>
      )}
      {kind !== "rest" && node.id === cluster.nodeId && (
        <Notice tone="warn">You are connected to this node. Afterwards, open the console on another node.</Notice>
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

export function SettingsDialog({ cluster, zones, may, onClose }: SettingsProps) {
  const old = settingsOf(cluster);
  const load = async () => settingsOf((await call("GetClusterMap", {})).cluster ?? cluster);
  const { field, changed, changes, check } = useEdits(old, load);
  const [zone, replicas, partitions] = [changed("zone"), changed("replicas"), changed("partitions")];
  const fewer = !!replicas && Number(replicas.to) < Number(old.replicas);
  async function save() {
    await check(() => "the cluster");
    const settings = { leaderZone: zone?.to, replicas: replicas && Number(replicas.to) };
    await inSteps([
      partitions && ["the partitions", () => call("AddPartitions", { total: Number(partitions.to) })],
      (zone || replicas) && ["the other settings", () => call("ChangeSettings", settings)],
    ]);
    return "Settings saved. The cluster applies them gradually.";
  }
  return (
    <ActDialog
      title="Cluster settings"
      button="Save"
      danger={fewer}
      disabled={changes.length === 0}
      act={save}
      onClose={onClose}
    >
      {may("tern:ChangeSettings") && (
        <>
          <SelectField
            label="Leader zone"
            hint="The preferred zone for partition leaders. Choose the zone where your clients run."
            options={[["", "Any zone"], ...zones.map((zone) => [zone, visible(zone)] as const)]}
            {...field("zone")}
          />
          <SelectField
            label="Replicas"
            hint="The number of copies of each partition, up to the number of nodes."
            options={["1", "3", "5", "7"].map((each) => [each, each] as const)}
            {...field("replicas")}
          />
        </>
      )}
      {fewer && (
        <Notice tone="warn">
          The extra replicas will be deleted.
          {replicas?.to === "1" && " With a single replica, a disk failure loses messages."}
        </Notice>
      )}
      {may("tern:AddPartitions") && (
        <TextField
          label="Partitions"
          type="number"
          required
          min={Number(old.partitions)}
          hint="You can only increase this number. Queues are then distributed evenly instead of packed, which costs more CPU."
          {...field("partitions")}
        />
      )}
    </ActDialog>
  );
}

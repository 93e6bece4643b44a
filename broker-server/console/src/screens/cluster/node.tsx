// One node: how it is, and whether it may be restarted.
import { bytes, percent, plural, visible } from "../../format";
import { Card, Fact, Facts, Icon, Menu, MenuItem, Status, Text, Time } from "../../parts";
import type { NodeAct } from "./acts";
import { type Described, type Member, needing, stateOf } from "./standing";

const LABELS = { drain: "Drain and stop", add: "Add again", rest: "Remove for now", remove: "Remove for good" };
/** As the alert TernDiskFillsUp has it. */
const LEAST_FREE = 0.2;

interface Props {
  node: Member;
  cluster: Described;
}

function actsOf({ node, cluster }: Props): NodeAct[] {
  if (cluster.nodes.length === 1) return [];
  const acts: NodeAct[] = node.reachable ? ["drain"] : [];
  if (node.state === "ACTIVE") acts.push("rest", "remove");
  if (node.state === "DRAINING") acts.push("add", "remove");
  return acts;
}

export function NodeCard({
  node,
  cluster,
  may,
  onAct,
}: Props & { may(act: NodeAct): boolean; onAct(act: NodeAct): void }) {
  const [severity, state] = stateOf(node);
  const acts = actsOf({ node, cluster }).filter(may);
  const actions = (
    <>
      <Status severity={severity}>{state}</Status>
      {acts.length > 0 && (
        <Menu icon="more" label={`More for ${node.id}`}>
          {acts.map((act) => (
            <MenuItem key={act} danger={act === "remove"} onClick={() => onAct(act)}>
              {LABELS[act]}
            </MenuItem>
          ))}
        </Menu>
      )}
    </>
  );
  return (
    <Card
      title={visible(node.id)}
      about={<Text>{node.zone}</Text>}
      actions={actions}
      footer={<Restart node={node} cluster={cluster} />}
    >
      <Facts>
        <Fact label="Holds">
          {plural(node.replicas, "replica")}
          {node.reachable && `, leads ${node.partitionsLed}`}
        </Fact>
        <Fact label="Disk">
          <Disk free={node.diskFreeBytes} size={node.diskSizeBytes} />
        </Fact>
        <Fact label="Version">{node.version ? <Text>{node.version}</Text> : <Unknown />}</Fact>
        <Fact label="Address">
          <Text>{node.apiAddress || node.peerAddress}</Text>
        </Fact>
      </Facts>
    </Card>
  );
}

const Unknown = () => <span class="muted">Not known</span>;

function Disk({ free = 0, size }: { free?: number; size?: number }) {
  if (!size) return <Unknown />;
  const words = `${percent(free, size)} free of\u00a0${bytes(size).replace(" ", "\u00a0")}`;
  return free < LEAST_FREE * size ? <Status severity="LOOK">{words}</Status> : <span>{words}</span>;
}

function Restart({ node, cluster }: Props) {
  if (node.awaySinceMillis)
    return (
      <p class="muted">
        Last answered <Time millis={node.awaySinceMillis} />
      </p>
    );
  if (node.reason)
    return (
      <p class="muted">
        Not ready: <Text>{node.reason}</Text>
      </p>
    );
  if (node.drainRefusal)
    return (
      <p class="muted">
        <strong class="warn">Do not restart.</strong> <Text>{node.drainRefusal}</Text>
      </p>
    );
  if (needing(cluster, node.id).length > 0) return <p class="muted">Its queues pause while it restarts</p>;
  return (
    <p class="muted">
      <Icon name="check" /> May be restarted
    </p>
  );
}

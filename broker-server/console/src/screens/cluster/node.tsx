// One node: how it is, and whether it may be restarted.
import { bytes, count, duration, percent, plural, visible } from "../../format";
import { Card, Fact, Facts, Icon, Menu, MenuItem, Status, Text, Time } from "../../parts";
import type { NodeAct } from "./acts";
import { type Described, type Member, needing, stateOf } from "./standing";

const LABELS = { drain: "Drain and stop", add: "Add back", rest: "Remove temporarily", remove: "Remove permanently" };
/** As the alert TernDiskFillsUp has it. */
const LEAST_FREE = 0.2;
/** The threshold of the alert TernMemoryFillsUp. */
const MOST_INDEX = 0.8;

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
        <Menu icon="more" label={`Actions for ${node.id}`}>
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
        <Fact label="Replicas">
          {node.replicas}
          {node.reachable && `, leader of ${node.partitionsLed}`}
        </Fact>
        <Fact label="Disk">
          <Disk free={node.diskFreeBytes} size={node.diskSizeBytes} />
        </Fact>
        {!!node.heapMaxBytes && <Resources node={node} />}
        <Fact label="Version">{node.version ? <Text>{node.version}</Text> : <Unknown />}</Fact>
        {!!node.httpPort && (
          <Fact label="AWS APIs">
            <Text>{`${node.tls ? "https" : "http"}://${node.apiAddress.replace(/:\d+$/, "")}:${node.httpPort}`}</Text>
          </Fact>
        )}
        <Fact label={node.apiAddress ? "gRPC" : "Peer address"}>
          <Text>{node.apiAddress || node.peerAddress}</Text>
        </Fact>
      </Facts>
    </Card>
  );
}

function Resources({ node }: { node: Member }) {
  const { heapUsedBytes = 0, heapMaxBytes = 0, indexBytes = 0, indexLimitBytes = 0 } = node;
  const index = `${bytes(indexBytes)} of ${bytes(indexLimitBytes)}`;
  return (
    <>
      <Fact label="Heap">
        {bytes(heapUsedBytes)} of {bytes(heapMaxBytes)}
      </Fact>
      {indexLimitBytes > 0 && (
        <Fact label="Resources">
          <span title="Heap used to track queues, topics and other resources. At the limit, new ones are rejected.">
            {indexBytes > MOST_INDEX * indexLimitBytes ? <Status severity="LOOK">{index}</Status> : index}
          </span>
        </Fact>
      )}
      <Fact label="CPU">
        {node.cpuPercent} % of {plural(node.processors ?? 0, "core")}
      </Fact>
      <Fact label="Connections">{count(node.connections ?? 0)}</Fact>
      <Fact label="Uptime">{duration(node.uptimeSeconds ?? 0)}</Fact>
    </>
  );
}

const Unknown = () => <span class="muted">Unknown</span>;

function Disk({ free = 0, size }: { free?: number; size?: number }) {
  if (!size) return <Unknown />;
  const words = `${percent(free, size)} free of\u00a0${bytes(size).replace(" ", "\u00a0")}`;
  return free < LEAST_FREE * size ? <Status severity="LOOK">{words}</Status> : <span>{words}</span>;
}

function Restart({ node, cluster }: Props) {
  if (node.awaySinceMillis)
    return (
      <p class="muted">
        Last seen <Time millis={node.awaySinceMillis} />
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
  if (needing(cluster, node.id).length > 0) return <p class="muted">Its queues are unavailable during a restart</p>;
  return (
    <p class="muted">
      <Icon name="check" /> Safe to restart
    </p>
  );
}

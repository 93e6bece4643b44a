// The cluster: what is where, what moves, and what may be stopped.

import { useState } from "preact/hooks";
import { plural } from "../../format";
import { Button, Loaded, Notice, Page, Text } from "../../parts";
import { usePoll } from "../../poll";
import { useMay } from "../../session";
import { type NodeAct, NodeDialog, SettingsDialog } from "./acts";
import { Backups } from "./backups";
import { Checklist } from "./checklist";
import { LogReaders } from "./log-readers";
import { NodeCard } from "./node";
import { Busiest, Replicas } from "./replicas";
import { type Member, membersOf } from "./standing";

const RIGHTS = {
  drain: "tern:DrainNode",
  rest: "tern:RemoveNode",
  remove: "tern:RemoveNode",
  add: "tern:AddNode",
} as const;
const ACTIONS = [
  "tern:DrainNode",
  "tern:RemoveNode",
  "tern:AddNode",
  "tern:ChangeSettings",
  "tern:AddPartitions",
] as const;
/** Moves and hand-overs are over in seconds, and the answer is small. */
const EVERY_MILLIS = 2000;

export function Cluster() {
  const poll = usePoll("GetClusterMap", {}, { everyMillis: EVERY_MILLIS });
  const may = useMay("", ACTIONS);
  const [open, setOpen] = useState<"settings" | { act: NodeAct; node: Member }>();
  const close = () => setOpen(undefined);
  const cluster = poll.data?.cluster;
  const members = poll.data ? membersOf(poll.data) : [];
  const zones = [...new Set(members.map((node) => node.zone))];
  const about = cluster && (
    <span>
      {plural(members.length, "node")} in {plural(zones.length, "zone")}, as seen by <Text>{cluster.nodeId}</Text>
    </span>
  );
  const maySet = may("tern:ChangeSettings") || may("tern:AddPartitions");
  return (
    <Page
      title="Cluster"
      about={about}
      actions={cluster && maySet && <Button onClick={() => setOpen("settings")}>Settings</Button>}
    >
      <Loaded poll={poll}>
        {() =>
          cluster && (
            <>
              {cluster.pendingLogic > 0 && (
                <Notice>
                  The upgrade waits for <code>tern cluster finalize</code>. Until then you can roll back, and these
                  features are off: {cluster.pendingFeatures.join(", ")}.
                </Notice>
              )}
              <div class="cluster-nodes">
                {members.map((node) => (
                  <NodeCard
                    key={node.id}
                    node={node}
                    cluster={cluster}
                    may={(act) => may(RIGHTS[act])}
                    onAct={(act) => setOpen({ act, node })}
                  />
                ))}
              </div>
              {members.length === 1 && (
                <Notice>
                  This cluster has one node, so your data is not replicated. With three nodes, the cluster survives the
                  failure of any one.
                </Notice>
              )}
              <Replicas cluster={cluster} members={members} />
              <Busiest cluster={cluster} />
              <Backups status={cluster.backups} />
              <LogReaders readers={cluster.logReaders} />
              <Checklist checks={poll.data?.checks ?? []} />
            </>
          )
        }
      </Loaded>
      {cluster && open === "settings" && <SettingsDialog cluster={cluster} zones={zones} may={may} onClose={close} />}
      {cluster && typeof open === "object" && (
        <NodeDialog act={open.act} node={open.node} cluster={cluster} onClose={close} />
      )}
    </Page>
  );
}

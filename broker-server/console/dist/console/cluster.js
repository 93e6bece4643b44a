import {
  useEdits
} from "./shared-edits.js";
import {
  $,
  ActDialog,
  Button,
  Card,
  Count,
  Fact,
  Facts,
  Icon,
  Loaded,
  Menu,
  MenuItem,
  Notice,
  Page,
  SelectField,
  Status,
  Table,
  Text,
  TextField,
  Time,
  TypeNameDialog,
  a,
  bytes,
  call,
  count,
  duration,
  inSteps,
  percent,
  plural,
  s,
  useMay,
  usePoll,
  visible
} from "./console.js";

var membersOf = ({ cluster, nodes }) => (cluster?.nodes ?? []).map((node) => ({ ...nodes.find((each) => each.id === node.id), ...node })).sort(
  (one, other) => one.zone.localeCompare(other.zone) || one.id.localeCompare(other.id, "en", { numeric: !0 })
), partitionName = ({ number }) => number ? `Partition ${number}` : "Catalogue";
function entriesBehind({ replicas }, node) {
  let own = replicas.find((replica) => replica.nodeId === node)?.applied ?? 0;
  return Math.max(own, ...replicas.map((replica) => replica.applied ?? 0)) - own;
}
function roleOf(partition, node) {
  let { move } = partition;
  if (move?.step === "ADDING" && move.adding === node) return "joins";
  let replica = partition.replicas.find((each) => each.nodeId === node);
  if (replica)
    return replica.healing ? "heals" : partition.leader === node ? "leads" : replica.applied === void 0 ? "silent" : move?.removing === node ? "leaves" : entriesBehind(partition, node) > 500 ? "behind" : "follows";
}
function standingOf({ number, leader, replicas, move }, cluster) {
  if (move?.step === "CREATING") return ["LOOK", "Creating"];
  if (!leader) return ["BAD", "No leader"];
  let sound = replicas.filter((replica) => replica.applied !== void 0 && !replica.healing).length, lacking = cluster.partitionsLackingReplicas;
  return (number ? !lacking.includes(number) : replicas.length > 2 || lacking.length === 0) && sound === replicas.length ? ["WELL", "Healthy"] : ["LOOK", 2 * (sound - 1) > replicas.length ? "Under-replicated" : "Cannot survive another failure"];
}
function stateOf(node) {
  return node.state === "LOST" ? ["BAD", "Disk lost"] : node.state === "REMOVED" ? ["LOOK", "Being removed"] : node.reachable ? node.state === "DRAINING" ? ["LOOK", "Temporarily removed"] : node.ready ? ["WELL", "Ready"] : ["LOOK", "Not ready"] : ["BAD", "Unreachable"];
}
var heldBy = (cluster, node) => cluster.partitions.filter((partition) => partition.replicas.some((replica) => replica.nodeId === node));
function tooFewWithout({ nodes, settings }, node) {
  let others = nodes.filter(({ id, state }) => id !== node && state !== "REMOVED" && state !== "LOST").length;
  return others < (settings?.replicas ?? 0) ? others : void 0;
}
var needing = (cluster, node) => heldBy(cluster, node).filter(({ replicas }) => replicas.length < 3);

var plans = (nodeId, name = visible(nodeId)) => ({
  drain: {
    title: `Drain and stop ${name}`,
    says: "The node transfers leadership of its partitions to other nodes and then shuts down. It keeps its data. You cannot restart it from the console.",
    act: () => call("DrainNode", { nodeId }).then(
      ({ handedOver, kept }) => `${name} transferred ${plural(handedOver, "partition")} and is shutting down.${kept ? ` ${kept} more could not be transferred.` : ""}`
    )
  },
  rest: {
    title: `Remove ${name} temporarily`,
    says: "Its replicas move to other nodes where possible. The node remains a cluster member, and you can add it back later.",
    act: () => call("RemoveNode", { nodeId, forNow: !0 }).then(() => `Moving replicas off ${name}.`)
  },
  remove: {
    title: `Remove ${name} permanently`,
    says: "Its replicas move to other nodes, one at a time. This cannot be undone: the node can only rejoin with an empty data directory.",
    act: () => call("RemoveNode", { nodeId }).then(() => `${name} is being removed.`)
  },
  add: {
    title: `Add ${name} back`,
    says: "Replicas move back to it, one at a time.",
    act: () => call("AddNode", { nodeId }).then(() => `Moving replicas back to ${name}.`)
  }
});
function withoutSuccessor(node, left, replicas = 0) {
  let name = visible(node.id), fewer = `each partition would have ${left} of its ${replicas} replicas${left < 3 ? ", and the next failure would stop every queue" : ""}`;
  return {
    rest: {
      says: "Its replicas stay on it until another node joins, because every other node has them already. You can add it back later.",
      act: () => call("RemoveNode", { nodeId: node.id, forNow: !0 }).then(() => `${name} keeps its replicas for now.`)
    },
    remove: node.reachable ? { says: `Add another node first. Without ${name}, ${fewer}.`, refused: !0 } : { says: `This cannot be undone. Add another node afterwards, because without ${name}, ${fewer}.` }
  };
}
var names = (partitions) => partitions.map(({ number }) => number || "catalogue").join(", ") || "none";
function NodeDialog({ act: kind, node, cluster, onClose }) {
  let left = tooFewWithout(cluster, node.id), instead = left === void 0 ? {} : withoutSuccessor(node, left, cluster.settings?.replicas)[kind], { title, says, act, refused = !1 } = { ...plans(node.id)[kind], ...instead }, dialog = { title, button: title, act, onClose, disabled: refused };
  if (kind === "add")
    return a(ActDialog, { ...dialog, children: a("p", { children: says }) });
  let held = heldBy(cluster, node.id), stopped = kind === "drain" ? needing(cluster, node.id) : [];
  return a(TypeNameDialog, { ...dialog, name: node.id, children: [
    refused ? a(Notice, { tone: "bad", children: says }) : a("p", { children: says }),
    a(Facts, { children: [
      a(Fact, { label: "Has replicas of", children: names(held) }),
      a(Fact, { label: "Leader of", children: names(held.filter(({ leader }) => leader === node.id)) })
    ] }),
    stopped.length > 0 && a(Notice, { tone: "bad", children: [
      "These partitions will be unavailable until the node is back: ",
      names(stopped),
      "."
    ] }),
    kind !== "rest" && node.id === cluster.nodeId && a(Notice, { tone: "warn", children: "You are connected to this node. Afterwards, open the console on another node." })
  ] });
}
var settingsOf = ({ settings, partitions }) => ({
  replicas: String(settings?.replicas),
  zone: settings?.leaderZone ?? "",
  partitions: String(partitions.length - 1)
});
function SettingsDialog({ cluster, zones, may, onClose }) {
  let old = settingsOf(cluster), load = async () => settingsOf((await call("GetClusterMap", {})).cluster ?? cluster), { field, changed, changes, check } = useEdits(old, load), [zone, replicas, partitions] = [changed("zone"), changed("replicas"), changed("partitions")], fewer = !!replicas && Number(replicas.to) < Number(old.replicas);
  async function save() {
    await check(() => "the cluster");
    let settings = { leaderZone: zone?.to, replicas: replicas && Number(replicas.to) };
    return await inSteps([
      partitions && ["the partitions", () => call("AddPartitions", { total: Number(partitions.to) })],
      (zone || replicas) && ["the other settings", () => call("ChangeSettings", settings)]
    ]), "Settings saved. The cluster applies them gradually.";
  }
  return a(
    ActDialog,
    {
      title: "Cluster settings",
      button: "Save",
      danger: fewer,
      disabled: changes.length === 0,
      act: save,
      onClose,
      children: [
        may("tern:ChangeSettings") && a($, { children: [
          a(
            SelectField,
            {
              label: "Leader zone",
              hint: "The preferred zone for partition leaders. Choose the zone where your clients run.",
              options: [["", "Any zone"], ...zones.map((zone2) => [zone2, visible(zone2)])],
              ...field("zone")
            }
          ),
          a(
            SelectField,
            {
              label: "Replicas",
              hint: "The number of copies of each partition, up to the number of nodes.",
              options: ["1", "3", "5", "7"].map((each) => [each, each]),
              ...field("replicas")
            }
          )
        ] }),
        fewer && a(Notice, { tone: "warn", children: [
          "The extra replicas will be deleted.",
          replicas?.to === "1" && " With a single replica, a disk failure loses messages."
        ] }),
        may("tern:AddPartitions") && a(
          TextField,
          {
            label: "Partitions",
            type: "number",
            required: !0,
            min: Number(old.partitions),
            hint: "You can only increase this number. Queues are then distributed evenly instead of packed, which costs more CPU.",
            ...field("partitions")
          }
        )
      ]
    }
  );
}

function Backups({ status }) {
  let newest = status?.newest, maxAgeSeconds = status?.maxAgeSeconds ?? 0, overdue = !!newest && maxAgeSeconds > 0 && Date.now() - newest.markMillis > maxAgeSeconds * 1e3;
  return a(Card, { title: "Backups", children: a(Facts, { children: [
    a(Fact, { label: "Newest backup", children: a(Status, { severity: newest && !overdue ? "WELL" : "LOOK", children: [
      newest ? a(Time, { millis: newest.markMillis }) : "None recorded",
      overdue && ", overdue"
    ] }) }),
    newest && a(Fact, { label: "Size", children: bytes(newest.bytes) }),
    newest && a(Fact, { label: "Verified when taken", children: newest.verified ? "Yes" : "No" }),
    a(Fact, { label: "Maximum age", children: maxAgeSeconds > 0 ? duration(maxAgeSeconds) : "Not set" })
  ] }) });
}

function Checklist({ checks }) {
  return a(Card, { title: "Production checklist", children: a(Facts, { children: checks.map(({ name, passed, detail, fix }) => a(Fact, { label: name, children: [
    a(Status, { severity: passed ? "WELL" : "LOOK", children: a(Text, { children: detail }) }),
    fix && a("p", { class: "muted", children: fix })
  ] }, name)) }) });
}

var BEHIND_MILLIS = 6e4;
function LogReaders({ readers }) {
  return a($, { children: readers.map((reader) => a(Card, { title: "Log archive", children: a(Facts, { children: [
    a(Fact, { label: "Location", children: a(Text, { children: reader.name }) }),
    a(Fact, { label: "Complete until", children: a(Status, { severity: reader.behindMillis > BEHIND_MILLIS ? "LOOK" : "WELL", children: reader.markMillis > 0 ? a(Time, { millis: reader.markMillis }) : "Waiting for its first backup" }) }),
    a(Fact, { label: "Behind by", children: duration(Math.round(reader.behindMillis / 1e3)) }),
    reader.gapMillis > 0 && a(Fact, { label: "Last gap", children: a(Time, { millis: reader.gapMillis }) })
  ] }) }, reader.name)) });
}

var LABELS = { drain: "Drain and stop", add: "Add back", rest: "Remove temporarily", remove: "Remove permanently" }, LEAST_FREE = 0.2, MOST_INDEX = 0.8;
function actsOf({ node, cluster }) {
  if (cluster.nodes.length === 1) return [];
  let acts = node.reachable ? ["drain"] : [];
  return node.state === "ACTIVE" && acts.push("rest", "remove"), node.state === "DRAINING" && acts.push("add", "remove"), acts;
}
function NodeCard({
  node,
  cluster,
  may,
  onAct
}) {
  let [severity, state] = stateOf(node), acts = actsOf({ node, cluster }).filter(may), actions = a($, { children: [
    a(Status, { severity, children: state }),
    acts.length > 0 && a(Menu, { icon: "more", label: `Actions for ${node.id}`, children: acts.map((act) => a(MenuItem, { danger: act === "remove", onClick: () => onAct(act), children: LABELS[act] }, act)) })
  ] });
  return a(
    Card,
    {
      title: visible(node.id),
      about: a(Text, { children: node.zone }),
      actions,
      footer: a(Restart, { node, cluster }),
      children: a(Facts, { children: [
        a(Fact, { label: "Replicas", children: [
          node.replicas,
          node.reachable && `, leader of ${node.partitionsLed}`
        ] }),
        a(Fact, { label: "Disk", children: a(Disk, { free: node.diskFreeBytes, size: node.diskSizeBytes }) }),
        !!node.heapMaxBytes && a(Resources, { node }),
        a(Fact, { label: "Version", children: node.version ? a(Text, { children: node.version }) : a(Unknown, {}) }),
        !!node.httpPort && a(Fact, { label: "AWS APIs", children: a(Text, { children: `${node.tls ? "https" : "http"}://${node.apiAddress.replace(/:\d+$/, "")}:${node.httpPort}` }) }),
        a(Fact, { label: node.apiAddress ? "gRPC" : "Peer address", children: a(Text, { children: node.apiAddress || node.peerAddress }) })
      ] })
    }
  );
}
function Resources({ node }) {
  let { heapUsedBytes = 0, heapMaxBytes = 0, indexBytes = 0, indexLimitBytes = 0 } = node, index = `${bytes(indexBytes)} of ${bytes(indexLimitBytes)}`;
  return a($, { children: [
    a(Fact, { label: "Heap", children: [
      bytes(heapUsedBytes),
      " of ",
      bytes(heapMaxBytes)
    ] }),
    indexLimitBytes > 0 && a(Fact, { label: "Resources", children: a("span", { title: "Heap used to track queues, topics and other resources. At the limit, new ones are rejected.", children: indexBytes > MOST_INDEX * indexLimitBytes ? a(Status, { severity: "LOOK", children: index }) : index }) }),
    a(Fact, { label: "CPU", children: [
      node.cpuPercent,
      " % of ",
      plural(node.processors ?? 0, "core")
    ] }),
    a(Fact, { label: "Connections", children: count(node.connections ?? 0) }),
    a(Fact, { label: "Uptime", children: duration(node.uptimeSeconds ?? 0) })
  ] });
}
var Unknown = () => a("span", { class: "muted", children: "Unknown" });
function Disk({ free = 0, size }) {
  if (!size) return a(Unknown, {});
  let words = `${percent(free, size)} free of ${bytes(size).replace(" ", " ")}`;
  return free < LEAST_FREE * size ? a(Status, { severity: "LOOK", children: words }) : a("span", { children: words });
}
function Restart({ node, cluster }) {
  return node.awaySinceMillis ? a("p", { class: "muted", children: [
    "Last seen ",
    a(Time, { millis: node.awaySinceMillis })
  ] }) : node.reason ? a("p", { class: "muted", children: [
    "Not ready: ",
    a(Text, { children: node.reason })
  ] }) : node.drainRefusal ? a("p", { class: "muted", children: [
    a("strong", { class: "warn", children: "Do not restart." }),
    " ",
    a(Text, { children: node.drainRefusal })
  ] }) : needing(cluster, node.id).length > 0 ? a("p", { class: "muted", children: "Its queues are unavailable during a restart" }) : a("p", { class: "muted", children: [
    a(Icon, { name: "check" }),
    " Safe to restart"
  ] });
}

var RING = "M6 1.75a4.25 4.25 0 1 0 0 8.5 4.25 4.25 0 0 0 0-8.5", LOOKS = {
  leads: ["Leader", "cluster-leads", RING],
  follows: ["Follower", "muted", RING],
  behind: ["behind", "warn", `${RING}V6h4`],
  heals: ["Recovering", "warn", "M6 2v8M2 6h8"],
  silent: ["Unreachable", "bad", "M2.5 2.5l7 7M9.5 2.5l-7 7"],
  joins: ["Joining", "info", `${RING}V6h4`],
  leaves: ["Leaving", "info", "M1.5 6h9M7 2.5L10.5 6 7 9.5"]
};
function Replica({ partition, node }) {
  let role = roleOf(partition, node);
  if (!role) return a("span", { class: "unseen", children: "No replica" });
  let [word, tone, shape] = LOOKS[role], behind = entriesBehind(partition, node), follows = role === "follows" || role === "behind";
  return a("span", { class: `cluster-replica ${tone}`, title: follows ? `${plural(behind, "entry", "entries")} behind` : word, children: [
    a("svg", { viewBox: "0 0 12 12", "aria-hidden": "true", children: a("path", { d: shape }) }),
    a("span", { children: role === "behind" ? `${count(behind)} ${word}` : word })
  ] });
}
function State({ partition, cluster }) {
  let [severity, words] = standingOf(partition, cluster), { move } = partition, moves = move && move.step !== "CREATING";
  return a("div", { class: "row", children: [
    (!moves || severity !== "WELL") && a(Status, { severity, children: words }),
    moves && a("span", { class: "info", children: a(Text, { children: move.adding ? `Moving to ${move.adding}: ${move.percent} %` : `Leaving ${move.removing}` }) })
  ] });
}
function Busiest({ cluster }) {
  let rows = cluster.partitions.flatMap(({ number, traffic }) => number > 0 && traffic ? [{ number, ...traffic }] : []).sort((a2, b) => b.load - a2.load).slice(0, 3), columns = [
    { label: "Partition", cell: (row) => row.number },
    {
      label: "Main sources",
      kind: "wrap",
      cell: (row) => a(Text, { children: row.sources.map((it) => `${it.kind} ${it.name} (${it.percent} %)`).join(", ") })
    },
    { label: "Commands/s", kind: "number", cell: (row) => count(row.commandsPerSecond) },
    { label: "Data/s", kind: "number", hide: "narrow", cell: (row) => bytes(row.bytesPerSecond) }
  ];
  return rows.length === 0 ? null : a(Card, { flush: !0, title: "Busiest partitions", children: a(Table, { label: "Busiest partitions", columns, rows, rowKey: (row) => row.number }) });
}
function Replicas({ cluster, members }) {
  let { replicas = 1, leaderZone = "" } = cluster.settings ?? {}, columns = [
    { label: "Partition", cell: (row) => a("span", { class: "name", children: partitionName(row) }) },
    ...members.map(({ id }) => ({
      label: visible(id),
      cell: (row) => a(Replica, { partition: row, node: id })
    })),
    { label: "Status", kind: "wrap", cell: (row) => a(State, { partition: row, cluster }) },
    { label: "Queues", kind: "number", hide: "narrow", cell: (row) => row.number > 0 && a(Count, { value: row.queues }) },
    { label: "Raft term", kind: "number", hide: "narrow", cell: (row) => a(Count, { value: row.term }) }
  ], about = `${Math.min(replicas, members.length)} per partition, leaders in ${leaderZone || "any zone"}`;
  return a("div", { class: "cluster-map", children: a(Card, { flush: !0, title: "Replicas", about: members.length > 1 && a(Text, { children: about }), children: a(Table, { label: "Replicas", columns, rows: cluster.partitions, rowKey: (row) => row.number }) }) });
}

var RIGHTS = {
  drain: "tern:DrainNode",
  rest: "tern:RemoveNode",
  remove: "tern:RemoveNode",
  add: "tern:AddNode"
}, ACTIONS = [
  "tern:DrainNode",
  "tern:RemoveNode",
  "tern:AddNode",
  "tern:ChangeSettings",
  "tern:AddPartitions"
], EVERY_MILLIS = 2e3;
function Cluster() {
  let poll = usePoll("GetClusterMap", {}, { everyMillis: EVERY_MILLIS }), may = useMay("", ACTIONS), [open, setOpen] = s(), close = () => setOpen(void 0), cluster = poll.data?.cluster, members = poll.data ? membersOf(poll.data) : [], zones = [...new Set(members.map((node) => node.zone))], about = cluster && a("span", { children: [
    plural(members.length, "node"),
    " in ",
    plural(zones.length, "zone"),
    ", as seen by ",
    a(Text, { children: cluster.nodeId })
  ] }), maySet = may("tern:ChangeSettings") || may("tern:AddPartitions");
  return a(
    Page,
    {
      title: "Cluster",
      about,
      actions: cluster && maySet && a(Button, { onClick: () => setOpen("settings"), children: "Settings" }),
      children: [
        a(Loaded, { poll, children: () => cluster && a($, { children: [
          cluster.pendingLogic > 0 && a(Notice, { children: [
            "The upgrade waits for ",
            a("code", { children: "tern cluster finalize" }),
            ". Until then you can roll back, and these features are off: ",
            cluster.pendingFeatures.join(", "),
            "."
          ] }),
          a("div", { class: "cluster-nodes", children: members.map((node) => a(
            NodeCard,
            {
              node,
              cluster,
              may: (act) => may(RIGHTS[act]),
              onAct: (act) => setOpen({ act, node })
            },
            node.id
          )) }),
          members.length === 1 && a(Notice, { children: "This cluster has one node, so your data is not replicated. With three nodes, the cluster survives the failure of any one." }),
          a(Replicas, { cluster, members }),
          a(Busiest, { cluster }),
          a(Backups, { status: cluster.backups }),
          a(LogReaders, { readers: cluster.logReaders }),
          a(Checklist, { checks: poll.data?.checks ?? [] })
        ] }) }),
        cluster && open === "settings" && a(SettingsDialog, { cluster, zones, may, onClose: close }),
        cluster && typeof open == "object" && a(NodeDialog, { act: open.act, node: open.node, cluster, onClose: close })
      ]
    }
  );
}
export {
  Cluster
};

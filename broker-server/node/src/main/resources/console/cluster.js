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
  percent,
  plural,
  s,
  useMay,
  usePoll,
  visible
} from "./console.js";

// src/screens/cluster/standing.ts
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
function standingOf({ leader, replicas, move }) {
  if (move?.step === "CREATING") return ["LOOK", "Being made"];
  if (!leader) return ["BAD", "No leader"];
  let sound = replicas.filter((replica) => replica.applied !== void 0 && !replica.healing).length;
  return sound === replicas.length ? ["WELL", "Well"] : ["LOOK", 2 * (sound - 1) > replicas.length ? "Lacks a replica" : "One more loss stops it"];
}
function stateOf(node) {
  return node.state === "LOST" ? ["BAD", "Disk lost"] : node.state === "REMOVED" ? ["LOOK", "Being removed"] : node.reachable ? node.state === "DRAINING" ? ["LOOK", "Removed for now"] : node.ready ? ["WELL", "Ready"] : ["LOOK", "Not ready"] : ["BAD", "Away"];
}
var heldBy = (cluster, node) => cluster.partitions.filter((partition) => partition.replicas.some((replica) => replica.nodeId === node)), needing = (cluster, node) => heldBy(cluster, node).filter(({ replicas }) => replicas.length < 3);

// src/screens/cluster/acts.tsx
var plans = (nodeId, name = visible(nodeId)) => ({
  drain: {
    title: `Drain and stop ${name}`,
    says: "Other nodes take over what it leads, then its process ends. It keeps its data. The console cannot start it again.",
    act: () => call("DrainNode", { nodeId }).then(
      ({ handedOver, kept }) => `${name} has handed over ${plural(handedOver, "partition")} and stops.${kept ? ` Nobody took over ${kept} more.` : ""}`
    )
  },
  rest: {
    title: `Remove ${name} for now`,
    says: "Its replicas move away, as far as other nodes can take them. It stays a member, and you can add it again.",
    act: () => call("RemoveNode", { nodeId, forNow: !0 }).then(() => `${name} is being emptied.`)
  },
  remove: {
    title: `Remove ${name} for good`,
    says: "Its replicas move to other nodes, one after another. This cannot be undone: it can join again only with an empty data folder.",
    act: () => call("RemoveNode", { nodeId }).then(() => `${name} is being removed.`)
  },
  add: {
    title: `Add ${name} again`,
    says: "Replicas move back to it, one after another.",
    act: () => call("AddNode", { nodeId }).then(() => `${name} takes replicas again.`)
  }
}), names = (partitions) => partitions.map(({ number }) => number || "catalogue").join(", ") || "none";
function NodeDialog({ act: kind, node, cluster, onClose }) {
  let { title, says, act } = plans(node.id)[kind], dialog = { title, button: title, act, onClose };
  if (kind === "add")
    return a(ActDialog, { ...dialog, children: a("p", { children: says }) });
  let held = heldBy(cluster, node.id), stopped = kind === "drain" ? needing(cluster, node.id) : [];
  return a(TypeNameDialog, { ...dialog, name: node.id, children: [
    a("p", { children: says }),
    a(Facts, { children: [
      a(Fact, { label: "Partitions it holds", children: names(held) }),
      a(Fact, { label: "Partitions it leads", children: names(held.filter(({ leader }) => leader === node.id)) })
    ] }),
    stopped.length > 0 && a(Notice, { tone: "bad", children: [
      "These partitions stop until it is back: ",
      names(stopped),
      "."
    ] }),
    kind !== "rest" && node.id === cluster.nodeId && a(Notice, { tone: "warn", children: "This node serves this page. Go on in the console of another one." })
  ] });
}
var settingsOf = ({ settings, partitions }) => ({
  replicas: String(settings?.replicas),
  zone: settings?.leaderZone ?? "",
  partitions: String(partitions.length - 1)
});
async function save(old, next) {
  return next.zone !== old.zone && await call("ChangeSettings", { leaderZone: next.zone }), next.replicas !== old.replicas && await call("ChangeSettings", { replicas: Number(next.replicas) }), next.partitions !== old.partitions && await call("AddPartitions", { total: Number(next.partitions) }), "Saved. The cluster follows step by step.";
}
function SettingsDialog({ cluster, zones, may, onClose }) {
  let [edits, setEdits] = s({}), old = settingsOf(cluster), next = { ...old, ...edits }, field = (key) => ({
    value: next[key],
    onChange: (value) => setEdits({ ...edits, [key]: value })
  }), fewer = Number(next.replicas) < Number(old.replicas), same = JSON.stringify(old) === JSON.stringify(next);
  return a(
    ActDialog,
    {
      title: "Cluster settings",
      button: "Save",
      danger: fewer,
      disabled: same,
      act: () => save(old, next),
      onClose,
      children: [
        may("tern:ChangeSettings") && a($, { children: [
          a(
            SelectField,
            {
              label: "Leader zone",
              hint: "Where partitions are led, if possible. Choose the zone of your clients.",
              options: [["", "Any zone"], ...zones.map((zone) => [zone, visible(zone)])],
              ...field("zone")
            }
          ),
          a(
            SelectField,
            {
              label: "Replicas",
              hint: "Copies of each partition, where there are so many nodes.",
              options: ["1", "3", "5", "7"].map((each) => [each, each]),
              ...field("replicas")
            }
          )
        ] }),
        fewer && a(Notice, { tone: "warn", children: [
          "Copies are deleted.",
          next.replicas === "1" && " With one left, a lost disk loses messages."
        ] }),
        may("tern:AddPartitions") && a(
          TextField,
          {
            label: "Partitions",
            type: "number",
            required: !0,
            min: Number(old.partitions),
            hint: "Can only rise. New queues go to new partitions; older ones stay.",
            ...field("partitions")
          }
        )
      ]
    }
  );
}

// src/screens/cluster/node.tsx
var LABELS = { drain: "Drain and stop", add: "Add again", rest: "Remove for now", remove: "Remove for good" }, LEAST_FREE = 0.2;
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
    acts.length > 0 && a(Menu, { icon: "more", label: `More for ${node.id}`, children: acts.map((act) => a(MenuItem, { danger: act === "remove", onClick: () => onAct(act), children: LABELS[act] }, act)) })
  ] });
  return a(
    Card,
    {
      title: visible(node.id),
      about: a(Text, { children: node.zone }),
      actions,
      footer: a(Restart, { node, cluster }),
      children: a(Facts, { children: [
        a(Fact, { label: "Holds", children: [
          plural(node.replicas, "replica"),
          node.reachable && `, leads ${node.partitionsLed}`
        ] }),
        a(Fact, { label: "Disk", children: a(Disk, { free: node.diskFreeBytes, size: node.diskSizeBytes }) }),
        a(Fact, { label: "Version", children: node.version ? a(Text, { children: node.version }) : a(Unknown, {}) }),
        a(Fact, { label: "Address", children: a(Text, { children: node.apiAddress || node.peerAddress }) })
      ] })
    }
  );
}
var Unknown = () => a("span", { class: "muted", children: "Not known" });
function Disk({ free = 0, size }) {
  if (!size) return a(Unknown, {});
  let words = `${percent(free, size)} free of ${bytes(size).replace(" ", " ")}`;
  return free < LEAST_FREE * size ? a(Status, { severity: "LOOK", children: words }) : a("span", { children: words });
}
function Restart({ node, cluster }) {
  return node.awaySinceMillis ? a("p", { class: "muted", children: [
    "Last answered ",
    a(Time, { millis: node.awaySinceMillis })
  ] }) : node.reason ? a("p", { class: "muted", children: [
    "Not ready: ",
    a(Text, { children: node.reason })
  ] }) : node.drainRefusal ? a("p", { class: "muted", children: [
    a("strong", { class: "warn", children: "Do not restart." }),
    " ",
    a(Text, { children: node.drainRefusal })
  ] }) : needing(cluster, node.id).length > 0 ? a("p", { class: "muted", children: "Its queues pause while it restarts" }) : a("p", { class: "muted", children: [
    a(Icon, { name: "check" }),
    " May be restarted"
  ] });
}

// src/screens/cluster/replicas.tsx
var RING = "M6 1.75a4.25 4.25 0 1 0 0 8.5 4.25 4.25 0 0 0 0-8.5", LOOKS = {
  leads: ["Leads", "cluster-leads", RING],
  follows: ["Follows", "muted", RING],
  behind: ["behind", "warn", `${RING}V6h4`],
  heals: ["Heals", "warn", "M6 2v8M2 6h8"],
  silent: ["No answer", "bad", "M2.5 2.5l7 7M9.5 2.5l-7 7"],
  joins: ["Joins", "info", `${RING}V6h4`],
  leaves: ["Leaves", "info", "M1.5 6h9M7 2.5L10.5 6 7 9.5"]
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
function State({ partition }) {
  let [severity, words] = standingOf(partition), { move } = partition, moves = move && move.step !== "CREATING";
  return a("div", { class: "row", children: [
    (!moves || severity !== "WELL") && a(Status, { severity, children: words }),
    moves && a("span", { class: "info", children: a(Text, { children: move.adding ? `Moves to ${move.adding}: ${move.percent} %` : `Leaves ${move.removing}` }) })
  ] });
}
function Replicas({ cluster, members }) {
  let { replicas = 1, leaderZone = "" } = cluster.settings ?? {}, columns = [
    { label: "Partition", cell: (row) => a("span", { class: "name", children: partitionName(row) }) },
    ...members.map(({ id }) => ({
      label: visible(id),
      cell: (row) => a(Replica, { partition: row, node: id })
    })),
    { label: "State", kind: "wrap", cell: (row) => a(State, { partition: row }) },
    { label: "Queues", kind: "number", hide: "narrow", cell: (row) => row.number > 0 && a(Count, { value: row.queues }) },
    { label: "Term", kind: "number", hide: "narrow", cell: (row) => a(Count, { value: row.term }) }
  ], about = `${Math.min(replicas, members.length)} of each partition, led in ${leaderZone || "any zone"}`;
  return a("div", { class: "cluster-map", children: a(Card, { flush: !0, title: "Replicas", about: members.length > 1 && a(Text, { children: about }), children: a(Table, { label: "Replicas", columns, rows: cluster.partitions, rowKey: (row) => row.number }) }) });
}

// src/screens/cluster/cluster.lazy.tsx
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
    ", as ",
    a(Text, { children: cluster.nodeId }),
    " sees",
    " ",
    members.length > 1 ? "them" : "it"
  ] }), maySet = may("tern:ChangeSettings") || may("tern:AddPartitions");
  return a(
    Page,
    {
      title: "Cluster",
      about,
      actions: cluster && maySet && a(Button, { onClick: () => setOpen("settings"), children: "Settings" }),
      children: [
        a(Loaded, { poll, children: () => cluster && a($, { children: [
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
          members.length === 1 && a(Notice, { children: "A second copy needs more nodes. With three, any one of them may fail." }),
          a(Replicas, { cluster, members })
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

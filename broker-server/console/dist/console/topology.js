import {
  $,
  Button,
  Card,
  Choice,
  Count,
  Empty,
  Icon,
  Loaded,
  Notice,
  Page,
  Rate,
  SearchField,
  Status,
  TONES,
  Table,
  Text,
  Why,
  a,
  classes,
  count,
  endOf,
  hrefWith,
  lazy,
  nameOf,
  plural,
  problemKey,
  queueArn,
  resourceHref,
  s,
  session,
  setParams,
  topicHref,
  topologyHref,
  usePoll,
  useRoute,
  visible
} from "./console.js";

var names = new Intl.Collator("en", { numeric: !0 }), byName = (a2, b) => +!a2 - +!b || names.compare(a2?.name ?? "", b?.name ?? ""), rank = (place) => ({ WELL: 0, LOOK: 1, BAD: 2 })[place?.severity ?? "WELL"], placesOf = (way) => [way.topic, way.target, ...way.exits.flatMap((exit) => [exit.via, exit.place])].filter(
  (place) => place !== void 0
), isSource = ({ noun }) => ["schedule group", "rule", "alarm"].includes(noun);
function waysOf({ places, links }) {
  let placeAt = (at) => places[at], leaving = (at) => links.filter((link) => link.kind === "CONNECTOR" && link.from === at), fed = new Set(links.map((link) => link.to)), beginsRow = ({ kind, from, to }) => kind === "SUBSCRIPTION" || kind === "CONNECTOR" && (placeAt(from).kind === "CONNECTOR" ? !fed.has(from) && (isSource(placeAt(from)) || placeAt(to).kind !== "EXTERNAL") : !["QUEUE", "ENDPOINT"].includes(placeAt(from).kind)), exits = new Map();
  for (let { subscriptionArn, from, to, label, paused } of links.filter((link) => !beginsRow(link))) {
    let [key, place] = [subscriptionArn || from, placeAt(to)], through = (place.kind === "CONNECTOR" ? leaving(to) : []).map((next) => ({
      label: next.label,
      paused: next.paused,
      via: place,
      condition: label,
      place: placeAt(next.to)
    }));
    exits.set(key, [...exits.get(key) ?? [], ...through.length ? through : [{ label, paused, place }]]);
  }
  let exitsOf = (...keys) => keys.flatMap((key) => exits.get(key) ?? []), ways = links.filter(beginsRow).map((link) => ({
    topic: places[link.from],
    link,
    target: places[link.to],
    exits: exitsOf(link.to, link.subscriptionArn)
  })), drawn = new Set([
    ...ways.flatMap((way) => [way.topic, way.target]),
    ...[...exits.values()].flat().map((exit) => exit.via)
  ]);
  for (let [at, place] of places.entries())
    drawn.has(place) || place.gone && fed.has(at) && !exits.has(at) || (place.kind === "TOPIC" || isSource(place) && !fed.has(at) ? ways.push({ topic: place, exits: [] }) : (exits.has(at) || !fed.has(at)) && ways.push({ target: place, exits: exitsOf(at) }));
  return ways;
}
function found(ways, text) {
  let has = (words = "") => words.toLowerCase().includes(text.trim().toLowerCase());
  return ways.filter((way) => has(way.link?.label) || placesOf(way).some((place) => has(place.name)));
}
var sorted = (ways) => ways.toSorted(
  (a2, b) => byName(a2.exits[0]?.place, b.exits[0]?.place) || a2.exits.length - b.exits.length || byName(a2.target, b.target) || byName(a2.topic, b.topic)
);
function grouped(ways) {
  let byTopic = new Map();
  for (let way of sorted(ways)) byTopic.set(way.topic, [...byTopic.get(way.topic) ?? [], way]);
  let counted = new Set();
  return [...byTopic].sort(([a2], [b]) => byName(a2, b)).map(([topic, own]) => {
    let fresh = own.flatMap(placesOf).filter((place) => !counted.has(place));
    for (let place of fresh) counted.add(place);
    return { key: topic?.arn ?? "", ways: own, worst: Math.max(0, ...fresh.map(rank)) };
  }).sort((a2, b) => b.worst - a2.worst).map(({ worst, ...group }) => ({ ...group, needsCare: worst > 0 }));
}
function joins(above, way) {
  if (!above || !way) return { topic: !1, target: !1, exit: !1 };
  let sameExits = above.exits.length === way.exits.length && way.exits.every((exit, at) => exit.place === above.exits[at]?.place);
  return {
    topic: !!way.topic && way.topic === above.topic,
    target: !!way.target && way.target === above.target && sameExits,
    exit: sameExits && way.exits.length === 1
  };
}
function rowsOf(ways) {
  let ups = ways.map((way, at) => joins(ways[at - 1], way));
  return ways.map((way, at) => ({
    way,
    up: ups[at],
    down: { ...joins(way, ways[at + 1]), exit: !!ups.find((up, other) => other > at && !up.target)?.exit }
  }));
}
function feeders({ places, links }) {
  let counts = new Map();
  for (let { to } of links) counts.set(places[to], (counts.get(places[to]) ?? 0) + 1);
  return counts;
}

var iconOf = ({ kind, arn }) => kind === "ENDPOINT" || kind === "EXTERNAL" ? "link" : endOf(arn).icon, BREAKS = /(?<=\w[/_@])|(?<=[a-z])(?=[A-Z])/, wordsOf = (link) => link.denied ? "filter hidden" : link.label || "all messages", nothingAfter = (source) => source?.kind === "TOPIC" ? "No subscriptions" : "No targets";
function hrefOf({ kind, arn }, topic) {
  return kind === "ENDPOINT" ? topicHref(topic?.name ?? "") : kind === "CONNECTOR" ? resourceHref(arn) : arn ? hrefWith({ around: arn, find: "" }) : void 0;
}
function Figure({ place }) {
  return place.gone ? a($, { children: "missing" }) : place.kind === "CONNECTOR" ? place.count ? a($, { children: [
    count(place.count),
    " waiting"
  ] }) : null : place.count === void 0 && (place.noun || place.kind === "EXTERNAL") ? null : place.kind === "TOPIC" ? a(Rate, { perMinute: place.count }) : a(Count, { value: place.count });
}
function Box({ place, topic, feeders: feeders2 = 0, current, joined }) {
  let well = place.severity === "WELL";
  return a(
    "a",
    {
      class: classes(
        "topo-box",
        `topo-${place.kind.toLowerCase()}`,
        !well && TONES[place.severity],
        place.gone && "topo-gone",
        joined && "topo-joined"
      ),
      href: hrefOf(place, topic),
      title: visible([place.name, place.note || place.noun].filter(Boolean).join(": ")),
      "aria-current": current || void 0,
      children: [
        !well && a(Status, { severity: place.severity }),
        (well || place.kind === "CONNECTOR") && a(Icon, { name: iconOf(place) }),
        a("span", { class: "topo-name", children: a("bdi", { children: visible(place.name).split(BREAKS).flatMap((piece, at) => [piece, a("wbr", {}, at)]) }) }),
        feeders2 > 1 && a("span", { class: "topo-shared", title: `Receives messages from ${feeders2} sources`, children: [
          "×",
          feeders2
        ] }),
        a("span", { class: "topo-figure", children: a(Figure, { place }) })
      ]
    }
  );
}

var FEW = 6;
function Name({ place, topic }) {
  return a("a", { class: "name", href: hrefOf(place, topic), children: a(Text, { children: place.name }) });
}
function edgesOf(ways) {
  let exits = new Set(), edges = [];
  for (let way of ways) {
    way.topic && edges.push({ from: way.topic, words: way.link ? wordsOf(way.link) : nothingAfter(way.topic), to: way.target });
    for (let exit of way.exits) {
      let { via, label, place } = exit;
      !way.target || exits.has(exit) || (via && !exits.has(via) && edges.push({ from: way.target, words: exit.condition || via.noun, to: via }), edges.push({ from: via ?? way.target, words: label, to: place }), exits.add(exit).add(via ?? exit));
    }
  }
  return edges;
}
function LinkTable({ ways }) {
  return a(
    Table,
    {
      label: "Links",
      rows: edgesOf(ways).map((edge, at) => ({ ...edge, at })),
      rowKey: (edge) => edge.at,
      columns: [
        {
          label: "From",
          kind: "wrap",
          cell: ({ from }) => from.kind === "ENDPOINT" ? a(Text, { children: from.name }) : a(Name, { place: from })
        },
        { label: "Condition", kind: "wrap", cell: ({ words }) => a(Text, { children: words }) },
        { label: "To", kind: "wrap", cell: ({ from, to }) => to && a(Name, { place: to, topic: from }) },
        { label: "Messages", kind: "number", cell: ({ to }) => to && !to.gone && a(Figure, { place: to }) },
        {
          label: "Status",
          kind: "wrap",
          cell: ({ to }) => to?.note && a(Status, { severity: to.severity, children: a(Text, { children: to.note }) })
        }
      ]
    }
  );
}
function Care({ overview: { problems, problemsTotal: total } }) {
  let [all, setAll] = s(!1);
  if (total === 0) return null;
  let few = matchMedia("(width < 720px)").matches ? 0 : FEW, shown = all ? problems : problems.slice(0, few);
  return a(
    Card,
    {
      flush: !0,
      title: "Needs attention",
      about: count(total),
      actions: problems.length > few && a(Button, { small: !0, onClick: () => setAll(!all), children: all ? "Show less" : "Show all" }),
      children: shown.length > 0 && a("ul", { class: "topo-care", children: shown.map((problem) => a("li", { children: a(Why, { problem }) }, problemKey(problem))) })
    }
  );
}
function Beyond({ find, shown }) {
  let request = find ? { contains: find.trim().slice(0, 80) } : void 0, topics = usePoll("ListTopicFigures", request, { everyMillis: 0 }).data?.topics ?? [], queues = usePoll("ListQueueFigures", request, { everyMillis: 0 }).data?.queues ?? [];
  return a(Notice, { children: a("div", { class: "stack tight", children: [
    a("p", { children: [
      "Showing the first ",
      count(shown),
      " topics, queues and endpoints. Search for a topic or queue to see its connections."
    ] }),
    topics.length + queues.length > 0 && a("div", { class: "row", children: [
      topics.slice(0, FEW).map(({ name, arn }) => a(Button, { small: !0, icon: "topic", href: topologyHref(arn), children: name }, arn)),
      queues.slice(0, FEW).map(({ name }) => a(Button, { small: !0, icon: "queue", href: topologyHref(queueArn(name)), children: name }, name))
    ] })
  ] }) });
}

function Wire({
  from,
  to,
  looks,
  children
}) {
  let end = (side, at) => a("span", { class: classes("topo-end", side, at?.[0] && "topo-up", at?.[1] && "topo-down") });
  return a("div", { class: classes("topo-wire", looks), children: [
    end("topo-from", from),
    children,
    a("span", { class: "topo-line" }),
    end("topo-to", to)
  ] });
}
function Filter({ way, scene }) {
  let { link } = way;
  return link ? link.label && way.target?.kind === "CONNECTOR" ? a("a", { class: "topo-label topo-filter", href: hrefOf(way.target), title: visible(link.label), children: a(Text, { children: link.label }) }) : link.kind === "CONNECTOR" ? a("span", { class: "topo-label", children: a(Text, { children: link.label || way.target?.noun || way.topic?.noun || "" }) }) : link.denied || session.mode === "metrics" || !link.subscriptionArn ? a("span", { class: "topo-label", children: a(Text, { children: wordsOf(link) }) }) : a(
    "button",
    {
      type: "button",
      class: classes("topo-label", link.label && "topo-filter"),
      title: visible(wordsOf(link)),
      onClick: () => scene.onFilter(way),
      children: a(Text, { children: wordsOf(link) })
    }
  ) : null;
}
function Row({ way, up, down, scene }) {
  let { topic, target, exits } = way, box = (place, joined) => a(
    Box,
    {
      place,
      topic,
      joined,
      feeders: scene.feeders.get(place),
      current: place === scene.focus
    }
  );
  return a("li", { class: "topo-row", children: [
    a("div", { class: "topo-source", children: topic ? box(topic, up.topic) : a("span", { class: "topo-note", children: "Sent directly" }) }),
    target ? a(
      Wire,
      {
        from: [up.topic, down.topic],
        to: [up.target, down.target],
        looks: classes(target.gone && "topo-broken", !topic && "topo-direct", way.link?.paused && "topo-paused"),
        children: a(Filter, { way, scene })
      }
    ) : a("span", { class: "topo-note", children: nothingAfter(topic) }),
    a("div", { class: "topo-target", children: target && box(target, up.target) }),
    a("div", { class: classes("topo-exits", up.target && "topo-passed", down.exit && "topo-through"), children: exits.map(({ label, paused, via, condition, place }, at) => a("div", { class: "topo-exit", children: [
      a(
        Wire,
        {
          from: [at > 0, at < exits.length - 1],
          to: [up.exit, down.exit],
          looks: classes((place.gone || via?.severity === "BAD") && "topo-broken", paused && "topo-paused"),
          children: via ? a(
            "a",
            {
              class: "topo-label topo-filter",
              href: hrefOf(via),
              title: visible([via.name, condition, via.note].filter(Boolean).join(": ")),
              children: [
                via.severity !== "WELL" && a(Status, { severity: via.severity }),
                " ",
                label || via.noun.split(" ").at(-1)
              ]
            }
          ) : label && a(
            "span",
            {
              class: "topo-label",
              title: place.kind === "CONNECTOR" || paused ? visible(label) : `Dead letters: ${label}`,
              children: place.kind === "CONNECTOR" && !paused ? place.noun.split(" ").at(-1) : label.replace("after ", "")
            }
          )
        }
      ),
      a("div", { children: box(place, up.exit) })
    ] }, at)) })
  ] });
}
function Folded({ ways, onOpen }) {
  let topic = ways[0]?.topic;
  return a("li", { class: "topo-row topo-folded", children: [
    a("div", { class: "topo-source", children: topic ? a(Box, { place: topic }) : a("span", { class: "topo-note", children: "Sent directly" }) }),
    a(Wire, { looks: !topic && "topo-direct", children: a("button", { type: "button", class: "topo-label", tabIndex: -1, onClick: onOpen, children: plural(ways.length, topic?.kind === "TOPIC" ? "subscription" : "target") }) }),
    a("p", { class: "topo-note topo-names cut", children: ways.toSorted((a2, b) => rank(b.target) - rank(a2.target)).map(
      ({ target }, at) => target && a("span", { children: [
        target.severity !== "WELL" && a(Status, { severity: target.severity }),
        " ",
        a(Text, { children: target.name })
      ] }, at)
    ) })
  ] });
}
function Picture({ groups, folding, ...scene }) {
  return a("div", { class: classes("topo", folding && "topo-folds"), children: [
    a("div", { class: "topo-row topo-head", "aria-hidden": "true", children: [
      a("span", { children: [
        "Source ",
        a("span", { children: "Published" })
      ] }),
      a("span", { children: "Filter" }),
      a("span", { children: [
        "Target ",
        a("span", { children: "Messages" })
      ] }),
      a("div", { class: "topo-exit", children: [
        a("span", {}),
        a("span", { children: [
          "Next ",
          a("span", { children: "Messages" })
        ] })
      ] })
    ] }),
    groups.map((group) => {
      let name = scene.focus?.name ?? group.ways[0]?.topic?.name ?? "Other queues", folds = folding && group.ways.length > 1, open = !folds || folding.isOpen(group), toggle = () => folding?.toggle(group);
      return a("div", { class: "topo-group", children: [
        folds && a(
          "button",
          {
            type: "button",
            class: "button quiet small square topo-fold",
            "aria-expanded": open,
            "aria-label": `Connections of ${name}`,
            onClick: toggle,
            children: a(Icon, { name: open ? "down" : "right" })
          }
        ),
        a("ul", { "aria-label": name, children: open ? rowsOf(group.ways).map((row, at) => a(Row, { ...row, scene }, row.way.link?.subscriptionArn || at)) : a(Folded, { ways: group.ways, onOpen: toggle }) })
      ] }, group.key);
    })
  ] });
}

var FilterDialog = lazy(async () => (await import("./topics.js")).FilterDialog), UNFOLDED_ROWS = 48;
function Topology({ overview }) {
  let { around = "" } = useRoute().params, poll = usePoll("GetTopology", { around, withConnectors: !0 }), focus = around ? poll.data?.places[0] : void 0;
  return a(
    Page,
    {
      title: around ? focus?.name ?? nameOf(around) : "Topology",
      parent: around ? { label: "Topology", href: hrefWith({ around: "", find: "" }) } : void 0,
      about: poll.data && sizes(poll.data),
      actions: focus && !focus.gone && focus.kind !== "EXTERNAL" && a(Button, { icon: endOf(around).icon, href: resourceHref(around), children: [
        "Open ",
        nounOf(focus)
      ] }),
      children: a(Loaded, { poll, children: (graph) => graph.places.length > 0 ? a(Graph, { graph, overview }) : a(Nothing, {}) })
    }
  );
}
var nounOf = ({ kind, noun }) => noun || (kind === "EXTERNAL" ? "endpoint" : kind.toLowerCase());
function sizes({ places }) {
  let nouns = places.filter((place) => !place.gone).map(nounOf);
  return [...new Set(["topic", "queue", ...nouns])].flatMap((noun) => {
    let { length } = nouns.filter((each) => each === noun);
    return length ? plural(length, noun) : [];
  }).join(" · ");
}
function Nothing() {
  return a(Card, { children: a(Empty, { icon: "topology", title: "No topics", actions: a(Button, { href: "#/topics", children: "Go to topics" }), children: "Topics, subscriptions, connectors and dead-letter queues appear here when you create them." }) });
}
function useFolding(all) {
  let [chosen, setChosen] = s({}), isOpen = (group) => chosen[group.key] ?? (all || group.needsCare);
  return {
    isOpen,
    toggle: (group) => setChosen({ ...chosen, [group.key]: !isOpen(group) }),
    toggleAll() {
      setChosen({}), setParams({ all: !all }, "replace");
    }
  };
}
function Graph({ graph, overview }) {
  let { around, find = "", view, all } = useRoute().params, [edited, setEdited] = s(), folding = useFolding(!!all), ways = found(waysOf(graph), find), groups = around ? [{ key: around, ways: sorted(ways), needsCare: !1 }] : grouped(ways), asList = view === "list", folds = !around && !asList && ways.length > UNFOLDED_ROWS;
  return a($, { children: [
    a("div", { class: "row topo-tools", children: [
      a(
        SearchField,
        {
          label: "Search topics, queues and filters",
          value: find,
          onChange: (text) => setParams({ find: text }, "replace")
        }
      ),
      a(
        Choice,
        {
          label: "View",
          value: asList ? "list" : "",
          options: [
            ["", "Diagram"],
            ["list", "List"]
          ],
          onChange: (chosen) => setParams({ view: chosen })
        }
      ),
      folds && a("div", { class: "end", children: a(Button, { onClick: folding.toggleAll, children: all ? "Collapse healthy topics" : "Expand all" }) })
    ] }),
    graph.cut && a(Beyond, { find, shown: graph.places.filter(({ noun }) => !noun).length }),
    !find && !around && overview && a(Care, { overview }),
    a(Card, { flush: !0, footer: !asList && !around && ways.length > 0 && a(Legend, {}), children: ways.length === 0 ? a(Empty, { icon: "search", title: "No results", children: "A queue appears here if it is subscribed to a topic, has a connector or a dead-letter queue, or is one." }) : asList ? a(LinkTable, { ways: groups.flatMap((group) => group.ways) }) : a(
      Picture,
      {
        groups,
        folding: folds ? folding : void 0,
        feeders: around ? new Map() : feeders(graph),
        focus: around ? graph.places[0] : void 0,
        onFilter: setEdited
      }
    ) }),
    edited?.link && a(
      FilterDialog,
      {
        arn: edited.link.subscriptionArn,
        to: edited.target?.name ?? "",
        onClose: () => setEdited(void 0)
      }
    )
  ] });
}
function Legend() {
  return a("p", { class: "hint", children: [
    "Select a topic or queue to see its connections, or a filter to test it. ",
    a("span", { class: "topo-shared", children: "×3" }),
    " marks a queue that receives messages from three sources."
  ] });
}
export {
  Topology
};

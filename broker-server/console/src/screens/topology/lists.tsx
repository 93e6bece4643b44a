// The topology in words: every link as a table, what needs care, and what the answer had no room for.

import { useState } from "preact/hooks";
import type { GetOverviewResult, Place } from "../../api";
import { count } from "../../format";
import { Button, Card, Notice, Status, Table, Text } from "../../parts";
import { usePoll } from "../../poll";
import { topologyHref } from "../../route";
import { queueArn } from "../../session";
import { problemKey, Why } from "../overview/care";
import type { Way } from "./layout";
import { Figure, hrefOf, nothingAfter, wordsOf } from "./place";

const FEW = 6;

function Name({ place, topic }: { place: Place; topic?: Place }) {
  return (
    <a class="name" href={hrefOf(place, topic)}>
      <Text>{place.name}</Text>
    </a>
  );
}

interface Edge {
  from: Place;
  words: string;
  to?: Place;
}

function edgesOf(ways: Way[]): Edge[] {
  const exits = new Set<object>();
  const edges: Edge[] = [];
  for (const way of ways) {
    if (way.topic)
      edges.push({ from: way.topic, words: way.link ? wordsOf(way.link) : nothingAfter(way.topic), to: way.target });
    for (const exit of way.exits) {
      const { via, label, place } = exit;
      if (!way.target || exits.has(exit)) continue;
      if (via && !exits.has(via)) edges.push({ from: way.target, words: exit.condition || via.noun, to: via });
      edges.push({ from: via ?? way.target, words: label, to: place });
      exits.add(exit).add(via ?? exit);
    }
  }
  return edges;
}

export function LinkTable({ ways }: { ways: Way[] }) {
  return (
    <Table
      label="Links"
      rows={edgesOf(ways).map((edge, at) => ({ ...edge, at }))}
      rowKey={(edge) => edge.at}
      columns={[
        {
          label: "From",
          kind: "wrap",
          cell: ({ from }) => (from.kind === "ENDPOINT" ? <Text>{from.name}</Text> : <Name place={from} />),
        },
        { label: "Condition", kind: "wrap", cell: ({ words }) => <Text>{words}</Text> },
        { label: "To", kind: "wrap", cell: ({ from, to }) => to && <Name place={to} topic={from} /> },
        { label: "Messages", kind: "number", cell: ({ to }) => to && !to.gone && <Figure place={to} /> },
        {
          label: "Status",
          kind: "wrap",
          cell: ({ to }) =>
            to?.note && (
              <Status severity={to.severity}>
                <Text>{to.note}</Text>
              </Status>
            ),
        },
      ]}
    />
  );
}

export function Care({ overview: { problems, problemsTotal: total } }: { overview: GetOverviewResult }) {
  const [all, setAll] = useState(false);

  if (total === 0) return null;
  // On a narrow screen the list would push the diagram out of sight.
  const few = matchMedia("(width < 720px)").matches ? 0 : FEW;
  const shown = all ? problems : problems.slice(0, few);
  return (
    <Card
      flush
      title="Needs attention"
      about={count(total)}
      actions={
        problems.length > few && (
          <Button small onClick={() => setAll(!all)}>
            {all ? "Show less" : "Show all"}
          </Button>
        )
      }
    >
      {shown.length > 0 && (
        <ul class="topo-care">
          {shown.map((problem) => (
            <li key={problemKey(problem)}>
              <Why problem={problem} />
            </li>
          ))}
        </ul>
      )}
    </Card>
  );
}

/** The search of the picture sees only what the answer holds, so this one asks the node. */
export function Beyond({ find, shown }: { find: string; shown: number }) {
  const request = find ? { contains: find.trim().slice(0, 80) } : undefined;
  const topics = usePoll("ListTopicFigures", request, { everyMillis: 0 }).data?.topics ?? [];
  const queues = usePoll("ListQueueFigures", request, { everyMillis: 0 }).data?.queues ?? [];
  return (
    <Notice>
      <div class="stack tight">
        <p>
          Showing the first {count(shown)} topics, queues and endpoints. Search for a topic or queue to see its
          connections.
        </p>
        {topics.length + queues.length > 0 && (
          <div class="row">
            {topics.slice(0, FEW).map(({ name, arn }) => (
              <Button key={arn} small icon="topic" href={topologyHref(arn)}>
                {name}
              </Button>
            ))}
            {queues.slice(0, FEW).map(({ name }) => (
              <Button key={name} small icon="queue" href={topologyHref(queueArn(name))}>
                {name}
              </Button>
            ))}
          </div>
        )}
      </div>
    </Notice>
  );
}

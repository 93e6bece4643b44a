// Why did it arrive, or not: the way from topics and streams to queues, functions and buckets.

import { useState } from "preact/hooks";
import type { GetOverviewResult, GetTopologyResult, Place } from "../../api";
import { plural } from "../../format";
import { Button, Card, Choice, Empty, Loaded, lazy, Page, SearchField } from "../../parts";
import { usePoll } from "../../poll";
import { hrefWith, setParams, useRoute } from "../../route";
import { nameOf } from "../../session";
import { endOf, resourceHref } from "../connectors/model";
import { feeders, found, type Group, grouped, sorted, type Way, waysOf } from "./layout";
import { Beyond, Care, LinkTable } from "./lists";
import { Picture } from "./picture";

const FilterDialog = lazy(async () => (await import("../topics/topics.lazy")).FilterDialog);

/** With more rows than this, only the topics that need care begin unfolded. */
const UNFOLDED_ROWS = 48;

export function Topology({ overview }: { overview?: GetOverviewResult }) {
  const { around = "" } = useRoute().params;
  const poll = usePoll("GetTopology", { around, withConnectors: true });
  const focus = around ? poll.data?.places[0] : undefined;

  return (
    <Page
      title={around ? (focus?.name ?? nameOf(around)) : "Topology"}
      parent={around ? { label: "Topology", href: hrefWith({ around: "", find: "" }) } : undefined}
      about={poll.data && sizes(poll.data)}
      actions={
        focus &&
        !focus.gone &&
        focus.kind !== "EXTERNAL" && (
          <Button icon={endOf(around).icon} href={resourceHref(around)}>
            Open {nounOf(focus)}
          </Button>
        )
      }
    >
      <Loaded poll={poll}>
        {(graph) => (graph.places.length > 0 ? <Graph graph={graph} overview={overview} /> : <Nothing />)}
      </Loaded>
    </Page>
  );
}

const nounOf = ({ kind, noun }: Place) => noun || (kind === "EXTERNAL" ? "endpoint" : kind.toLowerCase());

function sizes({ places }: GetTopologyResult): string {
  const nouns = places.filter((place) => !place.gone).map(nounOf);
  return [...new Set(["topic", "queue", ...nouns])]
    .flatMap((noun) => {
      const { length } = nouns.filter((each) => each === noun);
      return length ? plural(length, noun) : [];
    })
    .join(" · ");
}

function Nothing() {
  return (
    <Card>
      <Empty icon="topology" title="No topics" actions={<Button href="#/topics">Go to topics</Button>}>
        Topics, subscriptions, connectors and dead-letter queues appear here when you create them.
      </Empty>
    </Card>
  );
}

function useFolding(all: boolean) {
  const [chosen, setChosen] = useState<Record<string, boolean>>({});
  const isOpen = (group: Group) => chosen[group.key] ?? (all || group.needsCare);
  return {
    isOpen,
    toggle: (group: Group) => setChosen({ ...chosen, [group.key]: !isOpen(group) }),
    toggleAll() {
      setChosen({});
      setParams({ all: !all }, "replace");
    },
  };
}

interface GraphProps {
  graph: GetTopologyResult;
  overview?: GetOverviewResult;
}

function Graph({ graph, overview }: GraphProps) {
  const { around, find = "", view, all } = useRoute().params;
  const [edited, setEdited] = useState<Way>();
  const folding = useFolding(!!all);
  const ways = found(waysOf(graph), find);
  const groups = around ? [{ key: around, ways: sorted(ways), needsCare: false }] : grouped(ways);
  const asList = view === "list";
  const folds = !around && !asList && ways.length > UNFOLDED_ROWS;
  return (
    <>
      <div class="row topo-tools">
        <SearchField
          label="Search topics, queues and filters"
          value={find}
          onChange={(text) => setParams({ find: text }, "replace")}
        />
        <Choice
          label="View"
          value={asList ? "list" : ""}
          options={[
            ["", "Diagram"],
            ["list", "List"],
          ]}
          onChange={(chosen) => setParams({ view: chosen })}
        />
        {folds && (
          <div class="end">
            <Button onClick={folding.toggleAll}>{all ? "Collapse healthy topics" : "Expand all"}</Button>
          </div>
        )}
      </div>
      {graph.cut && <Beyond find={find} shown={graph.places.filter(({ noun }) => !noun).length} />}
      {!find && !around && overview && <Care overview={overview} />}
      <Card flush footer={!asList && !around && ways.length > 0 && <Legend />}>
        {ways.length === 0 ? (
          <Empty icon="search" title="No results">
            A queue appears here if it is subscribed to a topic, has a connector or a dead-letter queue, or is one.
          </Empty>
        ) : asList ? (
          <LinkTable ways={groups.flatMap((group) => group.ways)} />
        ) : (
          <Picture
            groups={groups}
            folding={folds ? folding : undefined}
            feeders={around ? new Map() : feeders(graph)}
            focus={around ? graph.places[0] : undefined}
            onFilter={setEdited}
          />
        )}
      </Card>
      {edited?.link && (
        <FilterDialog
          arn={edited.link.subscriptionArn}
          to={edited.target?.name ?? ""}
          onClose={() => setEdited(undefined)}
        />
      )}
    </>
  );
}

function Legend() {
  return (
    <p class="hint">
      Select a topic or queue to see its connections, or a filter to test it. <span class="topo-shared">×3</span> marks
      a queue that receives messages from three sources.
    </p>
  );
}

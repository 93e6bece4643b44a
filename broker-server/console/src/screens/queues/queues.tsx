// All queues, a page at a time. The node sorts and filters.

import { useState } from "preact/hooks";
import type { ListQueueFiguresRequestKind, QueueFigures, ListQueueFiguresRequestSort as Sort, Totals } from "../../api";
import { count } from "../../format";
import {
  Badge,
  Button,
  Card,
  Choice,
  type Column,
  Empty,
  Loaded,
  Menu,
  PAGE_ROWS,
  Page,
  Pager,
  SearchField,
  Status,
  Table,
} from "../../parts";
import { usePoll } from "../../poll";
import { queueHref, type Route, setParams, useRoute } from "../../route";
import { session, useMay } from "../../session";
import { OtherAccounts } from "../accounts/others";
import { type Asked, QueueActDialog, QueueActItems } from "../queue/acts";
import { canRedrive } from "../queue/redrive";
import { FIGURES } from "./columns";
import { NewQueueDialog } from "./new-queue";
import { NoListing } from "./no-listing";
import { Several } from "./several";

const KINDS: [ListQueueFiguresRequestKind, string][] = [
  ["ALL", "All"],
  ["WITH_MESSAGES", "Not empty"],
  ["DEAD_LETTERS", "Dead-letter"],
  ["FIFO", "FIFO"],
];
const PROBLEMS: Record<string, string> = {
  retention: "messages expiring",
  "dead-letters": "has dead letters",
  "poison-message": "poison message",
  "group-blocked": "group blocked",
  "move-failed": "redrive failed",
  "moves-wait": "moves waiting",
  paused: "paused",
  "no-receiver": "no consumers",
  "falls-behind": "falling behind",
  "in-flight": "near in-flight limit",
  "dead-letter-queue-gone": "dead-letter queue missing",
};
const SORTS = Object.keys(FIGURES) as (keyof typeof FIGURES)[];

function requestOf(params: Route["params"]) {
  return {
    contains: params.find?.trim() ?? "",
    kind: KINDS.find(([kind]) => kind === params.kind?.toUpperCase())?.[0] ?? "ALL",
    sort: SORTS.find((sort) => sort === params.sort?.toUpperCase()) ?? ("NAME" as Sort),
    reversed: !!params.reversed,
    page: Math.max(0, Math.trunc(Number(params.page)) || 0),
  };
}

export function Queues({ totals }: { totals?: Totals }) {
  const { params } = useRoute();
  const request = requestOf(params);
  const poll = usePoll("ListQueueFigures", request, { keep: true });
  const may = useMay("", ["sqs:CreateQueue"]);
  const [selected, setSelected] = useState<string[]>([]);
  const [asked, setAsked] = useState<Asked>();
  // Nothing is done to a queue that is out of sight.
  const chosen = poll.data?.queues.filter((queue) => selected.includes(queue.name)) ?? [];
  const selection = { keys: chosen.map((queue) => queue.name), onChange: setSelected };
  const narrowed = !!request.contains || request.kind !== "ALL" || request.page > 0;
  if (poll.error?.status === 403) return <NoListing title="Queues" />;
  return (
    <Page
      title="Queues"
      about={poll.data && count(poll.data.matching)}
      actions={
        <>
          <Button href="#/deleted-queues">Deleted queues</Button>
          {may("sqs:CreateQueue") && (
            <Button kind="primary" icon="plus" onClick={() => setParams({ new: true }, "replace")}>
              Create queue
            </Button>
          )}
        </>
      }
    >
      <div class="row">
        <SearchField
          label="Search by name"
          value={params.find ?? ""}
          onChange={(find) => setParams({ find, page: 0 }, "replace")}
        />
        <Choice
          label="Type"
          options={KINDS}
          value={request.kind}
          onChange={(kind) => setParams({ kind: kind !== "ALL" && kind.toLowerCase(), page: 0 })}
        />
      </div>
      <OtherAccounts totals={totals} what="This list" />
      <Loaded poll={poll}>
        {({ queues, matching }) => (
          <Card flush footer={matching > PAGE_ROWS && <Pager page={request.page} total={matching} onChange={turnTo} />}>
            <Table
              label="Queues"
              rows={queues}
              rowKey={(queue) => queue.name}
              columns={columns(request, setAsked)}
              selection={session.mode === "read-write" ? selection : undefined}
              empty={<None narrowed={narrowed} />}
            />
          </Card>
        )}
      </Loaded>
      <Several queues={chosen} onClear={() => setSelected([])} />
      {params.new && may("sqs:CreateQueue") && <NewQueueDialog onClose={() => setParams({ new: false }, "replace")} />}
      {asked && <QueueActDialog {...asked} onClose={() => setAsked(undefined)} />}
    </Page>
  );
}

function turnTo(page: number) {
  setParams({ page });
  scrollTo(0, 0);
}

function None({ narrowed }: { narrowed: boolean }) {
  if (narrowed)
    return (
      <Empty icon="search" title="No matching queues" actions={<Button href="#/queues">Show all queues</Button>} />
    );
  return (
    <Empty icon="queue" title="No queues yet">
      A queue stores messages until a consumer receives and deletes them.
    </Empty>
  );
}

function columns(
  now: { sort: Sort; reversed: boolean },
  onAsk: (asked: Asked) => void,
): (Column<QueueFigures> | false)[] {
  const sortedBy = (sort: Sort): Partial<Column<QueueFigures>> => ({
    sorted: sort !== now.sort ? undefined : (sort === "NAME") === now.reversed ? "descending" : "ascending",
    onSort: () => setParams({ sort: sort.toLowerCase(), reversed: sort === now.sort && !now.reversed, page: 0 }),
  });
  return [
    { label: "Name", kind: "fill", cell: (queue) => <Name queue={queue} />, ...sortedBy("NAME") },
    ...SORTS.map((sort) => ({ ...FIGURES[sort], ...sortedBy(sort) })),
    { label: "Dead-letter queue", hide: "medium", cell: (queue) => <DeadLetters queue={queue} /> },
    {
      label: "Partition",
      kind: "number",
      hide: "medium",
      cell: ({ partitions }) => (
        <span class="muted" title={partitions.join(", ")}>
          {partitions.length > 1 ? `${partitions.length} partitions` : partitions[0]}
        </span>
      ),
    },
    session.mode === "read-write" && {
      label: "Actions",
      kind: "actions",
      cell: (queue) => (
        <Menu icon="more" label={`Actions for ${queue.name}`}>
          <QueueActItems
            name={queue.name}
            acts={["send", canRedrive(queue) && "redrive", queue.pause ? "resume" : "pause", "purge", "delete"]}
            onAsk={onAsk}
          />
        </Menu>
      ),
    },
  ];
}

function Name({ queue: { name, severity, reasons } }: { queue: QueueFigures }) {
  return (
    <>
      <a class="name" href={queueHref(name)} title={name}>
        {name}
      </a>
      {severity !== "WELL" && (
        <span class="queues-reason hint" title={reasons[0]?.text}>
          <Status severity={severity} /> <span class="hide-narrow">{PROBLEMS[reasons[0]?.rule ?? ""]}</span>
        </span>
      )}
    </>
  );
}

function DeadLetters({ queue: { deadLetterQueue, deadLetters } }: { queue: QueueFigures }) {
  if (!deadLetterQueue) return <span class="muted">–</span>;
  return (
    <span class="queues-dead">
      <a class="cut" href={queueHref(deadLetterQueue)}>
        {deadLetterQueue}
      </a>
      {deadLetters > 0 && <Badge tone="warn">{count(deadLetters)}</Badge>}
    </span>
  );
}

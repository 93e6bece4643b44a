// The lists of the overview: what needs attention and why, the busiest queues, and streams.

import { useState } from "preact/hooks";
import { announce } from "../../act";
import type { CareReason, GetOverviewResult, Place, QueueFigures } from "../../api";
import { remembered, useCell } from "../../cell";
import { bytes, count, plural, sentence, withOwnTimes } from "../../format";
import { Button, Card, type Column, Count, Menu, MenuItem, Sparkline, Status, Table, Text, TONES } from "../../parts";
import { usePoll } from "../../poll";
import { accountHref, queueHref, streamHref, topologyHref } from "../../route";
import { accountLabel, queueArn, session } from "../../session";
import { troubleHref } from "../connectors/model";
import { canRedrive, RedriveDialog } from "../queue/redrive";
import { useQueueRights } from "../queue/rights";
import { FIGURES } from "../queues/columns";
import { Group, messageReason, messagesHref } from "./advice";

const DAY_MILLIS = 86_400_000;
const STREAMS_MILLIS = 15_000;
const STREAMS_SHOWN = 10;

type Problem = Place & { key: string; queue?: QueueFigures };

/** Where a problem leads, in its own account. With a reason, that is the message which the reason is about. */
export function problemHref({ kind, gone, arn, name, account }: Place, stuck?: CareReason) {
  const place = gone ? topologyHref(arn) : kind === "QUEUE" ? queueHref(name) : troubleHref(arn);
  const view = stuck ? messagesHref(name, stuck) : place;
  return account ? accountHref(account, view) : view;
}

/** Queues of several accounts can have one name. */
export const queueOf = (place: Place, care: QueueFigures[]) =>
  care.find(({ name, account }) => place.kind === "QUEUE" && name === place.name && account === place.account);

export const problemKey = ({ account, arn, name }: Place) => `${account} ${arn} ${name}`;

/** Until when each trouble is kept out of the list. A new reason, or a worse one, is another trouble. */
const quietUntil = remembered<Record<string, number>>("quiet", {});
const troubles = (queue: QueueFigures, as?: "LOOK") =>
  queue.reasons.map(
    ({ rule, severity }) => `${session.clusterName} ${queue.account}${queueArn(queue.name)} ${rule} ${as ?? severity}`,
  );

function quiet(queue: QueueFigures) {
  const kept = Object.entries(quietUntil.get()).filter(([, until]) => until > Date.now());
  const added = [...troubles(queue), ...troubles(queue, "LOOK")].map((trouble) => [trouble, Date.now() + DAY_MILLIS]);
  quietUntil.set(Object.fromEntries([...kept, ...added]));
  announce(`${queue.name} is snoozed for 1 day in this browser, unless its status gets worse.`);
}

const COLUMNS: Column<QueueFigures>[] = [
  FIGURES.WAITING,
  FIGURES.OLDEST,
  FIGURES.SENT,
  FIGURES.DELETED,
  {
    label: "Last hour",
    hide: "medium",
    cell: ({ lastHour, severity }) =>
      lastHour.length > 0 && (
        <Sparkline
          values={lastHour}
          tone={severity === "WELL" ? undefined : TONES[severity]}
          label={`Ready: from ${lastHour[0]} to ${lastHour.at(-1)}`}
        />
      ),
  },
];

export function Care({ overview }: { overview: GetOverviewResult }) {
  const until = useCell(quietUntil);
  const [redriving, setRedriving] = useState<string>();
  const total = overview.problemsTotal;
  const problems = overview.problems.map(
    (place): Problem => ({
      ...place,
      key: problemKey(place),
      queue: queueOf(place, overview.care),
    }),
  );
  const loud = problems.filter(
    ({ queue }) => !queue?.reasons.length || troubles(queue).some((trouble) => (until[trouble] ?? 0) < Date.now()),
  );
  const quieted = problems.length - loud.length;
  const columns: Column<Problem>[] = [
    { label: "Name", kind: "wrap", cell: (problem) => <Why problem={problem} /> },
    ...COLUMNS.map((column) => ({ ...column, cell: ({ queue }: Problem) => queue && column.cell(queue) })),
    {
      label: "Actions",
      kind: "actions",
      cell: ({ queue }) => queue && <Acts queue={queue} onRedrive={() => setRedriving(queue.name)} />,
    },
  ];
  return (
    <>
      {total > 0 && (
        <Card
          flush
          title="Needs attention"
          about={total > problems.length ? `the most urgent ${problems.length} of ${count(total)}` : count(total)}
          actions={
            quieted > 0 && (
              <Button small kind="quiet" onClick={() => quietUntil.set({})}>
                Show {plural(quieted, "snoozed queue")}
              </Button>
            )
          }
        >
          {loud.length > 0 && (
            <div class="overview-list">
              <Table
                label="Needs attention"
                rows={loud}
                rowKey={(problem) => problem.key}
                columns={loud.some(({ queue }) => queue) ? columns : columns.slice(0, 1)}
                spans={({ queue }) => !queue}
              />
            </div>
          )}
        </Card>
      )}
      {redriving && <RedriveDialog name={redriving} onClose={() => setRedriving(undefined)} />}
    </>
  );
}

export function Why({ problem }: { problem: Place & { queue?: QueueFigures } }) {
  const { name, severity, note, account, accountName } = problem;
  return (
    <div class="overview-why">
      <Status severity={severity} />
      <div>
        <a class="name" href={problemHref(problem)}>
          <Text>{name}</Text>
        </a>
        {account && <span class="muted"> in the account {accountLabel({ id: account, name: accountName })}</span>}
        <p class="muted">{sentence(withOwnTimes(note))}</p>
        <Group reason={messageReason(problem.queue?.reasons)} />
      </div>
    </div>
  );
}

type ActsProps = { queue: QueueFigures; onRedrive(): void };

/** These act by name in the page's account, so they are not for the queue of another. */
function OwnActs({ queue, onRedrive }: ActsProps) {
  const may = useQueueRights(queue.name);
  const stuck = messageReason(queue.reasons);
  return (
    <span class="row hide-narrow">
      {canRedrive(queue) && queue.visible > 0 && may("redrive") && <Button onClick={onRedrive}>Redrive</Button>}
      {may("look") && (
        <Button href={messagesHref(queue.name, stuck)}>{stuck ? "View message" : "View messages"}</Button>
      )}
    </span>
  );
}

function Acts({ queue, onRedrive }: ActsProps) {
  return (
    <div class="row">
      {!queue.account && <OwnActs queue={queue} onRedrive={onRedrive} />}
      <Menu icon="more" label={`Actions for ${queue.name}${queue.account && ` in ${queue.account}`}`}>
        <MenuItem icon="pause" onClick={() => quiet(queue)}>
          Snooze for 1 day
        </MenuItem>
      </Menu>
    </div>
  );
}

export function Busiest({ queues }: { queues: QueueFigures[] }) {
  const name: Column<QueueFigures> = {
    label: "Queue",
    kind: "fill",
    cell: (queue) => (
      <a class="name" href={queueHref(queue.name)}>
        {queue.name}
      </a>
    ),
  };
  return (
    <Card
      flush
      title="Busiest queues"
      actions={
        <Button small kind="quiet" href="#/queues?sort=sent">
          Show all
        </Button>
      }
    >
      <div class="overview-list">
        <Table label="Busiest queues" rows={queues} rowKey={(queue) => queue.name} columns={[name, ...COLUMNS]} />
      </div>
    </Card>
  );
}

export function Streams() {
  const { data } = usePoll("ListStreamStats", {}, { everyMillis: STREAMS_MILLIS });
  const rows = (data?.streams ?? [])
    .filter((each) => !each.denied)
    .sort((a, b) => (b.storedBytes ?? 0) - (a.storedBytes ?? 0));
  return (
    <Card
      flush
      title="Streams"
      about={data && count(data.matching)}
      actions={
        <Button small kind="quiet" href="#/streams">
          Show all
        </Button>
      }
    >
      <Table
        label="Streams"
        rows={rows.slice(0, STREAMS_SHOWN)}
        rowKey={({ name }) => name}
        columns={[
          {
            label: "Stream",
            kind: "fill",
            cell: ({ name }) => (
              <a class="name" href={streamHref(name)}>
                {name}
              </a>
            ),
          },
          { label: "Open shards", kind: "number", cell: ({ openShards }) => count(openShards) },
          { label: "Size", kind: "number", cell: ({ storedBytes }) => <Count value={storedBytes} format={bytes} /> },
        ]}
      />
    </Card>
  );
}

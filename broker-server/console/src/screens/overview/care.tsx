// The two lists of the overview: queues that need care, with why, and the busiest of the others.
import { useState } from "preact/hooks";
import { announce } from "../../act";
import type { QueueFigures } from "../../api";
import { remembered, useCell } from "../../cell";
import { count, plural, sentence } from "../../format";
import { Button, Card, type Column, Menu, MenuItem, Sparkline, Status, Table, TONES } from "../../parts";
import { queueHref } from "../../route";
import { queueArn, session } from "../../session";
import { RedriveDialog } from "../queue/redrive";
import { useQueueRights } from "../queue/rights";
import { FIGURES } from "../queues/columns";

const DAY_MILLIS = 86_400_000;

/** Until when each trouble is kept out of the list. A new reason, or a worse one, is another trouble. */
const quietUntil = remembered<Record<string, number>>("quiet", {});
const troubles = (queue: QueueFigures, as?: "LOOK") =>
  queue.reasons.map(({ rule, severity }) => `${session.clusterName} ${queueArn(queue.name)} ${rule} ${as ?? severity}`);

function quiet(queue: QueueFigures) {
  const kept = Object.entries(quietUntil.get()).filter(([, until]) => until > Date.now());
  const added = [...troubles(queue), ...troubles(queue, "LOOK")].map((trouble) => [trouble, Date.now() + DAY_MILLIS]);
  quietUntil.set(Object.fromEntries([...kept, ...added]));
  announce(`${queue.name} is quiet for a day in this browser, unless it gets worse.`);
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

export function Care({ queues, total }: { queues: QueueFigures[]; total: number }) {
  const until = useCell(quietUntil);
  const [redriving, setRedriving] = useState<string>();
  const loud = queues.filter(
    (queue) => !queue.reasons.length || troubles(queue).some((trouble) => (until[trouble] ?? 0) < Date.now()),
  );
  const quieted = queues.length - loud.length;
  const columns: Column<QueueFigures>[] = [
    { label: "Queue", kind: "wrap", cell: (queue) => <Why queue={queue} /> },
    ...COLUMNS,
    {
      label: "Acts",
      kind: "actions",
      cell: (queue) => <Acts queue={queue} onRedrive={() => setRedriving(queue.name)} />,
    },
  ];
  return (
    <>
      {total > 0 && (
        <Card
          flush
          title="Needs care"
          about={total > queues.length ? `the worst ${queues.length} of ${count(total)}` : count(total)}
          actions={
            quieted > 0 && (
              <Button small kind="quiet" onClick={() => quietUntil.set({})}>
                Show {plural(quieted, "quiet queue")}
              </Button>
            )
          }
        >
          {loud.length > 0 && (
            <div class="overview-list">
              <Table label="Needs care" rows={loud} rowKey={(queue) => queue.name} columns={columns} />
            </div>
          )}
        </Card>
      )}
      {redriving && <RedriveDialog name={redriving} onClose={() => setRedriving(undefined)} />}
    </>
  );
}

function Why({ queue }: { queue: QueueFigures }) {
  return (
    <div class="overview-why">
      <Status severity={queue.severity} />
      <div>
        <a class="name" href={queueHref(queue.name)}>
          {queue.name}
        </a>
        <p class="muted">{queue.reasons.map((reason) => sentence(reason.text)).join(" ")}</p>
      </div>
    </div>
  );
}

function Acts({ queue, onRedrive }: { queue: QueueFigures; onRedrive(): void }) {
  const may = useQueueRights(queue.name);
  return (
    <div class="row">
      <span class="row hide-narrow">
        {queue.takesDeadLetters && queue.visible > 0 && may("redrive") && <Button onClick={onRedrive}>Redrive</Button>}
        {may("look") && <Button href={queueHref(queue.name, "messages")}>Look</Button>}
      </span>
      <Menu icon="more" label={`More for ${queue.name}`}>
        <MenuItem icon="pause" onClick={() => quiet(queue)}>
          Quiet for 1 day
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

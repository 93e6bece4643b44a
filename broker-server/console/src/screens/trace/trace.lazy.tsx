// Where each copy of a message is, and what was recorded of it. Every answer has all that was found so far.

import { useEffect, useState } from "preact/hooks";
import {
  type ApiError,
  asApiError,
  call,
  type Totals,
  type TracedCopy,
  type TraceEvent,
  type TraceMessageResult,
  type TraceState,
} from "../../api";
import { count, moment, plural, sentence } from "../../format";
import { Badge, Button, Card, Empty, Loaded, Notice, Page, Progress, Table, Text, type Tone } from "../../parts";
import { href, queueHref } from "../../route";
import { isOwn, nameOf, queueArn } from "../../session";
import { OtherAccounts } from "../accounts/others";
import { endOf, typeOf } from "../connectors/model";

const TONES: Partial<Record<TraceState, Tone>> = {
  DELETED: "ok",
  DELIVERED: "ok",
  WAITING: "info",
  DELAYED: "info",
  IN_FLIGHT: "info",
  DEAD_LETTERED: "warn",
  FAILED: "warn",
  DROPPED: "bad",
  EXPIRED: "bad",
};

type Row = Pick<TracedCopy, "location" | "state" | "reason"> | TracedCopy;

function Location({ location, part, number }: { location: string; part?: number; number?: number }) {
  const name = nameOf(location);
  const end = endOf(location);
  if (!isOwn(location) || !end.href) return <Text>{location}</Text>;
  const isMessage = number && location === queueArn(name);
  return (
    <a href={isMessage ? queueHref(name, "messages", { part, message: number }) : end.href}>
      <Text>{end.name}</Text>
    </a>
  );
}

/** The rule, schedule or alarm that sent a copy, and the topic that it passed. */
function Route({ senderArn, topicArn }: TracedCopy) {
  if (!senderArn) return null;
  return (
    <p class="muted">
      from {typeOf(senderArn)} <Location location={senderArn} />
      {topicArn && (
        <>
          {" "}
          via topic <Location location={topicArn} />
        </>
      )}
    </p>
  );
}

const columns = (label: string) =>
  [
    {
      label: "Where",
      kind: "wrap",
      cell: (row: Row) => (
        <>
          <Location {...row} />
          {"senderArn" in row && <Route {...row} />}
        </>
      ),
    },
    {
      label,
      cell: ({ state }: Row) => (
        <Badge tone={TONES[state]}>{state[0] + state.slice(1).toLowerCase().replace("_", " ")}</Badge>
      ),
    },
    { label: "Details", kind: "wrap", cell: ({ reason }: Row) => reason && <Text>{sentence(reason)}</Text> },
  ] as const;

function useTrace(messageId: string) {
  const [state, setState] = useState<{ data?: TraceMessageResult; error?: ApiError }>({});
  const [round, setRound] = useState(0);
  useEffect(() => {
    const stopper = new AbortController();
    let data: TraceMessageResult | undefined;
    async function search() {
      setState({});
      do {
        data = await call("TraceMessage", { messageId, nextToken: data?.nextToken }, stopper.signal);
        setState({ data });
      } while (data.nextToken);
    }
    search().catch((thrown) => stopper.signal.aborted || setState({ data, error: asApiError(thrown) }));
    return () => stopper.abort();
  }, [messageId, round]);
  return { ...state, loading: !state.data, refresh: () => setRound(round + 1) };
}

function Found({ copies, warnings, lookedAt, total, nextToken, recorded, topicArn }: TraceMessageResult) {
  const all = copies.flatMap((copy) => copy.events).sort((a, b) => a.millis - b.millis);
  // All copies share the publish.
  const publish = all.find(({ state }) => state === "PUBLISHED");
  const events = all.filter((event) => event === publish || event.state !== "PUBLISHED");
  const progress = nextToken ? (
    <>
      <Progress label="Search" value={lookedAt} max={total} /> Searching: {count(lookedAt)} of {count(total)}
    </>
  ) : (
    `Searched ${plural(lookedAt, "message")}.`
  );
  return (
    <div class="stack">
      {warnings.map((warning) => (
        <Notice key={warning} tone="warn">
          {warning}
        </Notice>
      ))}
      <Card
        flush
        title="Copies"
        about={
          topicArn && (
            <>
              Published to <Location location={topicArn} />
            </>
          )
        }
        footer={progress}
      >
        <Table<TracedCopy, number>
          label="Copies"
          columns={[...columns("State")]}
          rows={copies}
          rowKey={(copy) => copies.indexOf(copy)}
          empty={
            <Empty icon="search" title={nextToken ? "No copy found yet" : "No copy found"}>
              {
                "A trace takes the ID from SendMessage, Publish, ReceiveMessage, PutEvents or a webhook, or a schedule's execution ID."
              }
            </Empty>
          }
        />
      </Card>
      {events.length > 0 && (
        <Card flush title="Events">
          <Table<TraceEvent, number>
            label="Events"
            rows={events}
            rowKey={(event) => events.indexOf(event)}
            columns={[{ label: "Time", hide: "narrow", cell: ({ millis }) => moment(millis) }, ...columns("Event")]}
          />
        </Card>
      )}
      {!recorded && (
        <p class="hint">
          Copies that are gone appear only if they were recorded. Start a recording in the More menu of a queue or
          topic.
        </p>
      )}
    </div>
  );
}

export function Trace({ id = "", totals }: { id?: string; totals?: Totals }) {
  const poll = useTrace(id);
  const eventId = poll.data?.eventId;
  return (
    <Page
      title="Message trace"
      about={<Text>{id}</Text>}
      actions={
        <Button icon="refresh" onClick={poll.refresh}>
          Search again
        </Button>
      }
    >
      {eventId && eventId !== id && (
        <Notice
          actions={
            <Button small href={href(["trace", eventId])}>
              Trace all copies
            </Button>
          }
        >
          This message is a copy of the event <Text>{eventId}</Text>.
        </Notice>
      )}
      <Loaded poll={poll}>{(result) => <Found {...result} />}</Loaded>
      <OtherAccounts totals={totals} what="This search" />
    </Page>
  );
}

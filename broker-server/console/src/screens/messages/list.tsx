// The table of messages, with what is selected above it and the way to other pages below.

import { useState } from "preact/hooks";
import type { SkippedMessage } from "../../api";
import { publishedIn } from "../../decode";
import { bytes, clock, count, moment, plural } from "../../format";
import { Badge, Button, type Column, Count, Empty, Notice, Table, Text, Time } from "../../parts";
import { hrefWith } from "../../route";
import { isUnfinished, otherParts, type Page, type Row, type Scan } from "./scan";
import { State } from "./state";
import { Skipped, TakeOutButtons } from "./take-out";
import { ask, type View } from "./view";

function Sent({ millis }: { millis: number }) {
  const today = moment(millis).slice(0, 10) === moment(Date.now()).slice(0, 10);
  return <Time millis={millis}>{today ? clock(millis, "millis") : moment(millis).slice(0, 16)}</Time>;
}

function Preview({ body }: { body: string }) {
  const published = publishedIn(body);
  return (
    <>
      {published !== undefined && (
        <span title="Shown without its SNS envelope">
          <Badge>SNS</Badge>{" "}
        </span>
      )}
      <code>
        <Text>{(published ?? body).replace(/[ \t\r\n]+/g, " ")}</Text>
      </code>
    </>
  );
}

const columnsOf = ({ open, name }: View): (Column<Row> | false)[] => [
  {
    label: "No.",
    kind: "number",
    cell: ({ number }) => (
      <a class="name" id={`message-${number}`} aria-label={`Message ${number}`} href={hrefWith({ message: number })}>
        {number}
      </a>
    ),
  },
  !open && {
    label: "Sent",
    hide: "narrow",
    cell: ({ message }) => <Sent millis={Number(message.Attributes.SentTimestamp)} />,
  },
  {
    label: "State",
    cell: (row) => (
      <div class="message-state">
        <State row={row} />
      </div>
    ),
  },
  !open &&
    name.endsWith(".fifo") && {
      label: "Group",
      hide: "medium",
      cell: ({ message }) => <div class="cut message-group">{message.Attributes.MessageGroupId}</div>,
    },
  !open && {
    label: "Receives",
    kind: "number",
    hide: "narrow",
    cell: ({ message }) => <Count value={Number(message.Attributes.ApproximateReceiveCount)} />,
  },
  !open && { label: "Size", kind: "number", hide: "narrow", cell: (row) => bytes(row.sizeBytes) },
  {
    label: "Body",
    kind: "fill",
    cell: ({ message }) => <Preview body={message.Body} />,
  },
];

interface Shown {
  view: View;
  scan: Scan;
  page: Page;
}

export function List({
  mayTake,
  maySend,
  forSubscriptions,
  ...shown
}: Shown & { mayTake: boolean; maySend: boolean; forSubscriptions?: boolean }) {
  const { view, scan, page } = shown;
  // By id: in another part, or in a queue that was made anew, the same numbers are other messages.
  const [ids, setIds] = useState<string[]>([]);
  const [skipped, setSkipped] = useState<SkippedMessage[]>([]);
  const rows = page.rows.toSorted((one, other) => (one.number - other.number) * (view.newestFirst ? -1 : 1));
  const selected = rows.filter((row) => row.state !== "GONE" && ids.includes(row.message.MessageId));
  const selection = {
    keys: selected.map((row) => row.number),
    allows: (row: Row) => row.state !== "GONE",
    onChange: (keys: number[]) =>
      setIds(rows.filter((row) => keys.includes(row.number)).map((row) => row.message.MessageId)),
  };
  function taken(left: SkippedMessage[]) {
    setSkipped(left);
    setIds([]);
    scan.refresh();
  }
  return (
    <>
      {skipped.length > 0 && <Skipped messages={skipped} onClose={() => setSkipped([])} />}
      {page.incomplete && (
        <Notice tone="warn">
          This list may be incomplete because many messages were deleted recently. Try again later, or reverse the sort
          order.
        </Notice>
      )}
      <div class="card">
        {(page.total > 0 || rows.length > 0) && (
          <header>
            {selected.length > 0 ? (
              <>
                <strong>{selected.length} selected</strong>
                <div class="row end">
                  <TakeOutButtons
                    what="selected"
                    view={view}
                    rows={selected}
                    forSubscriptions={forSubscriptions}
                    onTaken={taken}
                  />
                </div>
              </>
            ) : (
              <Tally {...shown} />
            )}
          </header>
        )}
        <Table
          label="Messages"
          columns={columnsOf(view)}
          rows={rows}
          rowKey={(row) => row.number}
          current={view.open}
          selection={mayTake ? selection : undefined}
          empty={<Nothing {...shown} maySend={maySend} />}
        />
        <Pages view={view} rows={rows} more={page.next > 0 && !isUnfinished(page)} />
      </div>
    </>
  );
}

function Tally({ view, scan, page }: Shown) {
  const total = Math.max(page.total, page.lookedAt);
  const listed = page.rows.filter((row) => row.state !== "GONE").length;
  const some = listed < page.total ? `${count(listed)} of ` : "";
  return (
    <>
      <strong>
        {view.search || view.state
          ? `Searched ${count(page.lookedAt)} of ${count(total)}, found ${count(page.rows.length)}`
          : some + plural(page.total, "message")}
      </strong>
      {otherParts(page, view.part).length > 0 && <span class="muted">in this part of the queue</span>}
      {isUnfinished(page) && !scan.loading && (
        <Button small onClick={scan.running ? scan.stop : scan.goOn}>
          {scan.running ? "Stop" : "Continue"}
        </Button>
      )}
      {!view.open && (
        <span class="end muted hide-narrow">Viewing does not receive messages or change their receive count.</span>
      )}
    </>
  );
}

function Nothing({ view, page, maySend }: Shown & { maySend: boolean }) {
  if (page.next || page.incomplete) return <Empty icon="search" title="Nothing found so far" />;
  if (view.from)
    return (
      <Empty icon="message" title="No more messages" actions={<Button onClick={() => ask({})}>First page</Button>} />
    );
  const others = otherParts(page, view.part).sort((one, other) => one - other);
  const part = others.find((each) => each > view.part) ?? others[0];
  const elsewhere = part !== undefined && (
    <Button onClick={() => ask({ part, stay: true, message: 0 })}>View part {part}</Button>
  );
  if (view.search || view.state)
    return (
      <Empty
        icon="search"
        title="No matching messages"
        actions={
          <>
            {elsewhere}
            <Button onClick={() => ask({ q: "", state: "" })}>Show all messages</Button>
          </>
        }
      >
        {view.search && (
          <>
            Search for text in bodies and attributes, or for a JSON value such as <code>order.id = 17</code>. Deleted
            messages cannot be found.
          </>
        )}
      </Empty>
    );
  return (
    <Empty
      icon="message"
      title={elsewhere ? "No messages in this part" : "No messages"}
      actions={
        elsewhere ||
        (maySend && (
          <Button icon="send" href={hrefWith({ act: "send" })}>
            Send a message
          </Button>
        ))
      }
    >
      Messages appear here from when they are sent until a consumer deletes them.
    </Empty>
  );
}

function Pages({ view, rows, more }: { view: View; rows: Row[]; more: boolean }) {
  const [first, last] = [rows[0], rows.at(-1)];
  if (!first || !last || !(more || view.from)) return null;
  const [before, after] = view.back ? [more, true] : [view.from > 0, more];
  function turn(from: number, back: boolean) {
    ask({ from, back });
    scrollTo(0, 0);
  }
  return (
    <footer>
      <span class="muted">
        No. {first.number} to {last.number}
      </span>
      <div class="row end">
        <Button small busy={!before} onClick={() => turn(first.number, true)}>
          {view.newestFirst ? "Newer" : "Older"}
        </Button>
        <Button small busy={!after} onClick={() => turn(last.number, false)}>
          {view.newestFirst ? "Older" : "Newer"}
        </Button>
      </div>
    </footer>
  );
}

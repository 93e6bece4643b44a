// The tab of a queue's messages. It never receives one.
import { useEffect, useState } from "preact/hooks";
import type { QueueFigures } from "../../api";
import { count } from "../../format";
import {
  Button,
  Card,
  Choice,
  classes,
  Empty,
  Loaded,
  Loading,
  PAGE_ROWS,
  SearchField,
  SelectField,
} from "../../parts";
import { useLoad } from "../../poll";
import { useRoute } from "../../route";
import { queueArn, queueUrl, session, useMay } from "../../session";
import { useQueueRights } from "../queue/rights";
import { Detail } from "./detail";
import { List } from "./list";
import { MatchesDialog } from "./matches";
import { filledPart, otherParts, type Scan, useScan } from "./scan";
import { ask, STATES, type View, viewOf } from "./view";

export { SendDialog } from "./send";

export function Messages({ name, figures }: { name: string; figures?: QueueFigures }) {
  const view = viewOf(name, useRoute().params);
  const may = useMay(queueArn(name), ["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:SendMessage"]);
  if (!may.known) return <Loading />;
  if (!may("sqs:ReceiveMessage"))
    return (
      <Card flush>
        <Empty icon="lock" title="You cannot view messages">
          {session.mode === "metrics" ? (
            <>
              This console shows metrics only. Start the node with <code>--console=read-only</code> to view messages.
            </>
          ) : (
            <>
              You need the <code>sqs:ReceiveMessage</code> permission on this queue.
            </>
          )}
        </Empty>
      </Card>
    );
  return (
    <Browser
      key={name}
      view={view}
      figures={figures}
      mayTake={may("sqs:DeleteMessage")}
      maySend={may("sqs:SendMessage")}
    />
  );
}

function Browser({
  view,
  figures,
  mayTake,
  maySend,
}: {
  view: View;
  figures?: QueueFigures;
  mayTake: boolean;
  maySend: boolean;
}) {
  const scan = useScan({
    queueUrl: queueUrl(view.name),
    part: view.part,
    contains: view.search,
    state: view.state || undefined,
    newestFirst: view.newestFirst !== view.back,
    beyond: view.from,
  });
  const page = scan.loading ? undefined : scan.data;
  useEffect(() => {
    if (!view.seek || !page || scan.running) return;
    const later = page.rows.length ? [] : page.activeParts.filter((part) => part > view.part);
    ask(later.length ? { part: Math.min(...later), seek: true } : { message: page.rows[0]?.number }, "replace");
  }, [view.seek, page, scan.running]);
  // The messages of a queue that has moved or is spread may all be in other parts.
  const others = page?.total === 0 && !view.stay && !view.seek && !view.open ? otherParts(page, view.part) : [];
  useLoad(others.length ? others.join() : undefined, async (signal) => {
    const part = await filledPart(queueUrl(view.name), others, signal);
    if (part !== undefined && !signal.aborted) ask({ part }, "replace");
  });
  return (
    <div class={classes("messages", view.open > 0 && "with-detail")}>
      <Toolbar view={view} scan={scan} figures={figures} />
      <div class="stack messages-list">
        <Loaded poll={scan}>
          {(shown) => (
            <List
              view={view}
              scan={scan}
              page={shown}
              mayTake={mayTake}
              maySend={maySend}
              forSubscriptions={figures?.forSubscriptions}
            />
          )}
        </Loaded>
      </div>
      {view.open > 0 && (
        <Detail
          key={`${view.part} ${view.open}`}
          view={view}
          listed={page?.rows.find((row) => row.number === view.open)}
          figures={figures}
          maySend={maySend}
          mayTake={mayTake}
          onTaken={scan.refresh}
        />
      )}
    </div>
  );
}

function Toolbar({ view, scan, figures }: { view: View; scan: Scan; figures?: QueueFigures }) {
  const may = useQueueRights(view.name);
  const [takesAll, setTakesAll] = useState(false);
  const { newer = 0, manyNewer, rows = [], next } = scan.data ?? {};
  const parts = [view.part, ...otherParts(scan.data, view.part)].sort((one, other) => one - other);
  function refresh() {
    const onThisPage = !view.newestFirst && !view.back && !next && rows.length + newer <= PAGE_ROWS;
    if (newer && !onThisPage) ask({ order: "newest" });
    scan.refresh();
  }
  return (
    <div class="row messages-toolbar">
      <SearchField label="Search text or path = value" value={view.search} onChange={(q) => ask({ q }, "replace")} />
      <Choice label="State" options={STATES} value={view.state} onChange={(state) => ask({ state })} />
      <SelectField
        hideLabel
        label="Order"
        options={[
          ["", "Oldest first"],
          ["newest", "Newest first"],
        ]}
        value={view.newestFirst ? "newest" : ""}
        onChange={(order) => ask({ order })}
      />
      {parts.length > 1 && (
        <SelectField
          hideLabel
          label="Part"
          options={parts.map((part) => [String(part), `Part ${part}`])}
          value={String(view.part)}
          onChange={(part) => ask({ part: Number(part), stay: true, message: 0 })}
        />
      )}
      {view.search.trim() && !view.state && may("redrive") && (
        <Button onClick={() => setTakesAll(true)}>All matches</Button>
      )}
      {takesAll && (
        <MatchesDialog name={view.name} search={view.search} figures={figures} onClose={() => setTakesAll(false)} />
      )}
      <span class={classes("end", newer > 0 && "messages-newer")}>
        <Button icon="refresh" onClick={refresh}>
          {newer ? `${count(newer)}${manyNewer ? "+" : ""} newer` : "Refresh"}
        </Button>
      </span>
    </div>
  );
}

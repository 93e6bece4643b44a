// The schedules of a group with their next occurrences, and the test of an event against the rules of a bus.
import { useState } from "preact/hooks";
import type { SchedulerOccurrences } from "../../api";
import { Button, Card, type Column, Fact, Facts, Loaded, SearchField, Table, Text, TextField } from "../../parts";
import { usePoll } from "../../poll";
import { resourceHref } from "./model";
import { named } from "./table";

const SCHEDULE_COLUMNS: Column<SchedulerOccurrences>[] = [
  { label: "Name", kind: "wrap", cell: ({ name }) => <Text>{name}</Text> },
  { label: "Expression", kind: "wrap", hide: "narrow", cell: (each) => `${each.expression} in ${each.timeZone}` },
  { label: "Target", kind: "wrap", hide: "medium", cell: ({ targetArn }) => named(targetArn) },
  {
    label: "Next, in your time zone",
    kind: "wrap",
    cell: ({ state, nextMillis }) =>
      nextMillis.length ? nextMillis.slice(0, 3).map((at) => <p key={at}>{new Date(at).toLocaleString()}</p>) : state,
  },
];

export function Schedules({ groupName }: { groupName: string }) {
  const [page, setPage] = useState({ namePrefix: "", nextToken: "" });
  const poll = usePoll("scheduler.ListOccurrences", { groupName, ...page }, { keep: true });
  return (
    <Card title="Schedules">
      <SearchField
        label="Name begins with"
        value={page.namePrefix}
        onChange={(namePrefix) => setPage({ namePrefix, nextToken: "" })}
      />
      <Loaded poll={poll}>
        {({ schedules, nextToken }) => (
          <>
            <Table label="Schedules" columns={SCHEDULE_COLUMNS} rows={schedules} rowKey={(each) => each.name} />
            {(nextToken || page.nextToken) && (
              <Button onClick={() => setPage({ ...page, nextToken })}>{nextToken ? "Next page" : "First page"}</Button>
            )}
          </>
        )}
      </Loaded>
    </Card>
  );
}

export function TestEvent({ eventBusName }: { eventBusName: string }) {
  const [event, setEvent] = useState({ source: "", detailType: "", detail: "{}" });
  const poll = usePoll("events.ExplainEvent", { eventBusName, ...event }, { everyMillis: 0 });
  const field = (key: keyof typeof event, label: string, rows?: number) => (
    <TextField label={label} rows={rows} value={event[key]} onChange={(text) => setEvent({ ...event, [key]: text })} />
  );
  return (
    <Card title="Test an event" about="Nothing is sent">
      <div class="stack">
        {field("source", "Event source")}
        {field("detailType", "Detail type")}
        {field("detail", "Detail", 4)}
        <Loaded poll={poll}>
          {({ rules }) => (
            <Facts>
              {rules.map(({ name, arn, reason }) => (
                <Fact key={arn} label={reason ? "No match" : "Matches"}>
                  <a href={resourceHref(arn)}>{name}</a>
                  <p class="hint">
                    <Text>{reason}</Text>
                  </p>
                </Fact>
              ))}
            </Facts>
          )}
        </Loaded>
      </div>
    </Card>
  );
}

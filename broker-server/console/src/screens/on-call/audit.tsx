// The recent changes of the whole cluster, and who made them.
import { type AuditedChange, call } from "../../api";
import { dateTime } from "../../format";
import { Button, Card, Empty, Loaded, PAGE_ROWS, Page, SearchField, Table, Text, Time } from "../../parts";
import { useLoad } from "../../poll";
import { setParams, useRoute } from "../../route";
import { accounts, session } from "../../session";

const FILTERS = [
  ["resource", "Resource"],
  ["user", "User or access key"],
  ["operation", "Operation"],
] as const;

/** An ARN without its service and region, and without its account if that is the page's. */
function short(arn: string) {
  const [start, , , , account, ...rest] = arn.split(":");
  if (start !== "arn") return arn;
  return rest.join(":") + (account && account !== session.account ? ` (account ${account})` : "");
}

export function Audit() {
  const { params } = useRoute();
  const { resource, user, operation } = params;
  const from = Number(params.from) || 0;
  async function load(signal: AbortSignal) {
    const events: AuditedChange[] = [];
    let beyond = from;
    // A call looks at a bounded stretch of the trail.
    do {
      const request = { resource, user, operation, beyond, maxEvents: PAGE_ROWS - events.length };
      const page = await call("ListAuditEvents", request, signal);
      events.push(...page.events);
      beyond = page.next;
    } while (beyond > 0 && events.length < PAGE_ROWS);
    return { events, next: beyond };
  }
  const poll = useLoad(JSON.stringify([resource, user, operation, from]), load, { keep: true, everyMillis: 0 });
  return (
    <Page title="Audit" about={`the ${accounts.visited ? "account" : "cluster"}'s recent changes`}>
      <div class="row">
        {FILTERS.map(([name, label]) => (
          <SearchField
            key={name}
            label={label}
            value={params[name] ?? ""}
            onChange={(typed) => setParams({ [name]: typed, from: 0 }, "replace")}
          />
        ))}
        <span class="end">
          <Button icon="refresh" onClick={() => (from ? setParams({ from: 0 }) : poll.refresh())}>
            Show newest
          </Button>
        </span>
      </div>
      <Loaded poll={poll}>
        {({ events, next }) => (
          <Card
            flush
            footer={
              next > 0 && (
                <Button small onClick={() => setParams({ from: next })}>
                  Older changes
                </Button>
              )
            }
          >
            <Table
              label="Changes"
              rows={events}
              rowKey={({ millis, id }) => `${millis} ${id}`}
              empty={<Empty icon="search" title="No changes found" />}
              columns={[
                { label: "Time", kind: "wrap", cell: ({ millis }) => <Time millis={millis}>{dateTime(millis)}</Time> },
                { label: "Change", kind: "wrap", cell: (event) => <Change event={event} /> },
                { label: "User", kind: "wrap", cell: (event) => <Caller event={event} /> },
              ]}
            />
          </Card>
        )}
      </Loaded>
    </Page>
  );
}

function Change({ event: { operation, resource, details } }: { event: AuditedChange }) {
  return (
    <>
      <p title={resource}>
        <b>{operation}</b> <Text>{short(resource)}</Text>
      </p>
      <p class="hint">
        <Text>{details}</Text>
      </p>
    </>
  );
}

function Caller({ event: { user, accessKey, address, node } }: { event: AuditedChange }) {
  return (
    <>
      <p title={`${user} ${accessKey}`}>
        <Text>{short(user) || accessKey}</Text>
      </p>
      <p class="hint" title={`Answered by ${node}`}>
        <Text>{address}</Text>
      </p>
    </>
  );
}

// What moves data into and out of the cluster: all connectors by type, and one resource of any type.
import type { ConnectorStatus, ResourceSummary } from "../../api";
import { capitalized, count } from "../../format";
import {
  Button,
  Card,
  Empty,
  Fact,
  Facts,
  Loaded,
  PAGE_ROWS,
  Page,
  Pager,
  SearchField,
  Stat,
  Stats,
  Status,
  Text,
  Time,
} from "../../parts";
import { usePoll } from "../../poll";
import { go, href, pageOf, setParams, topologyHref, useRoute } from "../../route";
import { nameOf } from "../../session";
import { Schedules, TestEvent } from "./events";
import { age, ConnectorTable, named } from "./table";

const PARENT = { label: "Connectors", href: "#/connectors" };

function All({ name = "" }: { name?: string }) {
  const { params } = useRoute();
  const [find, page] = [params.find ?? name, pageOf(params.page)];
  const poll = usePoll("ListResources", { connectorsOnly: true, contains: find.trim(), page }, { keep: true });
  const search = (text: string) =>
    name ? go(href(["connectors"], { find: text })) : setParams({ find: text, page: 0 }, "replace");
  return (
    <Page title="Connectors" about={poll.data && count(poll.data.matching)}>
      <div class="row">
        <SearchField label="Search by name" value={find} onChange={search} />
      </div>
      <Loaded poll={poll}>
        {({ resources, types, matching }) => (
          <>
            {types.map(({ type, noun }) => (
              <ConnectorTable
                key={type}
                title={`${capitalized(noun)}s`}
                rows={resources.filter((each) => each.type === type)}
              />
            ))}
            {matching === 0 && (
              <Card>
                <Empty icon="connector" title={find ? "No results" : "No connectors"}>
                  A connector, such as a delivery stream or a webhook, moves data into or out of the cluster.
                </Empty>
              </Card>
            )}
            {(matching > PAGE_ROWS || page > 0) && (
              <Pager page={page} total={matching} onChange={(next) => setParams({ page: next })} />
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Counts({ status: { backlog, oldestMillis, totals } }: { status: ConnectorStatus }) {
  return (
    <Stats>
      {backlog !== undefined && (
        <Stat label="Waiting" note={!!oldestMillis && `the oldest for ${age(oldestMillis)}`}>
          {count(backlog)}
        </Stat>
      )}
      {Object.entries(totals).map(([label, value]) => (
        <Stat key={label} label={label}>
          {count(value)}
        </Stat>
      ))}
    </Stats>
  );
}

function Details({
  resource: { type, name, arn, source, targets, failureTarget, details, status },
}: {
  resource: ResourceSummary;
}) {
  const bus = [arn, source].find((each) => each.includes(":event-bus/"));
  const ends = { Source: [source], Destination: targets, "On failure": [failureTarget] };
  return (
    <>
      {status && <Counts status={status} />}
      <Card title="Details">
        <Facts>
          {status?.lastError && (
            <Fact label="Last error">
              <Text>{status.lastError}</Text>
              <p class="hint">{status.lastErrorMillis > 0 && <Time millis={status.lastErrorMillis} />}</p>
            </Fact>
          )}
          {Object.entries(ends).map(
            ([label, addresses]) =>
              addresses[0] && (
                <Fact key={label} label={label}>
                  {addresses.map(named)}
                </Fact>
              ),
          )}
          {!!status?.lastDeliveryMillis && (
            <Fact label="Last delivery">
              <Time millis={status.lastDeliveryMillis} />
            </Fact>
          )}
          {Object.entries({ Reason: status?.reason !== status?.lastError && status?.reason, ...details, ARN: arn }).map(
            ([label, text]) =>
              text && (
                <Fact key={label} label={label}>
                  <Text>{text}</Text>
                </Fact>
              ),
          )}
        </Facts>
      </Card>
      {type === "AWS::Scheduler::ScheduleGroup" && <Schedules groupName={name} />}
      {bus && <TestEvent eventBusName={bus} />}
    </>
  );
}

function One({ arn }: { arn: string }) {
  const poll = usePoll("ListResources", { arn });
  const found = poll.data?.resources[0];
  const about = found && (
    <>
      {capitalized(found.noun)}
      {found.status && <Status severity={found.status.severity}>{found.status.state}</Status>}
    </>
  );
  const missing = (
    <Card>
      <Empty icon="search" title="Resource not found" actions={<Button href={PARENT.href}>Show all</Button>}>
        It may have been deleted, or the link may be for another cluster or account.
      </Empty>
    </Card>
  );
  const actions = found?.status && (
    <Button icon="topology" href={topologyHref(arn)}>
      Show in topology
    </Button>
  );
  return (
    <Page title={found?.name ?? nameOf(arn)} parent={found?.status && PARENT} about={about} actions={actions}>
      <Loaded poll={poll}>{() => (found ? <Details resource={found} /> : missing)}</Loaded>
    </Page>
  );
}

/** The links of earlier releases have a kind and a name instead of an ARN, and lead to a search. */
export function Connectors({ arn, name }: { arn?: string; name?: string }) {
  return arn?.startsWith("arn:") ? <One arn={arn} /> : <All name={name} />;
}

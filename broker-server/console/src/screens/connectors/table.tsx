// Connectors of any type as a table, and those that read one queue or stream.
import type { ResourceSummary } from "../../api";
import { count, duration } from "../../format";
import { Card, type Column, Count, Status, Table, Text, Time } from "../../parts";
import { usePoll } from "../../poll";
import { endOf, resourceHref } from "./model";

export const age = (millis: number) => duration(millis / 1000);

export function named(address: string) {
  const { name, href } = endOf(address);
  const text = <Text>{name}</Text>;
  return <p key={address}>{href ? <a href={href}>{text}</a> : text}</p>;
}

const COLUMNS: Column<ResourceSummary>[] = [
  {
    label: "Name",
    kind: "wrap",
    cell: ({ arn, name, status }) => (
      <>
        <div class="topic-named">
          <a class="name" href={resourceHref(arn)}>
            <Text>{name}</Text>
          </a>
          {status && <Status severity={status.severity}>{status.state}</Status>}
        </div>
        {(status?.reason || status?.severity === "BAD") && (
          <p class="muted">
            <Text>{status.reason || status.lastError}</Text>
          </p>
        )}
      </>
    ),
  },
  { label: "Source", kind: "wrap", hide: "medium", cell: ({ source }) => named(source) },
  { label: "Destination", kind: "wrap", hide: "narrow", cell: ({ targets }) => targets.map(named) },
  {
    label: "Waiting",
    kind: "number",
    cell: ({ status }) => (status?.backlog === undefined ? "–" : <Count value={status.backlog} />),
  },
  {
    label: "Lag",
    kind: "number",
    hide: "narrow",
    cell: ({ status }) => (status?.oldestMillis ? age(status.oldestMillis) : "–"),
  },
  {
    label: "Last delivery",
    kind: "number",
    hide: "narrow",
    cell: ({ status }) => !!status?.lastDeliveryMillis && <Time millis={status.lastDeliveryMillis} />,
  },
];

export function ConnectorTable({ title, rows, total }: { title: string; rows: ResourceSummary[]; total?: number }) {
  if (rows.length === 0) return null;
  return (
    <Card flush title={title} about={total && count(total)}>
      <div class="topic-subscriptions">
        <Table label={title} columns={COLUMNS} rows={rows} rowKey={(each) => each.arn} />
      </div>
    </Card>
  );
}

export function Readers({ source }: { source: string }) {
  const { data } = usePoll("ListResources", { source });
  const all = data?.resources ?? [];
  const alarms = all.filter(({ noun }) => noun === "alarm");
  return (
    <>
      <ConnectorTable title="Alarms" rows={alarms} />
      <ConnectorTable
        title="Consuming connectors"
        rows={all.filter((each) => !alarms.includes(each))}
        total={data && data.matching - alarms.length}
      />
    </>
  );
}

// Connectors of any type as a table, and those that read one queue or stream.

import type { ComponentChildren } from "preact";
import type { DeclaredType, ResourceSummary } from "../../api";
import { count, duration, withOwnTimes } from "../../format";
import { Badge, Card, type Column, Count, Empty, Status, Table, Text, Time } from "../../parts";
import { usePoll } from "../../poll";
import { isOwn } from "../../session";
import { endOf, resourceHref } from "./model";

export const age = (millis: number) => duration(millis / 1000);

export function named(address: string) {
  const { name, href } = endOf(address);
  const isForeign = href && !isOwn(address);
  const text = <Text>{isForeign ? address : name}</Text>;
  return <p key={address}>{href && !isForeign ? <a href={href}>{text}</a> : text}</p>;
}

/** What stands for an empty list. The node lists nothing for a user who lacks the permission. */
export function unlessDenied(types: DeclaredType[], noun: string, empty: ComponentChildren) {
  if (types.some((type) => type.mayList && (noun === "connector" ? type.hasWork : type.noun === noun))) return empty;
  return (
    <Empty icon="lock" title={`You do not have permission to list ${noun}s`}>
      Ask your cluster administrator for it. The <code>TernReadOnly</code> policy includes it.
    </Empty>
  );
}

export function ErrorLine({ text, millis }: { text: string; millis: number }) {
  return (
    <>
      <Text>{withOwnTimes(text)}</Text>{" "}
      {millis > 0 && (
        <>
          (<Time millis={millis} />)
        </>
      )}
    </>
  );
}

export function State({ resource: { status, details } }: { resource: ResourceSummary }) {
  if (!status) return null;
  const { severity, state } = status;
  const idle = details.State === "Disabled" ? "Paused" : state === "INSUFFICIENT_DATA" && state;
  return (
    <>
      {idle && severity === "WELL" ? <span class="muted">{idle}</span> : <Status severity={severity}>{state}</Status>}
      {details.Actions === "Disabled" && <Badge>Actions paused</Badge>}
    </>
  );
}

function noteOf({ status }: ResourceSummary) {
  const fails = status?.severity === "BAD";
  const text = status?.reason || (fails && status.lastError);
  return text && <ErrorLine text={text} millis={fails ? status.lastErrorMillis : 0} />;
}

export const NAME: Column<ResourceSummary> = {
  label: "Name",
  kind: "wrap",
  cell: (resource) => (
    <div class="topic-named">
      <a class="name" href={resourceHref(resource.arn)}>
        <Text>{resource.name}</Text>
      </a>
      <State resource={resource} />
    </div>
  ),
};
export const WAITING: Column<ResourceSummary> = {
  label: "Waiting",
  kind: "number",
  cell: ({ status }) => (status?.backlog === undefined ? "–" : <Count value={status.backlog} />),
};
export const ALARM_COLUMNS: Column<ResourceSummary>[] = [
  NAME,
  { label: "Watches", kind: "wrap", hide: "medium", cell: ({ source }) => named(source) },
  {
    label: "Condition",
    kind: "wrap",
    hide: "narrow",
    cell: ({ routes, details }) => <Text>{routes[0]?.condition ?? details.Condition ?? ""}</Text>,
  },
  { label: "Notifies", kind: "wrap", hide: "narrow", cell: ({ targets }) => targets.map(named) },
];
const COLUMNS: Column<ResourceSummary>[] = [
  NAME,
  { label: "Source", kind: "wrap", hide: "medium", cell: ({ source }) => named(source) },
  { label: "Destination", kind: "wrap", hide: "narrow", cell: ({ targets }) => targets.map(named) },
  WAITING,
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

interface TableProps {
  title: string;
  hideTitle?: boolean;
  rows: ResourceSummary[];
  total?: number;
  columns?: Column<ResourceSummary>[];
  footer?: ComponentChildren;
  /** Without it, a table that has no rows is left out. */
  empty?: ComponentChildren;
}

export function ConnectorTable({ title, hideTitle, rows, total, columns = COLUMNS, footer, empty }: TableProps) {
  if (rows.length === 0 && !empty) return null;
  return (
    <Card flush title={hideTitle ? undefined : title} about={!!total && count(total)} footer={footer}>
      <div class="topic-subscriptions">
        <Table label={title} columns={columns} note={noteOf} empty={empty} rows={rows} rowKey={(each) => each.arn} />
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
      <ConnectorTable title="Alarms" columns={ALARM_COLUMNS} rows={alarms} />
      <ConnectorTable
        title="Consuming connectors"
        rows={all.filter((each) => !alarms.includes(each))}
        total={data && data.matching - alarms.length}
      />
    </>
  );
}

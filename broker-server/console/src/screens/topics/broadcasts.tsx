// The progress of recent messages through a topic's subscriber lists.
import type { BroadcastFigures, SubscriptionFigures } from "../../api";
import { count } from "../../format";
import { Card, Status, Table, Time } from "../../parts";
import { href } from "../../route";
import { session } from "../../session";

type Row = BroadcastFigures & { list: string };

const COUNTS = [
  ["Delivered", "delivered", undefined],
  ["Waiting", "waiting", "narrow"],
  ["Failed", "failed", undefined],
  ["Retried", "retried", "narrow"],
] as const;

function published({ publishedMillis, messageId }: Row) {
  const time = <Time millis={publishedMillis} />;
  return session.mode === "metrics" ? time : <a href={href(["trace", messageId])}>{time}</a>;
}

export function Broadcasts({ lists }: { lists: SubscriptionFigures[] }) {
  const rows = lists
    .flatMap(({ endpoint, broadcasts }) => broadcasts.map((each) => ({ ...each, list: endpoint })))
    .sort((a, b) => b.publishedMillis - a.publishedMillis);
  if (rows.length === 0) return null;
  return (
    <Card flush title="Recent broadcasts">
      <Table<Row, string>
        label="Recent broadcasts"
        rows={rows}
        rowKey={(row) => row.messageId + row.list}
        columns={[
          { label: "Published", cell: published },
          {
            label: "To",
            kind: "wrap",
            cell: ({ list, paused }) => (paused ? <Status severity="LOOK">{list}: paused</Status> : list),
          },
          ...COUNTS.map(([label, key, hide]) => ({
            label,
            hide,
            kind: "number" as const,
            cell: (row: Row) => count(row[key]),
          })),
        ]}
      />
    </Card>
  );
}

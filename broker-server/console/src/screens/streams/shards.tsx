// The shards of a stream: which keys each covers, where it comes from, and what it stores.
import type { ShardStats } from "../../api";
import { bytes, count } from "../../format";
import { Badge, Button, Card, Choice, type Column, Count, PAGE_ROWS, pager, Table, Time } from "../../parts";
import { pageOf, setParams, streamHref, useRoute } from "../../route";
import { hashPercent, shardNumber } from "./values";

const SHOWN = [
  ["", "All"],
  ["open", "Open only"],
] as const;

function HashRange({ shard }: { shard: ShardStats }) {
  const [first, last] = [hashPercent(shard.firstHashKey), hashPercent(shard.lastHashKey)];
  return (
    <div class="stream-range" title={`${shard.firstHashKey} to ${shard.lastHashKey}`}>
      <svg viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
        <rect
          class={shard.closedMillis ? "closed" : ""}
          x={Math.min(first, 99)}
          width={Math.max(1, last - first)}
          height="1"
        />
      </svg>
      <span class="hint">
        {first.toFixed(1)} to {last.toFixed(1)} %
      </span>
    </div>
  );
}

const numbers = (ids: string[]) => ids.map(shardNumber).join(", ");

export function Shards({
  name,
  shards,
  reads,
  splits,
}: {
  name: string;
  shards: ShardStats[];
  reads: boolean;
  splits: boolean;
}) {
  const { params } = useRoute();
  const [page, only] = [pageOf(params.page), params.only ? "open" : ""] as const;
  const rows = shards.filter((shard) => !only || !shard.closedMillis);
  const childrenOf = (id: string) => shards.filter((each) => each.parents.includes(id)).map((each) => each.id);
  const resharded = shards.some((shard) => shard.parents.length);
  const columns: (Column<ShardStats> | false)[] = [
    {
      label: "Shard",
      cell: ({ id, closedMillis }) => (
        <span class="stream-shard" title={id}>
          {reads ? (
            <a class="name" href={streamHref(name, "records", { shard: id })}>
              Shard {shardNumber(id)}
            </a>
          ) : (
            `Shard ${shardNumber(id)}`
          )}
          {closedMillis > 0 && <Badge>Closed</Badge>}
        </span>
      ),
    },
    { label: "Hash range", kind: "fill", hide: "narrow", cell: (shard) => <HashRange shard={shard} /> },
    resharded && { label: "Parents", hide: "narrow", cell: (shard) => numbers(shard.parents) },
    resharded && { label: "Children", hide: "medium", cell: (shard) => numbers(childrenOf(shard.id)) },
    { label: "Partition", kind: "number", hide: "medium", cell: (shard) => shard.partition },
    {
      label: "Newest record",
      hide: "medium",
      cell: (shard) => shard.lastRecordMillis > 0 && <Time millis={shard.lastRecordMillis} />,
    },
    { label: "Records", kind: "number", cell: (shard) => <Count value={shard.records} /> },
    { label: "Size", kind: "number", cell: (shard) => <Count value={shard.storedBytes} format={bytes} /> },
    splits && {
      label: "Actions",
      kind: "actions",
      cell: ({ id, closedMillis }) =>
        !closedMillis && (
          <Button
            small
            label={`Split shard ${shardNumber(id)}`}
            onClick={() => setParams({ act: "split", shard: id }, "replace")}
          >
            Split
          </Button>
        ),
    },
  ];
  const filter = (
    <Choice
      label="Shards to show"
      options={SHOWN}
      value={only}
      onChange={(next) => setParams({ only: next, page: 0 }, "replace")}
    />
  );
  return (
    <Card
      flush
      title="Shards"
      about={count(rows.length)}
      actions={resharded && filter}
      footer={pager(page, rows.length)}
    >
      <Table
        label="Shards"
        columns={columns}
        rows={rows.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS)}
        rowKey={(shard) => shard.id}
      />
    </Card>
  );
}

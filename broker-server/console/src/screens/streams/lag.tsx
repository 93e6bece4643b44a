// How far the applications that read a stream are behind, in all and in each shard.
import type { ApplicationLag, ShardLag, StreamStats } from "../../api";
import { count, duration, plural } from "../../format";
import { Badge, Card, type Column, Count, Loaded, Notice, PAGE_ROWS, Pager, Table, Text } from "../../parts";
import { usePoll } from "../../poll";
import { hrefWith, pageOf, setParams, useRoute } from "../../route";
import { shardNumber } from "./values";

/** A measurement scans tables and reads records, so it is repeated less often than other polls. */
const EVERY_MILLIS = 15_000;
const KINDS = { KCL: "KCL", SPRING: "Spring", FAN_OUT: "Fan-out" };
const STATES = { NO_POSITION: "No position", READING: "", WAITING: "Waits for parent", FINISHED: "Finished" };

const keyOf = ({ table, name }: ApplicationLag) => `${table}/${name}`;

/** The columns that applications and shards share. The warning has the threshold of TernApplicationBehind. */
const lagColumns = ({ retentionHours }: StreamStats): Column<ApplicationLag | ShardLag>[] => [
  { label: "Records", kind: "number", cell: (lag) => <Count value={lag.records} /> },
  {
    label: "Behind",
    kind: "number",
    cell: ({ behindMillis }) => {
      const age = <Count value={behindMillis} format={(millis) => duration(millis / 1000)} />;
      return (behindMillis ?? 0) > (retentionHours * 3_600_000) / 2 ? <Badge tone="warn">{age}</Badge> : age;
    },
  },
];

export function Lag({ stream }: { stream: StreamStats }) {
  const poll = usePoll("GetStreamLag", { streamName: stream.name }, { everyMillis: EVERY_MILLIS });
  const { application: chosen } = useRoute().params;
  const columns: Column<ApplicationLag>[] = [
    {
      label: "Name",
      kind: "fill",
      cell: (lag) => (
        <a class="name cut" href={hrefWith({ application: keyOf(lag) === chosen ? "" : keyOf(lag), lagPage: 0 })}>
          <Text>{lag.name}</Text>
        </a>
      ),
    },
    { label: "Kind", hide: "narrow", cell: (lag) => KINDS[lag.kind] },
    ...lagColumns(stream),
  ];
  const empty = <p class="card-body muted">No lease table or registered consumer belongs to this stream.</p>;
  return (
    <Loaded poll={poll}>
      {({ applications, omitted, unavailableTables }) => {
        const open = applications.find((lag) => keyOf(lag) === chosen);
        const uncertain = applications.filter((lag) => lag.uncertain).map((lag) => lag.table);
        return (
          <>
            {unavailableTables.length > 0 && (
              <Notice tone="warn">These tables cannot be read at the moment: {unavailableTables.join(", ")}.</Notice>
            )}
            {uncertain.length > 0 && (
              <Notice>
                These tables fit another stream too: {uncertain.join(", ")}. Give each the tag tern:stream with the name
                of its stream.
              </Notice>
            )}
            <Card
              flush
              title="Application lag"
              about={plural(applications.length, "application") + (omitted ? ` and ${count(omitted)} not shown` : "")}
            >
              <Table
                label="Application lag"
                columns={columns}
                rows={applications}
                rowKey={keyOf}
                current={chosen}
                empty={empty}
              />
            </Card>
            {open && <ShardLags stream={stream} lag={open} />}
          </>
        );
      }}
    </Loaded>
  );
}

function ShardLags({ stream, lag }: { stream: StreamStats; lag: ApplicationLag }) {
  const page = pageOf(useRoute().params.lagPage);
  const columns: Column<ShardLag>[] = [
    {
      label: "Shard",
      cell: ({ shardId, state }) => (
        <span class="stream-shard" title={shardId}>
          Shard {shardNumber(shardId)}
          {STATES[state] && <Badge>{STATES[state]}</Badge>}
        </span>
      ),
    },
    {
      label: "Lease owner",
      kind: "fill",
      hide: "narrow",
      cell: ({ owner }) => (
        <span class="cut">
          <Text>{owner}</Text>
        </span>
      ),
    },
    ...lagColumns(stream),
  ];
  const footer = lag.shards.length > PAGE_ROWS && (
    <Pager page={page} total={lag.shards.length} onChange={(lagPage) => setParams({ lagPage })} />
  );
  return (
    <Card flush title="Lag by shard" about={<Text>{lag.name}</Text>} footer={footer}>
      <Table
        label="Lag by shard"
        columns={columns}
        rows={lag.shards.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS)}
        rowKey={(shard) => shard.shardId}
      />
    </Card>
  );
}

// All streams, a page at a time.
import type { StreamStats } from "../../api";
import { bytes, count, duration } from "../../format";
import { Button, Card, type Column, Count, Empty, Loaded, Page, pager, SearchField, Status, Table } from "../../parts";
import { usePoll } from "../../poll";
import { pageOf, setParams, streamHref, useRoute } from "../../route";
import { streamArn, useMay } from "../../session";
import { NewStream, openDialog } from "./dialogs";

export const modeOf = (stream: StreamStats) => (stream.onDemand ? "On-demand" : "Provisioned");
export const hours = (value: number) => duration(value * 3600);

export function State({ stream }: { stream: StreamStats }) {
  if (stream.status !== "ACTIVE")
    return <Status severity="LOOK">{stream.status === "DELETING" ? "Deleting" : "Updating"}</Status>;
  if (stream.denied) return <span class="muted">No permission to view details</span>;
  return stream.storedBytes === undefined ? <span class="muted">Partition not responding</span> : null;
}

const shown = (stream: StreamStats, value: number) => (stream.denied ? undefined : value);

const COLUMNS: Column<StreamStats>[] = [
  {
    label: "Name",
    kind: "fill",
    cell: (stream) => (
      <div class="topic-named">
        <a class="name cut" href={streamHref(stream.name)}>
          {stream.name}
        </a>
        <State stream={stream} />
      </div>
    ),
  },
  { label: "Mode", hide: "narrow", cell: modeOf },
  { label: "Shards", kind: "number", cell: (stream) => <Count value={shown(stream, stream.openShards)} /> },
  {
    label: "Retention",
    kind: "number",
    hide: "narrow",
    cell: (stream) => <Count value={shown(stream, stream.retentionHours)} format={hours} />,
  },
  {
    label: "Consumers",
    kind: "number",
    hide: "narrow",
    cell: (stream) => <Count value={shown(stream, stream.consumers)} />,
  },
  { label: "Size", kind: "number", cell: (stream) => <Count value={stream.storedBytes} format={bytes} /> },
];

export function Streams() {
  const { params } = useRoute();
  const [find, page] = [params.find ?? "", pageOf(params.page)];
  const poll = usePoll("ListStreamStats", { contains: find.trim(), page }, { keep: true });
  const mayCreate = useMay(streamArn("*"), ["kinesis:CreateStream"])("kinesis:CreateStream");
  const empty =
    find || page ? (
      <Empty icon="search" title="No matching streams" />
    ) : (
      <Empty icon="stream" title="No streams yet">
        A Kinesis stream keeps records in order, so that any number of consumers can read and replay them.
      </Empty>
    );
  const create = (
    <Button kind="primary" icon="plus" onClick={openDialog("new")}>
      Create stream
    </Button>
  );
  return (
    <Page title="Streams" about={poll.data && count(poll.data.matching)} actions={mayCreate && create}>
      <div class="row">
        <SearchField
          label="Search by name"
          value={find}
          onChange={(text) => setParams({ find: text, page: 0 }, "replace")}
        />
      </div>
      <Loaded poll={poll}>
        {({ streams, matching }) => (
          <Card flush footer={pager(page, matching)}>
            <Table label="Streams" columns={COLUMNS} rows={streams} rowKey={(stream) => stream.name} empty={empty} />
          </Card>
        )}
      </Loaded>
      {mayCreate && params.act === "new" && <NewStream />}
    </Page>
  );
}

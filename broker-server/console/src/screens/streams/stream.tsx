// One stream: its settings, shards and consumers, and the way to its records.

import type { GetStreamStatsResult, KinesisStreamConsumer, StreamStats } from "../../api";
import { bytes, count } from "../../format";
import {
  Badge,
  Button,
  Card,
  type Column,
  Count,
  copy,
  Empty,
  Fact,
  Facts,
  Loaded,
  Menu,
  MenuItem,
  Page,
  Stat,
  Stats,
  Table,
  Tabs,
  Text,
  Time,
} from "../../parts";
import { usePoll } from "../../poll";
import { streamHref, useRoute } from "../../route";
import { type May, streamArn, useMay } from "../../session";
import { Readers } from "../connectors/table";
import { DeleteDialog, openDialog, PutDialog, ReshardDialog, RetentionDialog, SplitDialog } from "./dialogs";
import { Lag } from "./lag";
import { Records } from "./records";
import { Shards } from "./shards";
import { hours, modeOf, State } from "./streams";

const PARENT = { label: "Streams", href: "#/streams" };
const READ = ["kinesis:GetShardIterator", "kinesis:GetRecords"] as const;
const RETAIN = ["kinesis:IncreaseStreamRetentionPeriod", "kinesis:DecreaseStreamRetentionPeriod"] as const;
const ACTIONS = [
  ...READ,
  ...RETAIN,
  "kinesis:PutRecord",
  "kinesis:UpdateShardCount",
  "kinesis:SplitShard",
  "kinesis:DeleteStream",
  "kinesis:ListStreamConsumers",
  "kinesis:ListTagsForStream",
] as const;
type Permissions = May<(typeof ACTIONS)[number]>;

export function Stream({ name, tab }: { name: string; tab?: string }) {
  const { act, shard } = useRoute().params;
  const poll = usePoll("GetStreamStats", { streamName: name });
  const may = useMay(streamArn(name), ACTIONS);
  if (poll.error?.code === "ResourceNotFoundException") return <Missing name={name} />;
  const stream = poll.data?.stream;
  const [puts, retains, deletes] = [may("kinesis:PutRecord"), may(...RETAIN), may("kinesis:DeleteStream")];
  const reshards = may("kinesis:UpdateShardCount") && !stream?.onDemand;
  const split = may("kinesis:SplitShard") && act === "split" && poll.data?.shards.find(({ id }) => id === shard);
  const actions = stream && (
    <>
      {puts && (
        <Button kind="primary" icon="send" onClick={openDialog("put")}>
          Put record
        </Button>
      )}
      {reshards && <Button onClick={openDialog("reshard")}>Reshard</Button>}
      <Menu label="More">
        {retains && (
          <MenuItem icon="edit" onClick={openDialog("retention")}>
            Change retention
          </MenuItem>
        )}
        <MenuItem icon="copy" onClick={() => copy(stream.arn)}>
          Copy ARN
        </MenuItem>
        {deletes && (
          <MenuItem icon="trash" danger onClick={openDialog("delete")}>
            Delete stream
          </MenuItem>
        )}
      </Menu>
    </>
  );
  const about = stream && (
    <>
      <Badge>{modeOf(stream)}</Badge>
      <State stream={stream} />
    </>
  );
  const browsing = tab === "records";
  const tabs = [
    { label: "Shards and consumers", href: streamHref(name), current: !browsing },
    { label: "Records", href: streamHref(name, "records"), current: browsing },
  ];
  return (
    <Page title={name} parent={PARENT} about={about} actions={actions}>
      {(may(...READ) || browsing) && <Tabs label="Stream" tabs={tabs} />}
      <Loaded poll={poll}>
        {(stats) => (browsing ? <Records name={name} shards={stats.shards} /> : <Details stats={stats} may={may} />)}
      </Loaded>
      {stream && act === "put" && puts && <PutDialog stream={stream} />}
      {stream && act === "reshard" && reshards && <ReshardDialog stream={stream} />}
      {stream && split && <SplitDialog stream={stream} shard={split} />}
      {stream && act === "retention" && retains && <RetentionDialog stream={stream} />}
      {stream && act === "delete" && deletes && <DeleteDialog stream={stream} />}
    </Page>
  );
}

function Missing({ name }: { name: string }) {
  return (
    <Page title={name} parent={PARENT}>
      <Card>
        <Empty icon="stream" title="Stream not found" actions={<Button href={PARENT.href}>Show all streams</Button>}>
          It may have been deleted, or the link may be for another cluster or account.
        </Empty>
      </Card>
    </Page>
  );
}

function Details({ stats: { stream, shards }, may }: { stats: GetStreamStatsResult; may: Permissions }) {
  if (!stream) return null;
  const closed = shards.length - stream.openShards;
  const records =
    stream.storedBytes === undefined ? undefined : shards.reduce((sum, shard) => sum + (shard.records ?? 0), 0);
  return (
    <>
      <Stats>
        <Stat label="Open shards" note={closed > 0 && `and ${count(closed)} closed`}>
          <Count value={stream.openShards} />
        </Stat>
        <Stat label="Records">
          <Count value={records} />
        </Stat>
        <Stat label="Size" note="on disk, in one replica">
          <Count value={stream.storedBytes} format={bytes} />
        </Stat>
        <Stat label="Retention">{hours(stream.retentionHours)}</Stat>
      </Stats>
      <Readers source={stream.arn} />
      <Lag stream={stream} />
      <Shards
        name={stream.name}
        shards={shards}
        reads={may(...READ)}
        splits={may("kinesis:SplitShard") && !stream.onDemand}
      />
      {may("kinesis:ListStreamConsumers") && <Consumers arn={stream.arn} />}
      <Settings stream={stream} withTags={may("kinesis:ListTagsForStream")} />
    </>
  );
}

const CONSUMER_COLUMNS: Column<KinesisStreamConsumer>[] = [
  { label: "Name", kind: "fill", cell: (consumer) => <span class="cut">{consumer.ConsumerName}</span> },
  { label: "Registered", cell: (consumer) => <Time millis={1000 * (consumer.ConsumerCreationTimestamp ?? 0)} /> },
];

function Consumers({ arn }: { arn: string }) {
  const empty = (
    <p class="card-body muted">No consumer is registered for enhanced fan-out. Consumers that poll are not listed.</p>
  );
  return (
    <Loaded poll={usePoll("kinesis.ListStreamConsumers", { StreamARN: arn })}>
      {({ Consumers }) => (
        <Card flush title="Fan-out consumers" about={count(Consumers.length)}>
          <Table
            label="Fan-out consumers"
            columns={CONSUMER_COLUMNS}
            rows={Consumers}
            rowKey={(each) => each.ConsumerARN ?? ""}
            empty={empty}
          />
        </Card>
      )}
    </Loaded>
  );
}

function Settings({ stream, withTags }: { stream: StreamStats; withTags: boolean }) {
  const tags = usePoll("kinesis.ListTagsForStream", withTags ? { StreamName: stream.name } : undefined, {
    everyMillis: 0,
  });
  return (
    <Card title="Details">
      <Facts>
        <Fact label="ARN">{stream.arn}</Fact>
        <Fact label="Created">
          <Time millis={stream.createdMillis} />
        </Fact>
        <Fact label="Maximum record size">{count(stream.maxRecordKib)} KiB</Fact>
        {tags.data?.Tags.map(({ Key = "", Value = "" }) => (
          <Fact key={Key} label={<Text>{`Tag ${Key}`}</Text>}>
            <Text>{Value}</Text>
          </Fact>
        ))}
      </Facts>
    </Card>
  );
}

// All topics, a page at a time.
import { useState } from "preact/hooks";
import { call, type TopicFigures } from "../../api";
import { count, plural } from "../../format";
import {
  ActDialog,
  Button,
  Card,
  Checkbox,
  type Column,
  Count,
  Empty,
  Loaded,
  PAGE_ROWS,
  Page,
  Pager,
  Rate,
  SearchField,
  Status,
  Table,
  TextField,
} from "../../parts";
import { usePoll } from "../../poll";
import { go, pageOf, setParams, topicHref, useRoute } from "../../route";
import { topicArn, useMay } from "../../session";

export const known = (topic: TopicFigures, value: number) => (topic.unknown ? undefined : value);

function Trouble({ topic }: { topic: TopicFigures }) {
  if (topic.denied) return <span class="muted">No permission to view metrics</span>;
  if (topic.unknown) return <span class="muted">Partition not responding</span>;
  if (topic.lost)
    return <Status severity={topic.lostFew ? "LOOK" : "BAD"}>{count(topic.lost)} lost in the last hour</Status>;
  if (topic.failed) return <Status severity="LOOK">Deliveries are failing</Status>;
  if (topic.unconfirmed)
    return <Status severity="LOOK">{plural(topic.unconfirmed, "subscription")} pending confirmation</Status>;
  return topic.subscriptions ? null : <span class="muted">No subscriptions</span>;
}

const COLUMNS: Column<TopicFigures>[] = [
  {
    label: "Name",
    kind: "fill",
    cell: (topic) => (
      <div class="topic-named">
        <a class="name cut" href={topicHref(topic.name)}>
          {topic.name}
        </a>
        <Trouble topic={topic} />
      </div>
    ),
  },
  {
    label: "Subscriptions",
    kind: "number",
    hide: "narrow",
    cell: (topic) => <Count value={topic.denied ? undefined : topic.subscriptions} />,
  },
  { label: "Published", kind: "number", cell: (topic) => <Rate perMinute={known(topic, topic.published)} /> },
  {
    label: "Copies filtered out",
    kind: "number",
    hide: "narrow",
    cell: (topic) => <Rate perMinute={known(topic, topic.filteredOut)} />,
  },
];

export function Topics() {
  const { params } = useRoute();
  const [find, page] = [params.find ?? "", pageOf(params.page)];
  const poll = usePoll("ListTopicFigures", { contains: find.trim(), page }, { keep: true });
  const may = useMay(topicArn("*"), ["sns:CreateTopic", "sns:ListPlatformApplications"]);
  const mayCreate = may("sns:CreateTopic");
  const empty =
    find || page ? (
      <Empty icon="search" title="No matching topics" />
    ) : (
      <Empty icon="topic" title="No topics yet">
        A topic copies each message to the queues and endpoints that subscribe to it.
      </Empty>
    );
  return (
    <Page
      title="Topics"
      about={poll.data && count(poll.data.matching)}
      actions={
        <>
          {may("sns:ListPlatformApplications") && <Button href="#/push">Push applications</Button>}
          {mayCreate && (
            <Button kind="primary" icon="plus" onClick={() => setParams({ act: "new" }, "replace")}>
              Create topic
            </Button>
          )}
        </>
      }
    >
      <div class="row">
        <SearchField
          label="Search by name"
          value={find}
          onChange={(text) => setParams({ find: text, page: 0 }, "replace")}
        />
      </div>
      <Loaded poll={poll}>
        {({ topics, matching }) => (
          <Card
            flush
            footer={
              (matching > PAGE_ROWS || page > 0) && (
                <Pager page={page} total={matching} onChange={(next) => setParams({ page: next })} />
              )
            }
          >
            <Table label="Topics" columns={COLUMNS} rows={topics} rowKey={(topic) => topic.name} empty={empty} />
          </Card>
        )}
      </Loaded>
      {mayCreate && params.act === "new" && <NewTopic onClose={() => setParams({ act: "" }, "replace")} />}
    </Page>
  );
}

function NewTopic({ onClose }: { onClose(): void }) {
  const [typed, setTyped] = useState("");
  const [ordered, setOrdered] = useState(false);
  const [byContent, setByContent] = useState(false);
  const [days, setDays] = useState("");
  const suffixed = typed.trim().endsWith(".fifo");
  const fifo = ordered || suffixed;
  const name = typed.trim() + (fifo && !suffixed ? ".fifo" : "");
  async function create() {
    // SNS answers for a topic that exists as for a new one.
    if (await call("GetTopicAttributes", { TopicArn: topicArn(name) }).catch(() => undefined))
      throw new Error(`A topic named ${name} already exists.`);
    const ArchivePolicy = days ? JSON.stringify({ MessageRetentionPeriod: days }) : undefined;
    await call("CreateTopic", {
      Name: name,
      Attributes: fifo ? { FifoTopic: "true", ContentBasedDeduplication: String(byContent), ArchivePolicy } : {},
    });
    // First, so that the back button does not open the dialog again.
    onClose();
    go(topicHref(name));
    return `Created the topic ${name}.`;
  }
  return (
    <ActDialog title="Create topic" button="Create topic" act={create} onClose={onClose}>
      <TextField
        label="Name"
        hint="Use letters, digits, hyphens (-) and underscores (_)."
        required
        autofocus
        value={typed}
        onChange={setTyped}
      />
      <Checkbox
        label="FIFO"
        hint="Preserves the order within each message group. Only queues can subscribe. The name ends in .fifo."
        value={fifo}
        disabled={suffixed}
        onChange={setOrdered}
      />
      {fifo && (
        <>
          <Checkbox
            label="Content-based deduplication"
            hint="An identical body within 5 minutes counts as a duplicate."
            value={byContent}
            onChange={setByContent}
          />
          <TextField
            label="Archive retention in days"
            hint="Archived messages can be replayed. Leave empty to turn archiving off."
            type="number"
            min={1}
            max={365}
            value={days}
            onChange={setDays}
          />
        </>
      )}
    </ActDialog>
  );
}

// One topic: who gets what, and does it arrive?

import { call, type TopicFigures } from "../../api";
import { count, plural } from "../../format";
import {
  Badge,
  Button,
  Card,
  Count,
  copy,
  Empty,
  Loaded,
  lazy,
  Menu,
  MenuItem,
  Notice,
  PAGE_ROWS,
  Page,
  Pager,
  Rate,
  SearchField,
  Stat,
  Stats,
  Status,
  Tabs,
  TypeNameDialog,
} from "../../parts";
import { usePoll } from "../../poll";
import { go, href, pageOf, setParams, topologyHref, useRoute } from "../../route";
import { session, topicArn, useMay } from "../../session";
import { type Chart, Charts, RATES } from "../charts/charts";
import { SendersWarning } from "../connectors/senders";
import { RecordDialog } from "../trace/record";
import { Broadcasts } from "./broadcasts";
import { Failures } from "./failures";
import { PublishDialog } from "./publish";
import { SubscribeDialog } from "./subscribe";
import { ACTIONS, Subscriptions } from "./subscriptions";
import { known } from "./topics";
import { addressOf } from "./trial";

const Settings = lazy(async () => (await import("../queue/setup.lazy")).TopicSettings);
const Access = lazy(async () => (await import("../queue/setup.lazy")).TopicAccess);
const Archive = lazy(async () => (await import("../on-call/on-call.lazy")).Archive);

const TABS = [
  ["", "Monitoring"],
  ["archive", "Archive"],
  ["settings", "Settings"],
  ["access", "Policy and tags"],
] as const;
const TRAFFIC: Chart = {
  ...RATES,
  lines: [
    ["published", "Published"],
    ["filteredOut", "Copies filtered out"],
    ["failed", "Failed attempts"],
  ],
};
/** A topic with more subscriptions has a search field. */
const SEARCHED_FROM = 10;
const PARENT = { label: "Topics", href: "#/topics" };
const open = (act: string) => () => setParams({ act }, "replace");
const close = open("");

export function Topic({ name, tab }: { name: string; tab?: string }) {
  const arn = topicArn(name);
  const { params } = useRoute();
  const page = pageOf(params.page);
  const poll = usePoll(
    "ListSubscriptionFigures",
    { topicArn: arn, page, endpoint: addressOf(params.endpoint) },
    { keep: true },
  );
  const may = useMay(arn, ACTIONS);
  const topic = poll.data?.topic;
  const attributes =
    usePoll("GetTopicAttributes", topic && may("sns:GetTopicAttributes") ? { TopicArn: arn } : undefined, {
      everyMillis: 0,
    }).data?.Attributes ?? {};
  if (poll.error?.status === 404) return <Gone name={name} />;
  const [publishes, tries] = [may("sns:Publish"), may("sns:GetSubscriptionAttributes")];
  const actions = (
    <>
      {(publishes || tries) && (
        <Button kind="primary" icon="send" onClick={open("publish")}>
          {publishes ? "Publish" : "Test filters"}
        </Button>
      )}
      {may("sns:Subscribe") && (
        <Button icon="plus" onClick={open("subscribe")}>
          Subscribe
        </Button>
      )}
      <Menu label="More">
        <MenuItem icon="topology" onClick={() => go(topologyHref(arn))}>
          Show in topology
        </MenuItem>
        <MenuItem icon="copy" onClick={() => copy(arn)}>
          Copy ARN
        </MenuItem>
        {may("sns:SetTopicAttributes") && (
          <MenuItem icon="search" onClick={open("record")}>
            Record for tracing
          </MenuItem>
        )}
        {may("sns:DeleteTopic") && (
          <MenuItem icon="trash" danger onClick={open("delete")}>
            Delete topic
          </MenuItem>
        )}
      </Menu>
    </>
  );
  const shown = TABS.find(([each]) => each === tab)?.[0] ?? "";
  const total = topic?.subscriptions ?? 0;
  return (
    <Page
      title={name}
      parent={PARENT}
      about={<Badge>{name.endsWith(".fifo") ? "FIFO" : "Standard"}</Badge>}
      actions={actions}
    >
      {may("sns:GetTopicAttributes") && (
        <Tabs
          label="Topic"
          tabs={TABS.filter(
            ([each]) => each !== "archive" || (attributes.BeginningArchiveTime && may("sns:ReadArchive")),
          ).map(([each, label]) => ({
            label,
            href: href(["topics", name, each].filter(Boolean)),
            current: each === shown,
          }))}
        />
      )}
      {shown === "archive" && <Archive name={name} />}
      {shown === "settings" && <Settings name={name} />}
      {shown === "access" && <Access name={name} />}
      <Loaded poll={poll}>
        {({ subscriptions, series, rows, failures, endpoint }) =>
          !shown && (
            <>
              {topic && <Figures topic={topic} />}
              <Card
                flush
                title="Subscriptions"
                about={count(total)}
                actions={
                  session.mode !== "metrics" &&
                  total > SEARCHED_FROM && (
                    <SearchField
                      label="Find by whole address"
                      value={params.endpoint ?? ""}
                      onChange={(typed) => setParams({ endpoint: typed, page: 0 }, "replace")}
                    />
                  )
                }
                footer={
                  (rows > PAGE_ROWS || page > 0) && (
                    <Pager page={page} total={rows} onChange={(next) => setParams({ page: next })} />
                  )
                }
              >
                {endpoint && rows === 0 ? (
                  <Empty icon="search" title="Subscription not found" />
                ) : (
                  <Subscriptions
                    topicArn={arn}
                    rows={subscriptions}
                    may={may}
                    archivedSince={attributes.BeginningArchiveTime}
                  />
                )}
              </Card>
              {(endpoint || failures.length > 0) && <Failures failures={failures} />}
              <Broadcasts lists={subscriptions} />
              {!topic?.unknown && <Charts series={series} charts={[TRAFFIC]} />}
            </>
          )
        }
      </Loaded>
      {params.act === "publish" && (publishes || tries) && (
        <PublishDialog name={name} settings={attributes} publishes={publishes} tries={tries} onClose={close} />
      )}
      {params.act === "subscribe" && may("sns:Subscribe") && (
        <SubscribeDialog name={name} tries={tries} onClose={close} />
      )}
      {params.act === "record" && may("sns:SetTopicAttributes") && <RecordDialog isTopic name={name} onClose={close} />}
      {params.act === "delete" && may("sns:DeleteTopic") && topic && (
        <DeleteDialog topic={topic} archived={!!attributes.BeginningArchiveTime} />
      )}
    </Page>
  );
}

function Gone({ name }: { name: string }) {
  return (
    <Page title={name} parent={PARENT}>
      <Card>
        <Empty icon="topic" title="Topic not found" actions={<Button href={PARENT.href}>Show all topics</Button>}>
          It may have been deleted, or the link may be for another cluster or account.
        </Empty>
      </Card>
    </Page>
  );
}

function Figures({ topic }: { topic: TopicFigures }) {
  const { failed, lost } = topic;
  return (
    <>
      {topic.unknown && !topic.denied && (
        <Notice tone="warn">Metrics are unavailable because this topic's partition is not responding.</Notice>
      )}
      <Stats>
        <Stat label="Published" note={!topic.unknown && `${count(topic.published)} in the last minute`}>
          <Rate perMinute={known(topic, topic.published)} />
        </Stat>
        <Stat label="Copies filtered out" note="one for each subscription that does not match">
          <Rate perMinute={known(topic, topic.filteredOut)} />
        </Stat>
        <Stat label="Failed delivery attempts" note="in the last minute">
          {failed ? <Status severity="LOOK">{count(failed)}</Status> : <Count value={known(topic, 0)} />}
        </Stat>
        <Stat label="Lost messages" note="in the last hour">
          {lost ? (
            <Status severity={topic.lostFew ? "LOOK" : "BAD"}>{count(lost)}</Status>
          ) : (
            <Count value={known(topic, 0)} />
          )}
        </Stat>
      </Stats>
    </>
  );
}

function DeleteDialog({ topic: { name, arn, subscriptions }, archived }: { topic: TopicFigures; archived: boolean }) {
  async function remove() {
    // A topic with an archive refuses to be deleted.
    if (archived)
      await call("SetTopicAttributes", { TopicArn: arn, AttributeName: "ArchivePolicy", AttributeValue: "{}" });
    await call("DeleteTopic", { TopicArn: arn });
    go(PARENT.href, "replace");
    return `Deleted the topic ${name}.`;
  }
  return (
    <TypeNameDialog
      title={`Delete ${name}`}
      name={name}
      button={`Delete ${name}${subscriptions ? ` and ${plural(subscriptions, "subscription")}` : ""}`}
      act={remove}
      onClose={close}
    >
      <p>
        Publishers will get an error, and pending deliveries are dropped. Messages already delivered to queues are kept.
        This cannot be undone.
      </p>
      {archived && <Notice tone="warn">The topic's archive and all messages in it are also deleted.</Notice>}
      <SendersWarning arn={arn} />
    </TypeNameDialog>
  );
}

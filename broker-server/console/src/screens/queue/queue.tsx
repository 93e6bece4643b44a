// One queue: its head with the acts, and four tabs.
import type { GetSeriesResult } from "../../api";
import { ago } from "../../format";
import { Badge, Button, Card, CopyButton, Empty, Loaded, lazy, Menu, Page, Tabs } from "../../parts";
import { usePoll } from "../../poll";
import { queueHref, setParams, useRoute } from "../../route";
import { queueArn, queueUrl, useMay } from "../../session";
import { isAct, type QueueAct, QueueActDialog, QueueActItems } from "./acts";
import { isFifo } from "./attributes";
import { Now } from "./now";
import { canRedrive } from "./redrive";
import { type QueueRights, useQueueRights } from "./rights";
import { LastTask } from "./task";

const Messages = lazy(async () => (await import("../messages/messages.lazy")).Messages);
const Settings = lazy(async () => (await import("./setup.lazy")).Settings);
const Access = lazy(async () => (await import("./setup.lazy")).Access);

const Connect = lazy(async () => (await import("./setup.lazy")).Connect);
const NotifyDialog = lazy(async () => (await import("../events/events.lazy")).NotifyDialog);
const PARENT = { label: "Queues", href: "#/queues" };
const PUT_ALARM = "cloudwatch:PutMetricAlarm";
const TABS = [
  [undefined, "Monitoring"],
  ["messages", "Messages"],
  ["settings", "Settings"],
  ["access", "Policy and tags"],
  ["connect", "Connect"],
] as const;

const ask = (act?: QueueAct | "notify") => setParams({ act }, "replace");

export function Queue({ name, tab }: { name: string; tab?: string }) {
  const { act = "", range } = useRoute().params;
  const poll = usePoll("GetSeries", { queueUrl: queueUrl(name), day: range === "day" }, { keep: true });
  const may = useQueueRights(name);
  if (poll.error?.code === "QueueDoesNotExist") return <Gone name={name} seen={!!poll.data} />;
  const figures = poll.data?.queue;
  const shown = TABS.find(([each]) => each === tab)?.[0];
  const tabs = TABS.filter(([each]) => each !== "messages" || may("look") || each === shown);
  return (
    <Page
      title={name}
      parent={PARENT}
      about={<About name={name} answer={poll.data} />}
      actions={<Acts name={name} may={may} deadLetters={canRedrive(figures)} paused={!!figures?.pause} />}
    >
      <p class="queue-url">
        <code>{queueUrl(name)}</code> <CopyButton label="Copy queue URL" text={queueUrl(name)} />
      </p>
      <Tabs
        label="Queue"
        tabs={tabs.map(([each, label]) => ({ label, href: queueHref(name, each), current: each === shown }))}
      />
      {(canRedrive(figures) || shown === "messages") && may("watch") && <LastTask name={name} />}
      {!shown && (
        <Loaded poll={poll}>
          {({ queue, series, clients }) => queue && <Now queue={queue} series={series} clients={clients} may={may} />}
        </Loaded>
      )}
      {shown === "messages" && <Messages name={name} figures={figures} />}
      {shown === "settings" && <Settings name={name} encrypted={poll.data?.encrypted} />}
      {shown === "access" && <Access name={name} />}
      {shown === "connect" && <Connect name={name} />}
      {act === "notify" && <NotifyDialog name={name} />}
      {isAct(act) && may(act) && <QueueActDialog name={name} act={act} onClose={() => ask()} />}
    </Page>
  );
}

function About({ name, answer }: { name: string; answer?: GetSeriesResult }) {
  const partitions = answer?.queue?.partitions ?? [];
  const leader = answer?.leaders[0];
  return (
    <>
      <Badge>{isFifo(name) ? "FIFO" : "Standard"}</Badge>
      {answer?.queue?.takesDeadLetters && <Badge>Dead-letter queue</Badge>}
      {answer?.queue?.pause && <Badge tone="warn">Paused</Badge>}
      {answer?.pinned && <Badge>Pinned</Badge>}
      <span class="hint hide-narrow">
        {partitions.length === 1 && `partition ${partitions[0]}${leader ? `, leader ${leader}` : ""}`}
        {partitions.length > 1 && `partitions ${partitions.join(", ")}`}
        {answer?.moveReason && `; moved ${ago(answer.movedMillis)}: ${answer.moveReason}`}
      </span>
    </>
  );
}

interface ActsProps {
  name: string;
  may: QueueRights;
  deadLetters: boolean;
  paused: boolean;
}

function Acts({ name, may, deadLetters, paused }: ActsProps) {
  const mayAlarm = useMay(queueArn(`alarm:${name}-backlog`).replace(":sqs:", ":cloudwatch:"), [PUT_ALARM]);
  return (
    <>
      {paused && may("resume") && (
        <Button icon="play" onClick={() => ask("resume")}>
          Resume
        </Button>
      )}
      {deadLetters && may("redrive") && (
        <Button kind="primary" icon="redrive" onClick={() => ask("redrive")}>
          Redrive
        </Button>
      )}
      {may("send") && (
        <Button kind={deadLetters ? undefined : "primary"} icon="send" onClick={() => ask("send")}>
          Send
        </Button>
      )}
      {mayAlarm(PUT_ALARM) && <Button onClick={() => ask("notify")}>Notify me</Button>}
      {(may("pause") || may("record") || may("purge") || may("delete")) && (
        <Menu label="More">
          <QueueActItems
            name={name}
            acts={[!paused && "pause", "record", "purge", "delete"]}
            onAsk={({ act }) => ask(act)}
          />
        </Menu>
      )}
    </>
  );
}

function Gone({ name, seen }: { name: string; seen: boolean }) {
  return (
    <Page title={name} parent={PARENT}>
      <Card>
        <Empty
          icon="queue"
          title={seen ? `${name} was deleted` : "Queue not found"}
          actions={
            <>
              <Button href="#/queues">Show all queues</Button>
              <Button href="#/deleted-queues">Deleted queues</Button>
            </>
          }
        >
          {!seen && "It may have been deleted, or the link may be for another cluster or account."}
        </Empty>
      </Card>
    </Page>
  );
}

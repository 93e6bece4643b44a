// The first screen: one sentence about the cluster, then the queues that need care.

import type { Condition, GetOverviewResult, Totals } from "../../api";
import { count, plural, visible } from "../../format";
import { Button, Card, Code, classes, Empty, Loaded, Page, Rate, Stat, Stats, Status, Text, TONES } from "../../parts";
import type { Poll } from "../../poll";
import { isOwn, session, useMay } from "../../session";
import { OtherAccounts } from "../accounts/others";
import { Charts, LEVELS, RATES } from "../charts/charts";
import { endOf, isApplication, troubleHref, typeOf } from "../connectors/model";
import { RunningRedrive } from "../queue/task";
import { NewQueueForm } from "../queues/new-queue";
import { NoListing } from "../queues/no-listing";
import { Advice, messageReason } from "./advice";
import { Busiest, Care, problemHref, queueOf, Streams } from "./care";

const LOSS_PAGES: Record<string, string> = { TernNotificationsLost: "topics", TernRecordsDiscarded: "connectors" };

/** The console shows one account and region, but alerts cover all. */
const hrefOf = ({ resourceArn, about }: Condition) =>
  isOwn(resourceArn) ? troubleHref(resourceArn) : isApplication(about) ? "#/push" : undefined;

export function Overview({ poll }: { poll: Poll<GetOverviewResult> }) {
  if (poll.error?.status === 403) return <NoListing title="Overview" />;
  return (
    <Page title="Overview">
      <Loaded poll={poll}>
        {(overview) => (
          <>
            <Verdict overview={overview} />
            {overview.incomplete && (
              <p class="hint">Some partitions are not reporting metrics, so the numbers below are incomplete.</p>
            )}
            <div class={classes("stack", overview.incomplete && "stale")}>
              <Care overview={overview} />
              {overview.moves.map((move) => (
                <RunningRedrive key={move.queue} move={move} />
              ))}
              {overview.totals && <Sums totals={overview.totals} incomplete={overview.incomplete} />}
              <OtherAccounts totals={overview.totals} what="Each total and chart" />
              {overview.totals?.queues ? <Traffic overview={overview} /> : !overview.incomplete && <FirstQueue />}
              {!!overview.totals?.resources.stream && <Streams />}
            </div>
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Traffic({ overview }: { overview: GetOverviewResult }) {
  return (
    <>
      <Charts series={overview.series} charts={[RATES, LEVELS]} hasDay />
      {overview.busiest.length > 0 && <Busiest queues={overview.busiest} />}
    </>
  );
}

function Verdict({
  overview: { severity, sentence, conditions: all, totals, incomplete, problems, care, aboutFirstProblem },
}: {
  overview: GetOverviewResult;
}) {
  const conditions = all.filter((each) => !each.repeatedCause);
  const told = conditions.find((each) => each.sentence === sentence);
  const resource = told && hrefOf(told);
  const page = LOSS_PAGES[told?.name ?? ""] ?? "cluster";
  const first = aboutFirstProblem ? problems[0] : undefined;
  const stuck = first && messageReason(queueOf(first, care)?.reasons);
  // Many partitions without a leader are one trouble, with one advice.
  const names = [...new Set(conditions.map((condition) => condition.name))];
  return (
    <section class={`card overview-health ${TONES[severity]}`} aria-label="Health">
      <div class="verdict">
        <Status severity={severity} />
        <p>
          <Text>{sentence}</Text>
        </p>
        {severity !== "WELL" && all.length === 0 && !incomplete && !!totals?.nodes && (
          <span class="hint">
            <Status severity="WELL" /> The cluster itself is healthy
          </span>
        )}
        {first && (
          <Button small href={problemHref(first, stuck)}>
            View {stuck ? "message" : first.noun || (first.kind === "QUEUE" ? "queue" : "topic")}
          </Button>
        )}
        {!first && names.length > 0 && (
          <Button small href={resource ?? `#/${page}`}>
            View <Text>{resource ? endOf(told.resourceArn || told.about).name : page}</Text>
          </Button>
        )}
      </div>
      {first?.advice && (
        <div class="overview-trouble">
          <Advice alert={first.alert} advice={first.advice} />
        </div>
      )}
      {names.map((name) => (
        <Trouble key={name} told={sentence} alike={conditions.filter((condition) => condition.name === name)} />
      ))}
    </section>
  );
}

function Linked({ condition, text }: { condition: Condition; text: string }) {
  const href = hrefOf(condition);
  const words = visible(href && text.startsWith("arn:") ? `${typeOf(text)} ${endOf(text).name}` : text);
  return href ? <a href={href}>{words}</a> : words;
}

function Trouble({ told, alike: [first, ...others] }: { told: string; alike: Condition[] }) {
  if (!first) return null;
  return (
    <div class="overview-trouble">
      {!told.includes(first.sentence) && (
        <p>
          <Status severity={first.severity} />
          <strong>
            <Linked condition={first} text={first.sentence} />
          </strong>
        </p>
      )}
      {others.length > 0 && (
        <p>
          Also affected:{" "}
          {others.flatMap((other, at) => [at > 0 && ", ", <Linked key={at} condition={other} text={other.about} />])}.
        </p>
      )}
      <Advice alert={first.name} advice={first.advice} sinceMillis={first.sinceMillis} />
    </div>
  );
}

function Share({ part, whole }: { part: number; whole: number }) {
  return (
    <>
      {count(part)} <span class="unit">of {count(whole)}</span>
    </>
  );
}

function Sums({ totals, incomplete }: { totals: Totals; incomplete: boolean }) {
  const streams = totals.resources.stream;
  return (
    <Stats>
      <Stat
        label="Queues"
        note={`and ${plural(totals.topics, "topic")}${streams ? `, ${plural(streams, "stream")}` : ""}`}
      >
        {count(totals.queues)}
      </Stat>

      <Stat
        label="Messages"
        note={
          incomplete
            ? `${count(totals.messages)} counted, others unknown`
            : totals.otherAccounts
              ? "in this account"
              : "in all queues"
        }
      >
        {incomplete ? "?" : count(totals.messages)}
      </Stat>
      <Stat
        label="Sent"
        note={
          <>
            <Rate perMinute={totals.deleted} /> deleted
          </>
        }
      >
        <Rate perMinute={totals.sent} />
      </Stat>
      {totals.nodes > 0 && (
        <>
          <Stat label="Nodes online" note={`in ${plural(totals.zones, "zone")}`}>
            <Share part={totals.nodesAnswering} whole={totals.nodes} />
          </Stat>
          <Stat label="Partitions with a leader" note={totals.catalogueLed ? undefined : "the catalogue has no leader"}>
            <Share part={totals.partitionsLed - Number(totals.catalogueLed)} whole={totals.partitions - 1} />
          </Stat>
          <Stat label="Disk free" note="on the fullest node">
            {totals.diskFreePercent} <span class="unit">%</span>
          </Stat>
        </>
      )}
    </Stats>
  );
}

function commands(): string {
  const keys = session.closed ? "" : "export AWS_ACCESS_KEY_ID=dummy\nexport AWS_SECRET_ACCESS_KEY=dummy\n";
  return `${keys}export AWS_DEFAULT_REGION=${session.region}
tern=${session.awsUrl}

aws --endpoint-url $tern sqs create-queue \\
  --queue-name orders
aws --endpoint-url $tern sqs send-message \\
  --queue-url $tern/${session.account}/orders \\
  --message-body 'one tea, please'`;
}

function FirstQueue() {
  const may = useMay("", ["sqs:CreateQueue"]);
  if (!may.known) return null;
  return (
    <div class="columns">
      {may("sqs:CreateQueue") ? (
        <Card title="No queues yet" about="Create your first queue.">
          <NewQueueForm />
        </Card>
      ) : (
        <Card>
          <Empty icon="queue" title="No queues yet">
            Queues appear here as soon as an application creates them.
          </Empty>
        </Card>
      )}
      <Card title="From a terminal">
        <p class="muted">Use this node as the endpoint URL in any AWS SDK or tool.</p>
        <Code text={commands()} copy="Copy commands" />
      </Card>
    </div>
  );
}

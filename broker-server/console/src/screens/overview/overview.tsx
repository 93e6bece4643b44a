// The first screen: one sentence about the cluster, then the queues that need care.
import type { Condition, GetOverviewResult, Totals } from "../../api";
import { count, plural } from "../../format";
import {
  Button,
  Card,
  Code,
  classes,
  Empty,
  Loaded,
  Page,
  Rate,
  Stat,
  Stats,
  Status,
  Text,
  Time,
  TONES,
} from "../../parts";
import type { Poll } from "../../poll";
import { session, useMay } from "../../session";
import { Charts, LEVELS, RATES } from "../charts/charts";
import { RunningRedrive } from "../queue/redrive";
import { NewQueueForm } from "../queues/new-queue";
import { Busiest, Care } from "./care";

export function Overview({ poll }: { poll: Poll<GetOverviewResult> }) {
  return (
    <Page title="Overview">
      <Loaded poll={poll}>
        {(overview) => (
          <>
            <Verdict overview={overview} />
            {overview.incomplete && (
              <p class="hint">Some partitions tell no figures now, so those below are not complete.</p>
            )}
            <div class={classes("stack", overview.incomplete && "stale")}>
              <Care queues={overview.care} total={overview.careTotal} />
              {overview.moves.map((move) => (
                <RunningRedrive key={move.queue} move={move} />
              ))}
              {overview.totals && <Sums totals={overview.totals} incomplete={overview.incomplete} />}
              {overview.totals?.queues ? <Traffic overview={overview} /> : !overview.incomplete && <FirstQueue />}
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
      <Charts series={overview.series} charts={[RATES, LEVELS]} />
      {overview.busiest.length > 0 && <Busiest queues={overview.busiest} />}
    </>
  );
}

function Verdict({
  overview: { severity, sentence, conditions, totals, incomplete },
}: {
  overview: GetOverviewResult;
}) {
  // Many partitions without a leader are one trouble, with one advice.
  const names = [...new Set(conditions.map((condition) => condition.name))];
  return (
    <section class={`card overview-health ${TONES[severity]}`} aria-label="Health">
      <div class="verdict">
        <Status severity={severity} />
        <p>
          <Text>{sentence}</Text>
        </p>
        {severity !== "WELL" && names.length === 0 && !incomplete && !!totals?.nodes && (
          <span class="hint">
            <Status severity="WELL" /> The cluster itself is well
          </span>
        )}
        {names.length > 0 && (
          <Button small href="#/cluster">
            Show the cluster
          </Button>
        )}
      </div>
      {names.map((name) => (
        <Trouble key={name} told={sentence} alike={conditions.filter((condition) => condition.name === name)} />
      ))}
    </section>
  );
}

function Trouble({ told, alike: [first, ...others] }: { told: string; alike: Condition[] }) {
  if (!first) return null;
  return (
    <div class="overview-trouble">
      {!told.includes(first.sentence) && (
        <p>
          <Status severity={first.severity} />
          <strong>
            <Text>{first.sentence}</Text>
          </strong>
        </p>
      )}
      {others.length > 0 && <p>The same holds for {others.map((other) => other.about).join(", ")}.</p>}
      <p>
        <span class="muted">What to do:</span> <Text>{first.advice}</Text>
      </p>
      <p class="hint">
        {first.sinceMillis > 0 && (
          <>
            Began <Time millis={first.sinceMillis} /> ·{" "}
          </>
        )}
        {first.name} in docs/operations.md
      </p>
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
  return (
    <Stats>
      <Stat label="Queues" note={`and ${plural(totals.topics, "topic")}`}>
        {count(totals.queues)}
      </Stat>
      <Stat label="Messages" note={incomplete ? `${count(totals.messages)} counted, others unknown` : "in all queues"}>
        {incomplete ? "?" : count(totals.messages)}
      </Stat>
      <Stat
        label="In, last minute"
        note={
          <>
            <Rate perMinute={totals.deleted} /> out
          </>
        }
      >
        <Rate perMinute={totals.sent} />
      </Stat>
      {totals.nodes > 0 && (
        <>
          <Stat label="Nodes answering" note={`in ${plural(totals.zones, "zone")}`}>
            <Share part={totals.nodesAnswering} whole={totals.nodes} />
          </Stat>
          <Stat label="Partitions" note="have a leader">
            <Share part={totals.partitionsLed} whole={totals.partitions} />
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
        <Card title="No queues yet" about="Make the first one.">
          <NewQueueForm />
        </Card>
      ) : (
        <Card>
          <Empty icon="queue" title="No queues yet">
            They appear here as soon as a program makes them.
          </Empty>
        </Card>
      )}
      <Card title="From a terminal">
        <p class="muted">Every AWS SDK and tool works with this node as its endpoint.</p>
        <Code text={commands()} copy="Copy commands" />
      </Card>
    </div>
  );
}

// A queue at this moment: what is wrong, its numbers, its last hour, and its neighbours.

import type { CareReason, QueueClient, QueueFigures, Series } from "../../api";
import { clock, duration, plural, sentence } from "../../format";
import { Button, Card, Count, Fact, Facts, lazy, Notice, Stat, Stats, Status, Text, TONES } from "../../parts";
import { queueHref, topicHref, topologyHref } from "../../route";
import { queueArn } from "../../session";
import { AGE, Charts, LEVELS, millisAt, RATES } from "../charts/charts";
import { SenderList, useSenders } from "../connectors/senders";
import { Group, messagesHref } from "../overview/advice";
import { held, known, Oldest } from "../queues/columns";
import { Clients } from "./clients";
import { type Feeder, useFeeders } from "./facts";
import type { QueueRights } from "./rights";

const Readers = lazy(async () => (await import("../connectors/connectors.lazy")).Readers);

const NEIGHBOURS_SHOWN = 10;

export function Now({
  queue,
  series,
  clients,
  may,
}: {
  queue: QueueFigures;
  series?: Series;
  clients: QueueClient[];
  may: QueueRights;
}) {
  const aging = queue.reasons.find((reason) => reason.rule === "retention");
  return (
    <>
      {queue.unknown && (
        <Notice
          tone="bad"
          actions={
            <Button small href="#/">
              View overview
            </Button>
          }
        >
          Metrics are unavailable because the leader of this queue's partition is not reporting them.
        </Notice>
      )}
      {queue.reasons.map((reason, at) => (
        <Reason
          key={reason.rule}
          reason={reason}
          look={(at === 0 || reason.message > 0) && may("look") ? messagesHref(queue.name, reason) : undefined}
        />
      ))}
      <Stats>
        <Stat label="Ready" note={emptySince(queue, series) ?? "available to consumers"}>
          <Count value={known(queue, "visible")} />
        </Stat>
        <Stat label="In flight" note="received but not yet deleted">
          <Count value={known(queue, "inFlight")} />
        </Stat>
        <Stat label="Delayed" note="not visible yet">
          <Count value={known(queue, "delayed")} />
        </Stat>
        <Stat label="Oldest message" note={`retention period: ${duration(queue.retentionSeconds)}`}>
          <Oldest queue={queue} units={2} /> {aging && <Status severity={aging.severity} />}
        </Stat>
      </Stats>
      <Charts series={series} charts={[LEVELS, RATES, AGE]} hasDay />
      <Readers source={queueArn(queue.name)} />
      <Clients clients={clients} />
      <Neighbours queue={queue} />
    </>
  );
}

function emptySince(queue: QueueFigures, series?: Series): string | undefined {
  if (queue.unknown || held(queue) || queue.sent || !series?.visible.length) return undefined;
  const last = series.visible.findLastIndex((ready, at) => ready || series.inFlight[at] || series.sent[at]);
  return `no messages since ${clock(millisAt(series, last + 1), "minutes")}`;
}

function Reason({ reason, look }: { reason: CareReason; look?: string }) {
  return (
    <Notice
      tone={TONES[reason.severity]}
      actions={
        look && (
          <Button small href={look}>
            {reason.message ? "View message" : "View messages"}
          </Button>
        )
      }
    >
      <strong>{sentence(reason.text)}</strong>
      <Group reason={reason} />
      <p>
        <Text>{reason.advice}</Text>
      </p>
    </Notice>
  );
}

function Neighbours({ queue }: { queue: QueueFigures }) {
  const feeders = useFeeders(queue.name);
  const topics = feeders?.filter((each) => each.kind === "SUBSCRIPTION") ?? [];
  const { direct, deadLetters } = useSenders(queueArn(queue.name));
  const others = direct.filter(({ noun }) => noun !== "topic");
  return (
    <Card
      title="Related resources"
      actions={
        feeders && (
          <Button small kind="quiet" icon="topology" href={topologyHref(queueArn(queue.name))}>
            Show in topology
          </Button>
        )
      }
    >
      <Facts>
        {feeders && <Fact label="Subscribed to">{topics.length ? <Links feeders={topics} /> : "No topics"}</Fact>}
        {Object.entries({ "Target of": others, "Dead-letter queue for": deadLetters }).map(
          ([label, senders]) =>
            senders.length > 0 && (
              <Fact key={label} label={label}>
                <SenderList senders={senders.slice(0, NEIGHBOURS_SHOWN)} />
                <More total={senders.length} />
              </Fact>
            ),
        )}
        <Fact label="Dead-letter queue">
          {queue.deadLetterQueue ? (
            <>
              <a href={queueHref(queue.deadLetterQueue)}>{queue.deadLetterQueue}</a>{" "}
              <span class="muted">
                after {plural(queue.maxReceives, "receive")}; contains {plural(queue.deadLetters, "message")}
              </span>
            </>
          ) : (
            <>
              None <span class="muted">· a message that keeps failing is redelivered until it expires</span>
            </>
          )}
        </Fact>
      </Facts>
    </Card>
  );
}

const More = ({ total }: { total: number }) =>
  total > NEIGHBOURS_SHOWN && <p class="muted">and {total - NEIGHBOURS_SHOWN} more</p>;

function Links({ feeders }: { feeders: Feeder[] }) {
  return (
    <>
      {feeders.slice(0, NEIGHBOURS_SHOWN).map(({ place, label, subscriptionArn }) => (
        <p key={place.arn + subscriptionArn}>
          <a href={topicHref(place.name)}>{place.name}</a>{" "}
          <span class="muted">
            <Text>{label}</Text>
          </span>
        </p>
      ))}
      <More total={feeders.length} />
    </>
  );
}

// A queue at this moment: what is wrong, its numbers, its last hour, and its neighbours.
import type { CareReason, QueueFigures, Series } from "../../api";
import { clock, duration, plural, sentence } from "../../format";
import { Button, Card, Count, Fact, Facts, Notice, Stat, Stats, Status, Text, TONES } from "../../parts";
import { queueHref, topicHref, topologyHref } from "../../route";
import { queueArn } from "../../session";
import { AGE, Charts, LEVELS, millisAt, RATES } from "../charts/charts";
import { held, known, Oldest } from "../queues/columns";
import { type Feeder, useFeeders } from "./facts";
import type { QueueRights } from "./rights";

const ADVICE: Record<string, string> = {
  retention: "Start its consumers, or keep messages longer in Settings.",
  "dead-letters": "Look at them, mend what they failed at, then redrive them.",
  "no-receiver": "See whether its consumers run.",
  "falls-behind": "It needs more consumers, or quicker ones.",
  "in-flight": "Consumers must delete what they have handled.",
  "dead-letter-queue-gone": "Make that queue again, or name another in Settings.",
  "move-failed": "Redrive again, perhaps to another queue.",
};
const NEIGHBOURS_SHOWN = 10;

export function Now({ queue, series, may }: { queue: QueueFigures; series?: Series; may: QueueRights }) {
  const aging = queue.reasons.find((reason) => reason.rule === "retention");
  return (
    <>
      {queue.unknown && (
        <Notice
          tone="bad"
          actions={
            <Button small href="#/">
              See why
            </Button>
          }
        >
          Its figures are not known now: no leader of its partition tells them.
        </Notice>
      )}
      {queue.reasons.map((reason, at) => (
        <Reason
          key={reason.rule}
          reason={reason}
          look={at === 0 && may("look") ? queueHref(queue.name, "messages") : undefined}
        />
      ))}
      <Stats>
        <Stat label="Ready" note={emptySince(queue, series) ?? "wait for a consumer"}>
          <Count value={known(queue, "visible")} />
        </Stat>
        <Stat label="In flight" note="received, not deleted">
          <Count value={known(queue, "inFlight")} />
        </Stat>
        <Stat label="Delayed" note="not visible yet">
          <Count value={known(queue, "delayed")} />
        </Stat>
        <Stat label="Oldest" note={`of ${duration(queue.retentionSeconds)} retention`}>
          <Oldest queue={queue} units={2} /> {aging && <Status severity={aging.severity} />}
        </Stat>
      </Stats>
      <Charts series={series} charts={[LEVELS, RATES, AGE]} />
      <Neighbours queue={queue} />
    </>
  );
}

function emptySince(queue: QueueFigures, series?: Series): string | undefined {
  if (queue.unknown || held(queue) || queue.sent || !series?.visible.length) return undefined;
  const last = series.visible.findLastIndex((ready, at) => ready || series.inFlight[at] || series.sent[at]);
  return `no message since ${clock(millisAt(series, last + 1), "minutes")}`;
}

function Reason({ reason, look }: { reason: CareReason; look?: string }) {
  return (
    <Notice
      tone={TONES[reason.severity]}
      actions={
        look && (
          <Button small href={look}>
            Look
          </Button>
        )
      }
    >
      <strong>{sentence(reason.text)}</strong>
      <p>{ADVICE[reason.rule]}</p>
    </Notice>
  );
}

function Neighbours({ queue }: { queue: QueueFigures }) {
  const feeders = useFeeders(queue.name);
  const topics = feeders?.filter((each) => each.kind === "SUBSCRIPTION") ?? [];
  const sources = feeders?.filter((each) => each.kind === "DEAD_LETTERS") ?? [];
  return (
    <Card
      title="Neighbours"
      actions={
        feeders && (
          <Button small kind="quiet" icon="topology" href={topologyHref(queueArn(queue.name))}>
            Show in topology
          </Button>
        )
      }
    >
      <Facts>
        {feeders && <Fact label="Fed by">{topics.length ? <Links feeders={topics} /> : "No topic"}</Fact>}
        {sources.length > 0 && (
          <Fact label="Takes dead letters of">
            <Links feeders={sources} />
          </Fact>
        )}
        <Fact label="Dead letters go to">
          {queue.deadLetterQueue ? (
            <>
              <a href={queueHref(queue.deadLetterQueue)}>{queue.deadLetterQueue}</a>{" "}
              <span class="muted">
                after {plural(queue.maxReceives, "receive")}; it has {plural(queue.deadLetters, "message")}
              </span>
            </>
          ) : (
            <>
              No queue <span class="muted">· a message that fails comes back until its retention ends</span>
            </>
          )}
        </Fact>
      </Facts>
    </Card>
  );
}

function Links({ feeders }: { feeders: Feeder[] }) {
  return (
    <>
      {feeders.slice(0, NEIGHBOURS_SHOWN).map(({ place, label, subscriptionArn }) => (
        <p key={place.arn + subscriptionArn}>
          <a href={place.kind === "TOPIC" ? topicHref(place.name) : queueHref(place.name)}>{place.name}</a>{" "}
          <span class="muted">
            <Text>{label}</Text>
          </span>
        </p>
      ))}
      {feeders.length > NEIGHBOURS_SHOWN && <p class="muted">and {feeders.length - NEIGHBOURS_SHOWN} more</p>}
    </>
  );
}

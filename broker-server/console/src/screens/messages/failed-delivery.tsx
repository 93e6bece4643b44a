// Explains a dead letter: the subscription, rule, schedule or mapping that failed, and its last error.

import type { SqsMessage } from "../../api";
import { envelopeOf } from "../../decode";
import { sentence } from "../../format";
import { Fact, Facts, Notice, Text, Time } from "../../parts";
import { usePoll } from "../../poll";
import { topicHref } from "../../route";
import { useMay } from "../../session";
import { named } from "../connectors/table";
import { type Feeder, useFeeders } from "../queue/facts";

export const SNS_SENDER = "AIDATERNNOTIFICATIONS";
const MOST_SHOWN = 3;

/** A rule or a schedule has sent it. The rows of a list have no message attributes to tell by. */
export const isOfTarget = ({ Attributes }: SqsMessage) =>
  /^(events|scheduler)\.amazonaws\.com$/.test(Attributes.SenderId ?? "");

function FailedTarget({ message }: { message: SqsMessage }) {
  const text = (name: string) => message.MessageAttributes[name]?.StringValue ?? "";
  const [sender, item] = text("RULE_ARN") ? ["Rule", "event"] : ["Schedule", "occurrence"];
  return (
    <Notice tone="warn">
      <div class="stack tight">
        <strong>
          A {sender.toLowerCase()} could not deliver this {item}.
        </strong>
        <Facts>
          <Fact label={sender}>{named(text("RULE_ARN") || text("SCHEDULE_ARN"))}</Fact>
          <Fact label="Target">{named(text("TARGET_ARN"))}</Fact>
          <Fact label="Error">
            <Text>{text("ERROR_MESSAGE")}</Text>
          </Fact>
        </Facts>
      </div>
    </Notice>
  );
}

export function FailedDelivery({ queue, message }: { queue: string; message: SqsMessage }) {
  const { SenderId, DeadLetterQueueSourceArn } = message.Attributes;
  const feeders = useFeeders(queue);
  if (isOfTarget(message) && message.MessageAttributes.TARGET_ARN && !DeadLetterQueueSourceArn)
    return <FailedTarget message={message} />;
  if (!feeders || SenderId !== SNS_SENDER || DeadLetterQueueSourceArn) return null;
  // An envelope names its subscription. A raw message does not, so it may come from any that uses this queue.
  const unsubscribe = envelopeOf(message.Body ?? "")?.UnsubscribeURL;
  const own = typeof unsubscribe === "string" && new URLSearchParams(unsubscribe.split("?")[1]).get("SubscriptionArn");
  const possible = feeders.filter((each) => each.subscriptionArn && (!own || each.subscriptionArn === own));
  const failed = possible.filter((each) => each.kind === "DEAD_LETTERS");
  if (possible.length === 0) return <FailedMember messageId={message.MessageId ?? ""} />;
  if (failed.length === 0) return null;
  return (
    <Notice tone="warn">
      <div class="stack tight">
        <strong>
          {possible.length === 1
            ? "A subscription could not deliver this message."
            : "This raw message does not name its subscription. These subscriptions use this dead-letter queue:"}
        </strong>
        {failed.slice(0, MOST_SHOWN).map((each) => (
          <Subscription key={each.subscriptionArn} link={each} />
        ))}
        {failed.length > MOST_SHOWN && <p>and {failed.length - MOST_SHOWN} more</p>}
      </div>
    </Notice>
  );
}

/** The topology does not have the members of subscriber lists, but a trace names them. */
function FailedMember({ messageId }: { messageId: string }) {
  const copy = usePoll("TraceMessage", { messageId }, { everyMillis: 0 }).data?.copies[0];
  if (copy?.state !== "DEAD_LETTERED") return null;
  return (
    <Notice tone="warn">
      <Text>{sentence(copy.reason)}</Text>
    </Notice>
  );
}

/** The first step of a trace has all recorded errors. */
export function FailedFunction({ messageId }: { messageId: string }) {
  const { data } = usePoll("TraceMessage", { messageId }, { everyMillis: 0 });
  const failure = data?.copies[0]?.events.findLast(({ state }) => state === "FAILED");
  if (!failure) return null;
  return (
    <Notice tone="warn">
      Last error: <Text>{failure.reason}</Text> (<Time millis={failure.millis} />)
    </Notice>
  );
}

function Subscription({ link: { place, subscriptionArn } }: { link: Feeder }) {
  const may = useMay(place.arn, ["sns:ListSubscriptionsByTopic"]);
  const request = may("sns:ListSubscriptionsByTopic") ? { topicArn: place.arn } : undefined;
  const row = usePoll("ListSubscriptionFigures", request).data?.subscriptions.find(
    ({ arn }) => arn === subscriptionArn,
  );
  return (
    <Facts>
      <Fact label="Topic">
        <a href={topicHref(place.name)}>{place.name}</a>
      </Fact>
      <Fact label={row ? "Endpoint" : "Subscription"}>
        <Text>{row?.endpoint ?? subscriptionArn}</Text>
      </Fact>
      {row?.queueGone && <Fact label="Status">The queue does not exist</Fact>}
      {row?.lastFailure && (
        <Fact label="Latest error">
          <Text>{row.lastFailureDetail || row.lastFailure}</Text> (<Time millis={row.lastFailureMillis} />
          {!row.failing && "; the endpoint has recovered since"})
        </Fact>
      )}
    </Facts>
  );
}

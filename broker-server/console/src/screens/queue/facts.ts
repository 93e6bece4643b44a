// What several parts of a queue's screen ask the node.
import type { ResourceSummary } from "../../api";
import { plural } from "../../format";
import { usePoll } from "../../poll";
import { queueArn, queueUrl, useMay } from "../../session";

/** "18,204 messages": exact, where the figures of lists may be five seconds old. */
export function useAmount(name: string, which: "all" | "ready"): string {
  const AttributeNames = (which === "all" ? ["", "NotVisible", "Delayed"] : [""]).map(
    (kind) => `ApproximateNumberOfMessages${kind}`,
  );
  const { data, error } = usePoll("GetQueueAttributes", { QueueUrl: queueUrl(name), AttributeNames });
  if (error || !data) return "all messages";
  return plural(
    Object.values(data.Attributes).reduce((sum, each) => sum + Number(each), 0),
    "message",
  );
}

/** The topics that feed a queue, and whose dead letters it takes. Nothing while that is not known. */
export function useFeeders(name: string) {
  const needs = ["sqs:ListQueues", "sns:ListSubscriptions"];
  const may = useMay("", needs);
  const { data } = usePoll("GetTopology", may(...needs) ? { around: queueArn(name), hops: 1 } : undefined, {
    everyMillis: 0,
  });
  return data?.links.flatMap((link) => {
    const place = data.places[link.from];
    return link.to === 0 && place ? [{ ...link, place }] : [];
  });
}

export type Feeder = NonNullable<ReturnType<typeof useFeeders>>[number];

const NAMED = 5;

/** "a, b, c, d, e and 7 more". */
export function namesOf(senders: ResourceSummary[]): string {
  const names = senders.map(({ noun, name }) => (noun === "queue" ? name : `${noun} ${name}`));
  return names.slice(0, NAMED).join(", ") + (names.length > NAMED ? ` and ${names.length - NAMED} more` : "");
}

// The dry run that follows what somebody types: who would get this message?
import { useEffect, useState } from "preact/hooks";
import type { FilterVerdict, Request, TestPublishResult } from "../../api";
import { count, plural } from "../../format";
import { Icon, Text } from "../../parts";
import { type Poll, usePoll } from "../../poll";
import { session } from "../../session";

const TYPING_MILLIS = 250;
export const ATTRIBUTE_TYPES = ["String", "Number", "String.Array", "Binary"];

/** The name of the queue, if the endpoint is one of this account. */
export function ownQueue(endpoint: string): string | undefined {
  const [start, , service, , account, name] = endpoint.split(":");
  return start === "arn" && service === "sqs" && account === session.account ? name : undefined;
}

/** People write phone numbers with separators. */
export const addressOf = (typed = "") => (/^[+\d\s()-]+$/.test(typed) ? typed.replace(/[^+\d]/g, "") : typed.trim());

export const shortName = (endpoint: string) => ownQueue(endpoint) ?? endpoint;

/** Asks when the typing rests. Until the answer is there, the former one stays and `loading` is set. */
export function useTrial(request: Request<"TestPublish"> | undefined): Poll<TestPublishResult> {
  const key = JSON.stringify(request);
  const [rested, setRested] = useState({ key, request });
  useEffect(() => {
    const timer = setTimeout(() => setRested({ key, request }), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [key]);
  const poll = usePoll("TestPublish", rested.request, { everyMillis: 0, keep: true });
  return { ...poll, loading: poll.loading || rested.key !== key };
}

export function Verdict({ verdict: { gets, why, filter }, name }: { verdict: FilterVerdict; name: string }) {
  return (
    <li>
      <span class={gets ? "ok" : "muted"} role="img" aria-label={gets ? "Yes" : "No"}>
        <Icon name={gets ? "check" : "close"} />
      </span>
      <b>
        <Text>{name}</Text>
      </b>
      <span class="muted">
        <Text>{gets ? filter || "all messages" : why}</Text>
      </span>
    </li>
  );
}

/** With a `mistake` in the message there is nothing to try. */
export function Preview({
  trial: { data, error, loading },
  mistake = error?.message,
}: {
  trial: Poll<TestPublishResult>;
  mistake?: string;
}) {
  const shown = mistake ? undefined : data;
  return (
    <section class="topic-trial" aria-label="Delivery preview" aria-busy={loading} tabIndex={0}>
      <h3>{shown ? headline(shown) : "Delivery preview"}</h3>
      {mistake && (
        <p class="muted">
          <Text>{mistake}</Text>
        </p>
      )}
      {!!shown?.verdicts.length && (
        <ul class="topic-verdicts">
          {shown.verdicts
            .toSorted((a, b) => Number(b.gets) - Number(a.gets))
            .map((verdict, at) => (
              <Verdict key={at} verdict={verdict} name={shortName(verdict.endpoint)} />
            ))}
        </ul>
      )}
      {shown && shown.verdicts.reduce((sum, each) => sum + (each.subscribers || 1), 0) < shown.subscriptions && (
        <p class="hint">Only the first {shown.verdicts.length} are listed.</p>
      )}
    </section>
  );
}

function headline({ matching, subscriptions }: TestPublishResult): string {
  if (subscriptions === 0) return "This topic has no subscriptions";
  return `${count(matching)} of ${plural(subscriptions, "subscription")} will receive this message`;
}

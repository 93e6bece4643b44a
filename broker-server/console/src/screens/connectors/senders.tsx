// Everything that sends to a resource, or has it as its dead-letter queue.

import type { ResourceSummary } from "../../api";
import { capitalized, plural } from "../../format";
import { Notice, Text } from "../../parts";
import { usePoll } from "../../poll";
import { isOwn } from "../../session";
import { endOf, resourceHref } from "./model";

export function useSenders(to: string) {
  const { data, error } = usePoll("ListRoutes", { to }, { everyMillis: 0 });
  const having = (end: "target" | "deadLetterQueue") =>
    (data?.senders ?? [])
      .map((sender) => ({
        ...sender,
        routes: sender.routes.filter((route) => endOf(route[end]).href === endOf(to).href),
      }))
      .filter(({ routes }) => routes.length > 0);
  return { direct: having("target"), deadLetters: having("deadLetterQueue"), incomplete: !!error || data?.incomplete };
}

export function SenderList({ senders }: { senders: ResourceSummary[] }) {
  return senders.map(({ arn, noun, name, routes }) => {
    const schedules = routes.reduce((sum, route) => sum + route.schedules, 0);
    const words = schedules ? plural(schedules, "schedule") : routes[0]?.condition;
    return (
      <p key={arn}>
        {capitalized(noun)}{" "}
        {isOwn(arn) ? (
          <a href={resourceHref(arn)}>
            <Text>{name}</Text>
          </a>
        ) : (
          <Text>{`${name} in ${arn.split(":")[3]}`}</Text>
        )}{" "}
        {words && (
          <span class="muted">
            · <Text>{words}</Text>
          </span>
        )}
      </p>
    );
  });
}

/** For the dialog that deletes the resource. */
export function SendersWarning({ arn }: { arn: string }) {
  const { direct, deadLetters, incomplete } = useSenders(arn);
  const warning = (heading: string, senders: ResourceSummary[]) =>
    senders.length > 0 && (
      <Notice tone="warn">
        <strong>{heading}</strong>
        <SenderList senders={senders} />
      </Notice>
    );
  return (
    <>
      {warning("Deliveries from these will fail:", direct)}
      {warning("These send their dead letters here:", deadLetters)}
      {incomplete && <p class="warn">There may be senders that are not listed here.</p>}
    </>
  );
}

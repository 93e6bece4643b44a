// What to do about a problem or a condition, and where a queue's reason leads.

import type { CareReason } from "../../api";
import { Text, Time } from "../../parts";
import { queueHref } from "../../route";

/** The message that a reason is about, or else all messages. */
export const messagesHref = (queue: string, reason?: CareReason) =>
  queueHref(queue, "messages", { part: reason?.part, message: reason?.message });

export const messageReason = (reasons: CareReason[] = []) => reasons.find(({ message }) => message > 0);

export function Group({ reason }: { reason?: CareReason }) {
  if (!reason?.group) return null;
  return (
    <p>
      <span class="muted">Blocked group:</span>{" "}
      <code>
        <Text>{reason.group}</Text>
      </code>
    </p>
  );
}

export function Advice({ alert, advice, sinceMillis = 0 }: { alert: string; advice: string; sinceMillis?: number }) {
  if (!advice) return null;
  return (
    <>
      <p>
        <span class="muted">What to do:</span> <Text>{advice}</Text>
      </p>
      {alert && (
        <p class="hint">
          {sinceMillis > 0 && (
            <>
              Started <Time millis={sinceMillis} /> ·{" "}
            </>
          )}
          <a href={`manual/#/docs/operations?id=${alert.toLowerCase()}`}>Runbook for {alert}</a>
        </p>
      )}
    </>
  );
}

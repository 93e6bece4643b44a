// The message that is open, beside the table or in its place. It is read once, and stays when a consumer deletes it.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { call, type QueueFigures, type SkippedMessage } from "../../api";
import { fromWire } from "../../draft";
import { ago, bytes, count, moment } from "../../format";
import { Button, Card, CopyButton, Empty, Fact, Facts, Loaded, Text } from "../../parts";
import { useLoad } from "../../poll";
import { href, queueHref, setParams } from "../../route";
import { nameOf, queueUrl } from "../../session";
import { Body } from "./body";
import { FailedDelivery, FailedFunction, SNS_SENDER } from "./failed-delivery";
import { type Row, rowsOf } from "./scan";
import { SendDialog } from "./send";
import { State } from "./state";
import { Skipped, TakeOutButtons } from "./take-out";
import type { View } from "./view";

/** Takes the focus, closes on Escape, and gives the focus back to the message's row. */
function usePanel(number: number) {
  const panel = useRef<HTMLDivElement>(null);
  function close() {
    setParams({ message: 0 });
    requestAnimationFrame(() => document.getElementById(`message-${number}`)?.focus());
  }
  useLayoutEffect(() => {
    panel.current?.focus();
    const pressed = ({ key }: KeyboardEvent) =>
      key === "Escape" && !document.querySelector(":modal, :popover-open") && close();
    addEventListener("keydown", pressed);
    return () => removeEventListener("keydown", pressed);
  }, []);
  return { panel, close };
}

function useMessage({ name, part, open }: View) {
  const seen = useRef<Row | null>(null);
  async function load(signal: AbortSignal) {
    const { messages } = await call("BrowseMessages", { queueUrl: queueUrl(name), part, numbers: [open] }, signal);
    seen.current = rowsOf(messages)[0] ?? (seen.current && { ...seen.current, state: "GONE" });
    return seen.current;
  }
  return useLoad("message", load, { everyMillis: 0 });
}

export function Detail({
  view,
  listed,
  figures,
  maySend,
  mayTake,
  onTaken,
}: {
  view: View;
  listed?: Row;
  figures?: QueueFigures;
  maySend: boolean;
  mayTake: boolean;
  onTaken(): void;
}) {
  const { name, part, open } = view;
  const { panel, close } = usePanel(open);
  const poll = useMessage(view);
  const [sending, setSending] = useState(false);
  const [skipped, setSkipped] = useState<SkippedMessage[]>([]);
  const row = poll.data;
  function taken(left: SkippedMessage[]) {
    setSkipped(left);
    onTaken();
    if (left.length === 0) close();
  }
  const actions = (
    <>
      {row && maySend && (
        <Button small icon="send" onClick={() => setSending(true)}>
          Send again
        </Button>
      )}
      {row && mayTake && (listed ?? row).state !== "GONE" && (
        <TakeOutButtons
          what="this message"
          view={view}
          rows={[{ ...row, state: (listed ?? row).state }]}
          forSubscriptions={figures?.forSubscriptions}
          onTaken={taken}
        />
      )}
      {row && (
        <CopyButton
          icon="link"
          label="Copy link"
          text={new URL(queueHref(name, "messages", { part, message: open }), location.href).href}
        />
      )}
      <Button kind="quiet" small icon="close" label="Close message" onClick={close} />
    </>
  );
  return (
    <div class="message-detail" ref={panel} tabIndex={-1}>
      <Card title={`Message ${open}`} actions={actions}>
        {skipped.length > 0 && <Skipped messages={skipped} onClose={() => setSkipped([])} />}
        <Loaded poll={poll}>
          {() =>
            row ? (
              <>
                {(figures?.takesDeadLetters || row.message.MessageAttributes.TARGET_ARN) && (
                  <FailedDelivery queue={name} message={row.message} />
                )}
                {row.message.Attributes.DeadLetterQueueSourceArn && (
                  <FailedFunction messageId={row.message.MessageId} />
                )}
                <Body key={row.message.MessageId} body={row.message.Body} fileName={`message-${open}.txt`} />
                <Attributes row={row} />
                <Past row={listed ?? row} trace={row.message.Attributes.AWSTraceHeader} figures={figures} />
              </>
            ) : (
              <Empty icon="message" title={`Message ${open} is no longer in the queue`}>
                It was deleted or moved, or it has expired.
              </Empty>
            )
          }
        </Loaded>
      </Card>
      {sending && row && <SendDialog name={name} like={row.message} onClose={() => setSending(false)} />}
    </div>
  );
}

function Attributes({ row }: { row: Row }) {
  const attributes = fromWire(row.message.MessageAttributes);
  if (attributes.length === 0) return null;
  return (
    <div class="stack tight">
      <h3>Attributes</h3>
      <Facts>
        {attributes.map(({ name, type, value }) => (
          <Fact key={name} label={<Text>{name}</Text>}>
            <code>
              <Text>{value}</Text>
            </code>{" "}
            <span class="unit">
              <Text>{type}</Text>
            </span>
          </Fact>
        ))}
      </Facts>
    </div>
  );
}

function Past({ row, trace, figures }: { row: Row; trace?: string; figures?: QueueFigures }) {
  const { Attributes: known, MessageId } = row.message;
  const source = nameOf(known.DeadLetterQueueSourceArn ?? "");
  const receives = Number(known.ApproximateReceiveCount);
  // A dead letter's count includes the receives in its source, which this queue's limit does not.
  const next = !source && figures?.deadLetterQueue;
  const moments = { Sent: known.SentTimestamp, "First received": known.ApproximateFirstReceiveTimestamp };
  const names = {
    "Message ID": MessageId,
    "Message group ID": known.MessageGroupId,
    "Deduplication ID": known.MessageDeduplicationId,
    "Sequence number": known.SequenceNumber,
    Sender: known.SenderId === SNS_SENDER ? `SNS topic (${SNS_SENDER})` : known.SenderId,
    "Trace header": trace,
  };
  return (
    <div class="stack tight">
      <h3>Details</h3>
      <Facts>
        <Fact label="State">
          <State row={row} />
        </Fact>
        {source && (
          <Fact label="Source queue">
            <a href={queueHref(source)}>{source}</a>
          </Fact>
        )}
        <Fact label="Receive count">
          {next ? (
            <>
              {count(receives)} of {count(figures.maxReceives)}, then it moves to{" "}
              <a href={queueHref(next, "messages")}>{next}</a>
            </>
          ) : (
            count(receives)
          )}
        </Fact>
        {Object.entries(moments).map(
          ([label, millis]) =>
            millis && (
              <Fact key={label} label={label}>
                {moment(Number(millis))} <span class="unit">{ago(Number(millis))}</span>
              </Fact>
            ),
        )}
        <Fact label="History">
          <a href={href(["trace", MessageId])}>Trace</a>
        </Fact>
        <Fact label="Size">{bytes(row.sizeBytes)}</Fact>
        {Object.entries(names).map(
          ([label, text]) =>
            text && (
              <Fact key={label} label={label}>
                <code>
                  <Text>{text}</Text>
                </code>
              </Fact>
            ),
        )}
      </Facts>
    </div>
  );
}

// The form that sends to a queue. It stays open with the answer, and closing it loses nothing that was not sent.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useAct } from "../../act";
import { call, type Result, type SqsMessage } from "../../api";
import { type FieldName, fieldOf, mayBeDuplicate, messageBytes, newId, UNLESS_DUPLICATE } from "../../draft";
import { clock, plural } from "../../format";
import { Button, Checkbox, Choice, Dialog, ErrorNotice, Notice, TextField } from "../../parts";
import { AttributeFields, BodyField, FifoFields } from "../../parts/message-fields";
import { usePoll } from "../../poll";
import { go, queueHref } from "../../route";
import { nameOf, queueArn, queueUrl, session, useMay } from "../../session";
import { countOf, type Draft, draftOf, MOST_SENDS, sendsOf } from "./sends";

const LARGEST_BYTES = 1_048_576;

interface Sent {
  to: string;
  count: number;
  of: number;
  millis: number;
  last: Result<"SendMessage">;
  /** How many are known to have been dropped, whether the last one was, and whether others may have been. */
  duplicates: number;
  isDuplicate: boolean;
  unsure: boolean;
}

/** The sequence number of a FIFO queue's newest message; 0 if it is not known. */
async function newestNumber(name: string): Promise<number> {
  const request = { queueUrl: queueUrl(name), newestFirst: true, maxMessages: 1, previewBytes: 1 };
  const page = await call("BrowseMessages", request).catch(() => undefined);
  return (page?.parts === 1 && page.messages[0]?.peeked?.number) || 0;
}

let unsent: { key: string; draft: Draft } | undefined;

function useSending(name: string, like: SqsMessage | undefined) {
  const key = [session.account, session.name, name, like?.MessageId].join();
  const [draft, setDraft] = useState(() => (unsent?.key === key ? unsent.draft : draftOf(like)));
  const [sent, setSent] = useState<Sent>();
  const newest = useRef(draft);
  const answeredIds = useRef(new Set<string | undefined>()).current;
  function change(part: Partial<Draft>) {
    newest.current = { ...newest.current, ...part };
    unsent = { key, draft: newest.current };
    setDraft(newest.current);
  }
  async function send(to: string, mayLook: boolean) {
    setSent(undefined);
    const sends = sendsOf(draft, to.endsWith(".fifo"));
    const unsure = mayBeDuplicate(to, draft.deduplicationId);
    const before = unsure && mayLook ? await newestNumber(to) : 0;
    let duplicates = 0;
    for (const [at, each] of sends.entries()) {
      const last = await call("SendMessage", { ...each, QueueUrl: queueUrl(to) });
      // A duplicate is answered with the ID and the number of the earlier message.
      const isDuplicate = answeredIds.has(last.MessageId) || Number(last.SequenceNumber) <= before;
      answeredIds.add(last.MessageId);
      duplicates += Number(isDuplicate);
      setSent({ to, count: at + 1, of: sends.length, millis: Date.now(), last, duplicates, isDuplicate, unsure });
    }
    const untouched = newest.current === draft;
    change({
      deduplicationId: draft.deduplicationId && newId(),
      ...(untouched && !draft.keep && { body: "", attributes: [] }),
    });
    if (untouched) unsent = undefined;
  }
  return { draft, change, sent, send };
}

/** With `like` it begins as a copy of that message, and a dead letter's copy may go to its source. */
export function SendDialog({ name, like, onClose }: { name: string; like?: SqsMessage; onClose(): void }) {
  const { draft, change, sent, send } = useSending(name, like);
  const [to, setTo] = useState(nameOf(like?.Attributes.DeadLetterQueueSourceArn ?? name));
  const { run, busy, error } = useAct();
  const mayLook = useMay(queueArn(to), ["sqs:ReceiveMessage"])("sqs:ReceiveMessage");
  // The field that is wrong may be out of sight.
  useLayoutEffect(() => {
    document.querySelector(":modal [role=alert]")?.scrollIntoView({ block: "center" });
  }, [error]);
  const field = fieldOf(error?.message);
  const count = countOf(draft);
  const footer = (
    <>
      <div class="message-sent" aria-live="polite" aria-busy={busy}>
        {sent && <SentNotice sent={sent} mayLook={mayLook} onLook={onClose} />}
      </div>
      {!field && <ErrorNotice error={error} />}
      <div class="grow">
        <Checkbox label="Keep contents after sending" value={draft.keep} onChange={(keep) => change({ keep })} />
      </div>
      <Button kind="primary" icon="send" submit busy={busy}>
        {count > 1 ? `Send ${plural(count, "message")}` : "Send"}
      </Button>
    </>
  );
  return (
    <Dialog
      wide
      title={`Send to ${to}`}
      onClose={onClose}
      onSubmit={() => run(() => send(to, mayLook))}
      footer={footer}
    >
      {like && <Copying name={name} like={like} to={to} onChange={setTo} />}
      <Contents to={to} draft={draft} change={change} errors={field ? { [field]: error?.message } : {}} />
    </Dialog>
  );
}

function Copying({
  name,
  like,
  to,
  onChange,
}: {
  name: string;
  like: SqsMessage;
  to: string;
  onChange(to: string): void;
}) {
  const source = nameOf(like.Attributes.DeadLetterQueueSourceArn ?? "");
  return (
    <div class="row">
      {source && (
        <Choice
          label="Send to"
          options={[
            [source, `Source queue (${source})`],
            [name, `This queue (${name})`],
          ]}
          value={to}
          onChange={onChange}
        />
      )}
      <p class="hint">This sends a new message. The original stays in the queue.</p>
    </div>
  );
}

interface FieldsProps {
  to: string;
  draft: Draft;
  change(part: Partial<Draft>): void;
  errors: Partial<Record<FieldName, string>>;
}

function Contents(props: FieldsProps) {
  const { to, draft, change, errors } = props;
  const may = useMay(queueArn(to), ["sqs:GetQueueAttributes"]);
  const request = { QueueUrl: queueUrl(to), AttributeNames: ["MaximumMessageSize"] };
  const { data } = usePoll("GetQueueAttributes", may("sqs:GetQueueAttributes") ? request : undefined, {
    everyMillis: 0,
  });
  return (
    <>
      <div class="stack tight">
        <BodyField
          value={draft.body}
          onChange={(body) => change({ body })}
          error={errors.body}
          bytes={messageBytes(draft.body, draft.attributes)}
          limitBytes={Number(data?.Attributes.MaximumMessageSize ?? LARGEST_BYTES)}
        />
        <Checkbox
          label="Send each line as a separate message"
          value={draft.lines}
          onChange={(lines) => change({ lines })}
        />
      </div>
      <AttributeFields
        attributes={draft.attributes}
        onChange={(attributes) => change({ attributes })}
        error={errors.attributes}
      />
      <div class="message-options">
        <Options {...props} />
        <TextField
          label="Copies"
          type="number"
          min={1}
          max={MOST_SENDS}
          hint={`1 to ${MOST_SENDS}.`}
          value={draft.times}
          onChange={(times) => change({ times })}
        />
      </div>
    </>
  );
}

function Options({ to, draft, change, errors }: FieldsProps) {
  const onGroup = (group: string) => change({ group });
  if (to.endsWith(".fifo"))
    return (
      <FifoFields
        group={draft.group}
        onGroup={onGroup}
        groupError={errors.group}
        deduplicationId={draft.deduplicationId}
        onDeduplicationId={(deduplicationId) => change({ deduplicationId })}
        deduplicationError={errors.deduplicationId}
      />
    );
  return (
    <div class="fields">
      <TextField
        label="Delay in seconds"
        type="number"
        min={0}
        hint="0 to 900. Leave empty to use the queue's delivery delay."
        error={errors.delay}
        value={draft.delay}
        onChange={(delay) => change({ delay })}
      />
      <TextField
        label="Message group ID"
        hint="Optional. Enables fair queuing, so that a busy group does not delay other groups."
        error={errors.group}
        value={draft.group}
        onChange={onGroup}
      />
    </div>
  );
}

function SentNotice({ sent, mayLook, onLook }: { sent: Sent; mayLook: boolean; onLook(): void }) {
  const { to, count, of, millis, last, duplicates, isDuplicate, unsure } = sent;
  const stored = count - duplicates;
  function look() {
    onLook();
    go(queueHref(to, "messages", { order: "newest", q: last.MessageId, seek: true }));
  }
  return (
    <Notice
      tone={duplicates ? "warn" : count === of ? "ok" : "info"}
      actions={
        mayLook && (
          <Button small onClick={look}>
            {isDuplicate ? "View earlier message" : "View message"}
          </Button>
        )
      }
    >
      {stored ? `Sent ${of > 1 ? `${stored} of ${of} ` : ""}at ${clock(millis)}.` : "Nothing was stored."}{" "}
      {duplicates > 0 ? `The queue dropped ${plural(duplicates, "duplicate")}.` : unsure && UNLESS_DUPLICATE}
      <p class="hint">
        Message ID {last.MessageId}
        {last.SequenceNumber && `, sequence number ${last.SequenceNumber}`}
      </p>
    </Notice>
  );
}

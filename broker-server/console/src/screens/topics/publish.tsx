// Publishes a message, and tells before who will get it. Who may not publish gets the dry run alone.
import { useRef, useState } from "preact/hooks";
import { useAct } from "../../act";
import { call, type Result } from "../../api";
import {
  type Attribute,
  attributeMistake,
  fieldOf,
  mayBeDuplicate,
  messageBytes,
  newId,
  toWire,
  UNLESS_DUPLICATE,
} from "../../draft";
import { clock } from "../../format";
import { Button, Dialog, ErrorNotice, Notice, TextField } from "../../parts";
import { AttributeFields, BodyField, FifoFields } from "../../parts/message-fields";
import { href } from "../../route";
import { topicArn } from "../../session";
import { ATTRIBUTE_TYPES, Preview, useTrial } from "./trial";

const USUAL_LIMIT_BYTES = 262_144;
const EMPTY = { body: "", subject: "", attributes: [] as Attribute[], group: "", id: undefined as string | undefined };

interface PublishProps {
  name: string;
  settings: Record<string, string>;
  publishes: boolean;
  tries: boolean;
  onClose(): void;
}

function usePublishing(name: string, byContent: boolean) {
  const [typed, setTyped] = useState(EMPTY);
  const [freshId, setFreshId] = useState(newId);
  const [receipt, setReceipt] = useState<
    Result<"Publish"> & { millis: number; isDuplicate: boolean; unsure: boolean }
  >();
  const answeredIds = useRef(new Set<string | undefined>()).current;
  const draft = { ...typed, id: typed.id ?? (byContent ? "" : freshId) };
  const act = useAct();
  const publish = () =>
    act.run(async () => {
      setReceipt(undefined);
      const mistake = attributeMistake(draft.attributes);
      if (mistake) throw new Error(mistake);
      const unsure = mayBeDuplicate(name, draft.id);
      const result = await call("Publish", {
        TopicArn: topicArn(name),
        Message: draft.body,
        Subject: draft.subject || undefined,
        MessageAttributes: toWire(draft.attributes),
        ...(name.endsWith(".fifo") && {
          MessageGroupId: draft.group || undefined,
          MessageDeduplicationId: draft.id || undefined,
        }),
      });
      const isDuplicate = answeredIds.has(result.MessageId);
      answeredIds.add(result.MessageId);
      setReceipt({ ...result, millis: Date.now(), isDuplicate, unsure });
      // With the same id the next message would be taken for a repeat.
      setFreshId(newId());
      setTyped((old) => ({ ...old, id: old.id && undefined }));
      return isDuplicate ? "The topic dropped a duplicate." : `Published to ${name}.`;
    });
  const set =
    <K extends keyof typeof EMPTY>(key: K) =>
    (value: (typeof EMPTY)[K]) =>
      setTyped((old) => ({ ...old, [key]: value }));
  return { ...act, draft, set, publish, receipt };
}

const fieldOfPublish = (message: string) => (message.endsWith(": Subject") ? "subject" : fieldOf(message));

export function PublishDialog({ name, settings, publishes, tries, onClose }: PublishProps) {
  const { draft, set, publish, receipt, busy, error } = usePublishing(
    name,
    settings.ContentBasedDeduplication === "true",
  );
  const { body, attributes } = draft;
  const mistake = attributeMistake(attributes);
  const trial = useTrial(
    tries && !mistake ? { topicArn: topicArn(name), message: body, messageAttributes: toWire(attributes) } : undefined,
  );
  const field = error?.status === 400 ? fieldOfPublish(error.message) : undefined;
  const at = (which: typeof field) => (field === which ? error?.message : undefined);
  const footer = publishes && (
    <>
      {(!field || field === "delay") && <ErrorNotice error={error} />}
      {receipt && (
        <Notice
          tone={receipt.isDuplicate ? "warn" : "ok"}
          actions={
            <Button small href={href(["trace", receipt.MessageId ?? ""])}>
              Trace message
            </Button>
          }
        >
          {receipt.isDuplicate ? "Dropped as a duplicate of" : `Published at ${clock(receipt.millis)} with`} message ID{" "}
          <code>{receipt.MessageId}</code>
          {receipt.SequenceNumber && (
            <>
              , sequence number <code>{receipt.SequenceNumber}</code>
            </>
          )}
          {receipt.unsure && !receipt.isDuplicate && <p class="hint">{UNLESS_DUPLICATE}</p>}
        </Notice>
      )}
      <Button onClick={onClose}>{receipt ? "Done" : "Cancel"}</Button>
      <Button kind="primary" submit busy={busy}>
        Publish
      </Button>
    </>
  );
  return (
    <Dialog
      wide
      title={publishes ? `Publish to ${name}` : `Test filters of ${name}`}
      footer={footer}
      onSubmit={publishes ? publish : undefined}
      onClose={onClose}
    >
      {publishes && (
        <TextField
          label="Subject"
          placeholder="Optional"
          value={draft.subject}
          onChange={set("subject")}
          error={at("subject")}
        />
      )}
      <BodyField
        value={body}
        onChange={set("body")}
        bytes={messageBytes(body, attributes)}
        limitBytes={Number(settings.MaximumMessageSize ?? USUAL_LIMIT_BYTES)}
        error={at("body")}
      />
      {publishes && name.endsWith(".fifo") && (
        <FifoFields
          group={draft.group}
          deduplicationId={draft.id}
          onGroup={set("group")}
          onDeduplicationId={set("id")}
          groupError={at("group")}
          deduplicationError={at("deduplicationId")}
        />
      )}
      <AttributeFields
        attributes={attributes}
        onChange={set("attributes")}
        types={ATTRIBUTE_TYPES}
        error={at("attributes")}
      />
      {tries && <Preview trial={trial} mistake={mistake} />}
    </Dialog>
  );
}

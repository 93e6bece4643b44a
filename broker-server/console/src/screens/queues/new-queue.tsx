// The form that makes a queue, and with it a dead-letter queue.
import { useState } from "preact/hooks";
import { useAct } from "../../act";
import { asApiError, call } from "../../api";
import { ActDialog, Button, Checkbox, ErrorNotice, QueueField, TextField } from "../../parts";
import { go, queueHref, setParams } from "../../route";
import { nameOf, queueArn } from "../../session";
import { AttributeField, ReceivesField } from "../queue/attribute-field";
import { ATTRIBUTES, isFifo, LONGEST_RETENTION_SECONDS, redrivePolicy } from "../queue/attributes";

const BLANK = {
  name: "",
  fifo: false,
  deadLetters: false,
  deadName: "",
  receives: "5",
  attributes: {} as Record<string, string>,
};
type Draft = typeof BLANK;

const stem = (name: string) => name.trim().replace(/\.fifo$/, "");
const flawOf = (name: string) =>
  /^[\w-]*(\.(f|fi|fif|fifo)?)?$/.test(name.trim()) && name.length <= 80
    ? undefined
    : "Use up to 80 letters, digits, hyphens (-) and underscores (_).";

function namesOf(draft: Draft) {
  const ending = draft.fifo || isFifo(draft.name.trim()) ? ".fifo" : "";
  return {
    name: stem(draft.name) + ending,
    deadName: (stem(draft.deadName) || `${stem(draft.name)}-dead`) + ending,
    fifo: !!ending,
  };
}

/** Each error is shown at its field, and the form cannot be submitted until it is corrected. */
function errorsOf(draft: Draft) {
  const { name, deadName, fifo } = namesOf(draft);
  const mismatch = !fifo && isFifo(draft.deadName.trim());
  const ofDeadName = mismatch ? "Only a FIFO queue can have a FIFO dead-letter queue." : flawOf(deadName);
  return { name: flawOf(name), deadName: draft.deadLetters && !flawOf(name) ? ofDeadName : undefined };
}
const isInvalid = (draft: Draft) => Object.values(errorsOf(draft)).some(Boolean);

/** Names are listed in order, so it would be the first. One who may not ask is told by CreateQueue. */
const exists = (name: string) =>
  call("ListQueues", { QueueNamePrefix: name, MaxResults: 1 }).then(
    ({ QueueUrls }) => QueueUrls.map(nameOf).includes(name),
    () => false,
  );
const offered = (fifo: boolean) => ATTRIBUTES.filter((each) => each.atFirst && (fifo || each.group !== "FIFO"));

async function create(draft: Draft) {
  const { name, deadName, fifo } = namesOf(draft);

  if (await exists(name)) throw new Error(`A queue named ${name} already exists.`);
  if (draft.deadLetters && deadName === name) throw new Error("The dead-letter queue must have a different name.");
  const FifoQueue = fifo ? "true" : undefined;
  const both = draft.deadLetters && !(await exists(deadName));
  // Dead letters keep their age, so their queue keeps messages as long as it can.
  if (both)
    await call("CreateQueue", {
      QueueName: deadName,
      Attributes: { FifoQueue, MessageRetentionPeriod: String(LONGEST_RETENTION_SECONDS) },
    });
  const given = Object.fromEntries(offered(fifo).map((each) => [each.name, draft.attributes[each.name]]));
  const RedrivePolicy = draft.deadLetters ? redrivePolicy(queueArn(deadName), draft.receives) : undefined;
  await call("CreateQueue", { QueueName: name, Attributes: { ...given, FifoQueue, RedrivePolicy } }).catch((thrown) => {
    throw both ? new Error(`Created ${deadName}, but not ${name}: ${asApiError(thrown).message}`) : thrown;
  });
  setParams({ new: false }, "replace");
  go(queueHref(name));
  return both ? `Created ${name} and ${deadName}.` : `Created ${name}.`;
}

function Fields({ draft, onChange, autofocus }: { draft: Draft; onChange(draft: Draft): void; autofocus?: boolean }) {
  const { deadName, fifo } = namesOf({ ...draft, name: draft.name || "orders" });
  const bound = <K extends keyof Draft>(key: K) => ({
    value: draft[key],
    onChange: (value: Draft[K]) => onChange({ ...draft, [key]: value }),
  });
  return (
    <>
      <TextField
        label="Name"
        placeholder="orders"
        required
        autofocus={autofocus}
        error={errorsOf(draft).name}
        {...bound("name")}
      />
      <Checkbox
        label="FIFO"
        hint="Preserves the order within each message group and drops duplicates. The name ends in .fifo."
        {...bound("fifo")}
        value={fifo}
        disabled={isFifo(draft.name)}
      />
      <Checkbox
        label="Use a dead-letter queue"
        hint="Messages that repeatedly fail processing move to a separate queue."
        {...bound("deadLetters")}
      />
      {draft.deadLetters && (
        <div class="fields">
          <QueueField
            label="Dead-letter queue"
            placeholder={deadName}
            hint="It is created if it does not exist."
            fits={(name) => isFifo(name) === fifo}
            error={errorsOf(draft).deadName}
            {...bound("deadName")}
          />
          <ReceivesField {...bound("receives")} />
        </div>
      )}
      <details onInvalidCapture={(event) => event.currentTarget.toggleAttribute("open", true)}>
        <summary>More settings</summary>
        <div class="fields">
          {offered(fifo).map((each) => (
            <AttributeField
              key={each.name}
              attribute={each}
              value={draft.attributes[each.name] ?? each.standard}
              onChange={(value) => bound("attributes").onChange({ ...draft.attributes, [each.name]: value })}
            />
          ))}
        </div>
      </details>
    </>
  );
}

export function NewQueueDialog({ onClose }: { onClose(): void }) {
  const [draft, setDraft] = useState(BLANK);
  return (
    <ActDialog
      title="Create queue"
      button="Create queue"
      disabled={isInvalid(draft)}
      act={() => create(draft)}
      onClose={onClose}
    >
      <Fields autofocus draft={draft} onChange={setDraft} />
    </ActDialog>
  );
}

export function NewQueueForm() {
  const [draft, setDraft] = useState(BLANK);
  const { run, busy, error, clearError } = useAct();
  function submit(event: Event) {
    event.preventDefault();
    run(() => create(draft));
  }
  return (
    <form class="stack" onSubmit={submit} onInput={clearError}>
      <Fields draft={draft} onChange={setDraft} />
      <ErrorNotice error={error} />
      <div>
        <Button kind="primary" submit busy={busy} disabled={isInvalid(draft)}>
          Create queue
        </Button>
      </div>
    </form>
  );
}

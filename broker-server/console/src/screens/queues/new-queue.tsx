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
    : "Use letters, digits, - and _ only, and 80 at most.";

function namesOf(draft: Draft) {
  const ending = draft.fifo || isFifo(draft.name.trim()) ? ".fifo" : "";
  return {
    name: stem(draft.name) + ending,
    deadName: (stem(draft.deadName) || `${stem(draft.name)}-dead`) + ending,
    fifo: !!ending,
  };
}

/** Names are listed in order, so it would be the first. One who may not ask is told by CreateQueue. */
const exists = (name: string) =>
  call("ListQueues", { QueueNamePrefix: name, MaxResults: 1 }).then(
    ({ QueueUrls }) => QueueUrls.map(nameOf).includes(name),
    () => false,
  );
const offered = (fifo: boolean) => ATTRIBUTES.filter((each) => each.atFirst && (fifo || each.group !== "FIFO"));

async function create(draft: Draft) {
  const { name, deadName, fifo } = namesOf(draft);
  const flaw = flawOf(name);
  if (flaw) throw new Error(flaw);
  if (await exists(name)) throw new Error(`There is a queue ${name} already.`);
  if (draft.deadLetters && deadName === name) throw new Error("Dead letters need a queue of another name.");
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
        error={flawOf(draft.name)}
        {...bound("name")}
      />
      <Checkbox
        label="FIFO"
        hint="Keeps the order within each group, and drops duplicates. Ends in .fifo."
        {...bound("fifo")}
        value={fifo}
        disabled={isFifo(draft.name)}
      />
      <Checkbox
        label="Set failing messages aside"
        hint="What is received again and again goes to a queue for dead letters."
        {...bound("deadLetters")}
      />
      {draft.deadLetters && (
        <div class="fields">
          <QueueField
            label="Dead-letter queue"
            placeholder={deadName}
            hint="It is made if it is not there."
            fits={(name) => isFifo(name) === fifo}
            error={flawOf(draft.deadName)}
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
    <ActDialog title="New queue" button="Create queue" act={() => create(draft)} onClose={onClose}>
      <Fields autofocus draft={draft} onChange={setDraft} />
    </ActDialog>
  );
}

export function NewQueueForm() {
  const [draft, setDraft] = useState(BLANK);
  const { run, busy, error } = useAct();
  function submit(event: Event) {
    event.preventDefault();
    run(() => create(draft));
  }
  return (
    <form class="stack" onSubmit={submit}>
      <Fields draft={draft} onChange={setDraft} />
      <ErrorNotice error={error} />
      <div>
        <Button kind="primary" submit busy={busy}>
          Create queue
        </Button>
      </div>
    </form>
  );
}

// The dialog that moves all dead letters back.

import { useEffect, useMemo, useState } from "preact/hooks";
import { call, type QueueFigures } from "../../api";
import { count, plural } from "../../format";
import { ActDialog, Choice, Progress, QueueField, TextField, type TextFieldProps } from "../../parts";
import { refreshAll, usePoll } from "../../poll";
import { queueArn, queueUrl } from "../../session";
import { useSenders } from "../connectors/senders";
import { isFifo } from "./attributes";
import { type BatchProgress, redriveInBatches } from "./batches";
import { namesOf, useAmount } from "./facts";

const TARGETS = [
  ["source", "Back to source"],
  ["other", "Another queue"],
] as const;

export const sourceOf = (one: boolean, kind = "source queue") => (one ? `its ${kind}` : `their ${kind}s`);

export const canRedrive = (queue?: QueueFigures) => !!queue?.takesDeadLetters;

/** A redrive that runs in this page, until it ends or its dialog closes. */
export function useBatches(name: string, contains = "") {
  const [progress, onProgress] = useState<BatchProgress>();
  const stop = useMemo(() => new AbortController(), []);
  useEffect(() => () => stop.abort(), []);
  async function run(to: string, perSecond: number) {
    const batches = { queueUrl: queueUrl(name), contains, to, perSecond, signal: stop.signal, onProgress };
    const { moved, total, skipped } = await redriveInBatches(batches).finally(() => onProgress(undefined));
    const done = `Redrove ${count(moved)} of ${plural(total, "message")}.`;
    if (skipped.size === 0 || stop.signal.aborted) return done;
    refreshAll();
    throw new Error([done, ...[...skipped].map(([why, many]) => `Skipped ${many}: ${why}.`)].join(" "));
  }
  const shown = (
    <>
      <p class="muted">
        Keep this dialog open until the redrive ends. If you close it, the remaining messages stay here.
      </p>
      {progress && <Progress label={`Redrive of ${name}`} value={progress.moved} max={progress.total} />}
    </>
  );
  return { shown, run };
}

export function RateField(field: Pick<TextFieldProps, "value" | "onChange" | "autofocus">) {
  return (
    <TextField
      {...field}
      label="Messages per second"
      type="number"
      min={1}
      max={500}
      placeholder="As fast as possible"
      hint="1 to 500. Use a low rate to avoid overloading consumers."
    />
  );
}

export function RedriveDialog({ name, onClose }: { name: string; onClose(): void }) {
  const [to, setTo] = useState<"source" | "other">("source");
  const [other, setOther] = useState("");
  const [perSecond, setPerSecond] = useState("");
  const amount = useAmount(name, "ready");
  const senders = useSenders(queueArn(name)).deadLetters;
  const sources = namesOf(senders);
  const { data, error } = usePoll("GetSeries", { queueUrl: queueUrl(name) }, { everyMillis: 0 });
  const queue = data?.queue;
  const inBatches = to === "source" ? queue?.forSubscriptions : queue?.onlyForSubscriptions;
  const batches = useBatches(name);
  const failed = senders.every(({ noun }) => noun === "topic") ? "subscription" : "failed target";
  const kind = queue?.onlyForSubscriptions ? failed : inBatches ? "source" : "source queue";
  // Each message names its own source, which need not be a queue that sends its dead letters here today.
  const target = to === "other" ? other.trim() || "…" : sourceOf(amount === "1 message", kind);
  async function act() {
    if (inBatches) return batches.run(to === "other" ? queueUrl(target) : "source", Number(perSecond));
    await call("StartMessageMoveTask", {
      SourceArn: queueArn(name),
      DestinationArn: to === "other" ? queueArn(target) : undefined,
      MaxNumberOfMessagesPerSecond: Number(perSecond) || undefined,
    });
    return `Redriving ${amount} to ${target}.`;
  }
  return (
    <ActDialog
      title={`Redrive ${name}`}
      button={`Redrive ${amount} to ${target}`}
      disabled={!data && !error}
      act={act}
      onClose={onClose}
    >
      <div class="field">
        <span class="label">Destination</span>
        <Choice label="Destination" options={TARGETS} value={to} onChange={setTo} />
        {to === "source" && sources && <p class="hint">This is the dead-letter queue for {sources}.</p>}
      </div>
      {to === "other" && (
        <QueueField
          label="Destination queue"
          required
          fits={(each) => each !== name && isFifo(each) === isFifo(name)}
          value={other}
          onChange={setOther}
        />
      )}
      <RateField autofocus value={perSecond} onChange={setPerSecond} />
      <p>
        Messages that go to a queue get a new message ID, and their receive count is reset. This moves{" "}
        <strong>{amount}</strong> to <strong>{target}</strong>.
      </p>
      {inBatches && batches.shown}
    </ActDialog>
  );
}

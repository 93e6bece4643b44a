// Moving all dead letters back: the dialog that starts it, and its progress with "Stop".

import { useEffect, useMemo, useState } from "preact/hooks";
import { useAct } from "../../act";
import { call, type QueueFigures, type RunningMove } from "../../api";
import { count, percent, plural } from "../../format";
import {
  ActDialog,
  Button,
  Choice,
  ErrorNotice,
  Icon,
  Notice,
  Progress,
  QueueField,
  Text,
  TextField,
  Time,
} from "../../parts";
import { refreshAll, useLoad, usePoll } from "../../poll";
import { queueHref } from "../../route";
import { nameOf, queueArn, queueUrl } from "../../session";
import { useSenders } from "../connectors/senders";
import { isFifo } from "./attributes";
import { type BatchProgress, redriveInBatches } from "./batches";
import { namesOf, useAmount } from "./facts";
import { useQueueRights } from "./rights";

const TARGETS = [
  ["source", "Back to source"],
  ["other", "Another queue"],
] as const;
/** How long a redrive that has ended is still told of. */
const TOLD_MILLIS = 3_600_000;

const sourceOf = (one: boolean, kind = "source queue") => (one ? `its ${kind}` : `their ${kind}s`);

export const canRedrive = (queue?: QueueFigures) => !!queue?.takesDeadLetters;

/** A redrive that runs in this page, until it ends or its dialog closes. */
function useBatches(name: string) {
  const [progress, onProgress] = useState<BatchProgress>();
  const stop = useMemo(() => new AbortController(), []);
  useEffect(() => () => stop.abort(), []);
  async function run(to: string, perSecond: number) {
    const batches = { queueUrl: queueUrl(name), to, perSecond, signal: stop.signal, onProgress };
    const { moved, total, skipped } = await redriveInBatches(batches).finally(() => onProgress(undefined));
    const done = `Redrove ${count(moved)} of ${plural(total, "message")}.`;
    if (skipped.size === 0 || stop.signal.aborted) return done;
    refreshAll();
    throw new Error([done, ...[...skipped].map(([why, many]) => `Skipped ${many}: ${why}.`)].join(" "));
  }
  return { progress, run };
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
      <TextField
        label="Messages per second"
        type="number"
        autofocus
        min={1}
        max={500}
        placeholder="As fast as possible"
        hint="1 to 500. Use a low rate to avoid overloading consumers."
        value={perSecond}
        onChange={setPerSecond}
      />
      <p>
        Messages that go to a queue get a new message ID, and their receive count is reset. This moves{" "}
        <strong>{amount}</strong> to <strong>{target}</strong>.
      </p>
      {inBatches && (
        <p class="muted">
          Keep this dialog open until the redrive ends. If you close it, the remaining messages stay here.
        </p>
      )}
      {batches.progress && (
        <Progress label={`Redrive of ${name}`} value={batches.progress.moved} max={batches.progress.total} />
      )}
    </ActDialog>
  );
}

const lastTask = async (name: string, signal?: AbortSignal) =>
  (await call("ListMessageMoveTasks", { SourceArn: queueArn(name) }, signal)).Results[0];

export function RunningRedrive({ move: { queue, moved, toMove } }: { move: RunningMove }) {
  const may = useQueueRights(queue);
  const { run, busy, error } = useAct();
  async function stop() {
    const task = await lastTask(queue);
    if (task?.Status !== "RUNNING") return "The redrive has already finished.";
    await call("CancelMessageMoveTask", { TaskHandle: task.TaskHandle });
    return `Stopped the redrive of ${queue}. Messages that were already moved are not moved back.`;
  }
  return (
    <>
      <div class="card row queue-redrive">
        <p>
          <Icon name="redrive" /> Redrive of <a href={queueHref(queue)}>{queue}</a>
        </p>
        <Progress label={`Redrive of ${queue}`} value={moved} max={toMove} />
        <span class="muted">
          {count(moved)} of {count(toMove)} · {percent(moved, toMove)}
        </span>
        {may("stop") && (
          <Button small busy={busy} onClick={() => run(stop)}>
            Stop
          </Button>
        )}
      </div>
      <ErrorNotice error={error} />
    </>
  );
}

/** The queue's newest redrive: each second while it runs, then how it ended. */
export function LastRedrive({ name }: { name: string }) {
  const [running, setRunning] = useState(false);
  const { data: task } = useLoad(name, (signal) => lastTask(name, signal), running ? { everyMillis: 1000 } : {});
  const runs = task?.Status === "RUNNING" || task?.Status === "CANCELLING";
  useEffect(() => {
    if (running && !runs) refreshAll();
    setRunning(runs);
  }, [runs]);
  if (!task) return null;
  const {
    ApproximateNumberOfMessagesMoved: moved = 0,
    ApproximateNumberOfMessagesToMove: toMove = 0,
    StartedTimestamp = 0,
  } = task;
  if (runs) return <RunningRedrive move={{ queue: name, moved, toMove }} />;
  if (Date.now() - StartedTimestamp > TOLD_MILLIS) return null;
  const ending = { FAILED: "failed after moving", CANCELLED: "was stopped after moving" }[task.Status ?? ""] ?? "moved";
  return (
    <Notice tone={task.Status === "FAILED" ? "bad" : "info"}>
      The last redrive (started <Time millis={StartedTimestamp} />) {ending} {plural(moved, "message")} to{" "}
      {task.DestinationArn ? nameOf(task.DestinationArn) : sourceOf(moved === 1)}.{" "}
      <Text>{task.FailureReason ?? ""}</Text>
    </Notice>
  );
}

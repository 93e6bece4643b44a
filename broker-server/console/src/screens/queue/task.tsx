// A queue's move task: its progress with "Stop", and then how it ended.
import { useEffect, useState } from "preact/hooks";
import { useAct } from "../../act";
import { call, type MoveProgress, type RunningMove } from "../../api";
import { capitalized, count, percent, plural } from "../../format";
import { Button, ErrorNotice, Icon, Notice, Progress, Text, Time } from "../../parts";
import { refreshAll, useLoad } from "../../poll";
import { queueHref } from "../../route";
import { queueUrl } from "../../session";
import { sourceOf } from "./redrive";
import { useQueueRights } from "./rights";

/** How long a task that has ended is still told of. */
const TOLD_MILLIS = 3_600_000;

const lastTask = async (name: string, signal?: AbortSignal) =>
  (await call("ListMoves", { queueUrl: queueUrl(name) }, signal)).moves[0];

const nounOf = (task?: MoveProgress) =>
  task?.deletes ? "deletion" : task?.filtered && task.destination ? "move" : "redrive";
const verbOf = (task: MoveProgress) => (task.deletes ? "deleted" : "moved");

export function RunningRedrive({ move: { queue, moved, toMove }, task }: { move: RunningMove; task?: MoveProgress }) {
  const may = useQueueRights(queue);
  const { run, busy, error } = useAct();
  const noun = nounOf(task);
  const label = `${capitalized(noun)} ${task?.deletes ? "in" : "of"}`;
  const done = task?.lookedAt ?? moved;
  async function stop() {
    const last = await lastTask(queue);
    if (last?.status !== "RUNNING") return `The ${noun} has already finished.`;
    await call("CancelMessageMoveTask", { TaskHandle: last.taskHandle });
    return `Stopped the ${noun} of ${queue}. Messages that were already ${verbOf(last)} are not brought back.`;
  }
  return (
    <>
      <div class="card row queue-redrive">
        <p>
          <Icon name="redrive" /> {label} <a href={queueHref(queue)}>{queue}</a>
        </p>
        <Progress label={`${label} ${queue}`} value={done} max={toMove} />
        <span class="muted">
          {task?.filtered && `${verbOf(task)} ${count(moved)}, searched `}
          {count(done)} of {count(toMove)} · {percent(done, toMove)}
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

/** The queue's newest task: each second while it runs, then how it ended. */
export function LastTask({ name }: { name: string }) {
  const [running, setRunning] = useState(false);
  const { data: task } = useLoad(name, (signal) => lastTask(name, signal), running ? { everyMillis: 1000 } : {});
  const runs = task?.status === "RUNNING";
  useEffect(() => {
    if (running && !runs) refreshAll();
    setRunning(runs);
  }, [runs]);
  if (!task) return null;
  const { moved, total, skipped, status, deletes } = task;
  if (runs) return <RunningRedrive move={{ queue: name, moved, toMove: total }} task={task} />;
  if (Date.now() - task.startedMillis > TOLD_MILLIS) return null;
  const doing = deletes ? "deleting" : "moving";
  const ending = { FAILED: `failed after ${doing}`, CANCELLED: `was stopped after ${doing}` }[status] ?? verbOf(task);
  return (
    <Notice tone={status === "FAILED" ? "bad" : skipped ? "warn" : "info"}>
      The last {nounOf(task)} (started <Time millis={task.startedMillis} />) {ending} {plural(moved, "message")}
      {!deletes && ` to ${task.destination || sourceOf(moved === 1)}`}. <Text>{task.failure}</Text>
      {skipped > 0 && `Matches that stayed, because they were in flight or have no source queue: ${count(skipped)}.`}
    </Notice>
  );
}

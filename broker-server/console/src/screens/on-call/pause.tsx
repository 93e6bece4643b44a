// Pauses a queue or a subscription, and resumes it.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { call, type PauseResult } from "../../api";
import { dateTime } from "../../format";
import { ActDialog, SelectField } from "../../parts";
import { queueUrl } from "../../session";

const DURATIONS = [
  ["0", "Until it is resumed"],
  ["900", "15 minutes"],
  ["3600", "1 hour"],
  ["86400", "1 day"],
] as const;

interface Pausing {
  name: string;
  write(change: { paused: boolean; seconds?: number }): Promise<PauseResult>;
  onClose(): void;
  children: ComponentChildren;
}

export function PauseDialog({ name, write, onClose, children }: Pausing) {
  const [seconds, setSeconds] = useState("0");
  async function act() {
    const { pause, wasPaused } = await write({ paused: true, seconds: Number(seconds) });
    const until = pause?.untilMillis ? `until ${dateTime(pause.untilMillis)}` : "until it is resumed";
    return wasPaused ? `${name} was already paused, and is now paused ${until}.` : `Paused ${name} ${until}.`;
  }
  return (
    <ActDialog title={`Pause ${name}`} button={`Pause ${name}`} act={act} onClose={onClose}>
      <p>{children}</p>
      <SelectField label="Duration" options={DURATIONS} value={seconds} onChange={setSeconds} />
    </ActDialog>
  );
}

export function ResumeDialog({ name, write, onClose, children }: Pausing) {
  const act = async () => ((await write({ paused: false })).wasPaused ? `Resumed ${name}.` : `${name} was not paused.`);
  return (
    <ActDialog title={`Resume ${name}`} button={`Resume ${name}`} act={act} onClose={onClose}>
      <p>{children}</p>
    </ActDialog>
  );
}

type OfQueue = Pick<Pausing, "name" | "onClose">;

function writeQueue(name: string): Pausing["write"] {
  return (change) => call("PauseQueue", { queueUrl: queueUrl(name), ...change });
}

export const PauseQueueDialog = (props: OfQueue) => (
  <PauseDialog {...props} write={writeQueue(props.name)}>
    Receives return no messages, and mappings and links wait. Sends continue, and so does the retention period.
  </PauseDialog>
);

export const ResumeQueueDialog = (props: OfQueue) => (
  <ResumeDialog {...props} write={writeQueue(props.name)}>
    Consumers receive the waiting messages at once.
  </ResumeDialog>
);

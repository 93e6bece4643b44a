// What can be done to a queue, from whichever screen: the entries of a menu, and their dialogs.
import { lazy, MenuItem } from "../../parts";
import { RecordDialog } from "../trace/record";
import { DeleteDialog, PurgeDialog } from "./dangers";
import { RedriveDialog } from "./redrive";
import { useQueueRights } from "./rights";

const SendDialog = lazy(async () => (await import("../messages/messages.lazy")).SendDialog);
const PauseDialog = lazy(async () => (await import("../on-call/on-call.lazy")).PauseQueueDialog);
const ResumeDialog = lazy(async () => (await import("../on-call/on-call.lazy")).ResumeQueueDialog);

const ACTS = {
  send: { label: "Send", icon: "send", danger: false, Dialog: SendDialog },
  redrive: { label: "Redrive", icon: "redrive", danger: false, Dialog: RedriveDialog },
  pause: { label: "Pause queue", icon: "pause", danger: false, Dialog: PauseDialog },
  resume: { label: "Resume queue", icon: "play", danger: false, Dialog: ResumeDialog },
  record: { label: "Record for tracing", icon: "search", danger: false, Dialog: RecordDialog },
  purge: { label: "Purge", icon: "close", danger: true, Dialog: PurgeDialog },
  delete: { label: "Delete queue", icon: "trash", danger: true, Dialog: DeleteDialog },
} as const;

export type QueueAct = keyof typeof ACTS;
export type Asked = { name: string; act: QueueAct };

export const isAct = (word = ""): word is QueueAct => Object.hasOwn(ACTS, word);

export function QueueActItems({
  name,
  acts,
  onAsk,
}: {
  name: string;
  acts: (QueueAct | false)[];
  onAsk(asked: Asked): void;
}) {
  const may = useQueueRights(name);
  const allowed = acts.filter((act) => act !== false).filter(may);
  if (may.known && allowed.length === 0) return <p class="muted">You have read-only access to this queue.</p>;
  return (
    <>
      {allowed.map((act) => (
        <MenuItem key={act} icon={ACTS[act].icon} danger={ACTS[act].danger} onClick={() => onAsk({ name, act })}>
          {ACTS[act].label}
        </MenuItem>
      ))}
    </>
  );
}

export function QueueActDialog({ name, act, onClose }: Asked & { onClose(): void }) {
  const { Dialog } = ACTS[act];
  return <Dialog name={name} onClose={onClose} />;
}

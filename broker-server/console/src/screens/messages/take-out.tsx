// What can be done with selected messages. Each dialog says count and target in its last sentence and in its button.

import { useState } from "preact/hooks";
import { call, type SkippedMessage } from "../../api";
import { plural } from "../../format";
import { ActDialog, Button, Checkbox, Notice, QueueField, Text } from "../../parts";
import { usePoll } from "../../poll";
import { nameOf, queueUrl } from "../../session";
import { isOfTarget, SNS_SENDER } from "./failed-delivery";
import { type Row, rowsOf } from "./scan";
import type { View } from "./view";

interface Selected {
  view: View;
  rows: Row[];
  /** Subscriptions, rules or schedules send their dead letters to this queue. */
  forSubscriptions?: boolean;
  onTaken(skipped: SkippedMessage[]): void;
}
type DialogProps = Selected & { onClose(): void };

const DIALOGS = { redrive: RedriveDialog, move: MoveDialog, delete: DeleteDialog };
const AS_NEW = "Moved messages get a new message ID, and their receive count is reset.";

const SUBSCRIPTION = "the subscription";
const TARGET = "the failed target";
const isQueue = (source: string) => source !== SUBSCRIPTION && source !== TARGET;

/** For each row that has one: the name of its source queue, or a word for its subscription or target. */
const sourcesOf = ({ rows, forSubscriptions }: Selected) =>
  rows
    .map(({ message }) => {
      const { DeadLetterQueueSourceArn = "", SenderId } = message.Attributes;
      if (DeadLetterQueueSourceArn || !forSubscriptions) return nameOf(DeadLetterQueueSourceArn);
      return SenderId === SNS_SENDER ? SUBSCRIPTION : isOfTarget(message) ? TARGET : "";
    })
    .filter(Boolean);

/** No route leads to the dead letters of a schedule that has deleted itself, so one of the rows is read in full. */
function useHasFailedTarget({ view, rows, forSubscriptions }: Selected): boolean {
  const row = forSubscriptions ? undefined : rows.find(({ message }) => isOfTarget(message));
  const request = row && { queueUrl: queueUrl(view.name), part: view.part, numbers: [row.number] };
  const { data } = usePoll("BrowseMessages", request, { everyMillis: 0 });
  return rowsOf(data?.messages ?? []).some(({ message }) => message.MessageAttributes.TARGET_ARN);
}

export function TakeOutButtons({ what, ...given }: Selected & { what: "selected" | "this message" }) {
  const hasFailedTarget = useHasFailedTarget(given);
  const selected = { ...given, forSubscriptions: given.forSubscriptions || hasFailedTarget };
  const [act, setAct] = useState<keyof typeof DIALOGS>();
  const Asking = act && DIALOGS[act];
  return (
    <>
      {sourcesOf(selected).length > 0 && (
        <Button small icon="redrive" label={`Redrive ${what}`} onClick={() => setAct("redrive")}>
          Redrive
        </Button>
      )}
      <Button small icon="arrow" label={`Move ${what}`} onClick={() => setAct("move")}>
        Move
      </Button>
      <Button small icon="trash" label={`Delete ${what}`} onClick={() => setAct("delete")}>
        Delete
      </Button>
      {Asking && <Asking {...selected} onClose={() => setAct(undefined)} />}
    </>
  );
}

/** Tells how many went, and of how many if some stayed. */
async function takeOut({ view, rows, onTaken }: Selected, to: string, inFlight = false): Promise<string> {
  const { taken, skipped } = await call("TakeOut", {
    queueUrl: queueUrl(view.name),
    part: view.part,
    to,
    inFlight,
    numbers: rows.map((row) => row.number),
    messageIds: rows.map((row) => row.message.MessageId),
  });
  onTaken(skipped);
  return `${skipped.length ? `${taken.length} of ` : ""}${plural(taken.length + skipped.length, "message")}`;
}

/** Whoever picks a single message means it, although a poison message is in flight most of the time. */
function useInFlight(selected: Selected) {
  const { rows } = selected;
  const [inFlight, setInFlight] = useState(rows.length === 1);
  const going = rows.filter(({ state }) => inFlight || state !== "IN_FLIGHT");
  const left = rows.length - going.length;
  const box = (
    <>
      <Checkbox
        label="Include messages in flight"
        hint="A consumer may still be processing them."
        value={inFlight}
        onChange={setInFlight}
      />
      {left > 0 && <Notice tone="warn">{plural(left, "message is", "messages are")} in flight, and will stay.</Notice>}
    </>
  );
  const take = (to: string) => takeOut({ ...selected, rows: going }, to, inFlight);
  return { box, take, none: going.length === 0, many: plural(going.length, "message") };
}

function RedriveDialog(props: DialogProps) {
  const sources = [...new Set(sourcesOf(props))];
  const to =
    sources.length === 1 ? sources[0] : !sources.every(isQueue) ? "their sources" : plural(sources.length, "queue");
  const many = plural(sourcesOf(props).length, "message");
  const queues = sources.filter(isQueue).join(", ");
  return (
    <ActDialog
      title="Redrive messages"
      button={`Redrive ${many} to ${to}`}
      onClose={props.onClose}
      act={async () => `Moved ${await takeOut(props, "source")} back to ${to}.`}
    >
      {queues && <p class="muted">{AS_NEW} In-flight messages are skipped.</p>}
      {queues && (
        <p>
          Each message returns to its source queue: <b>{queues}</b>.
        </p>
      )}
      {sources.includes(SUBSCRIPTION) && (
        <p>A message that a subscription could not deliver goes to that subscription again, and to no other.</p>
      )}
      {sources.includes(TARGET) && (
        <p>An event or occurrence goes to the target at which it failed, and to no other.</p>
      )}
    </ActDialog>
  );
}

function MoveDialog(props: DialogProps) {
  const [to, setTo] = useState("");
  const { box, take, none, many } = useInFlight(props);
  const { name } = props.view;
  const fifo = name.endsWith(".fifo");
  return (
    <ActDialog
      title="Move messages"
      button={`Move ${many}${to && ` to ${to}`}`}
      disabled={none || !/^[\w.-]+$/.test(to)}
      onClose={props.onClose}
      act={async () => `Moved ${await take(queueUrl(to))} to ${to}.`}
    >
      <QueueField
        label="Destination queue"
        autofocus
        hint={`The name of another ${fifo ? "FIFO" : "standard"} queue.`}
        fits={(other) => other !== name && other.endsWith(".fifo") === fifo}
        value={to}
        onChange={(typed) => setTo(typed.trim())}
      />
      {box}
      <p class="muted">{AS_NEW}</p>
      <p>
        This moves {many} from <b>{name}</b> to{" "}
        <b>
          <Text>{to || "the destination queue"}</Text>
        </b>
        .
      </p>
    </ActDialog>
  );
}

function DeleteDialog(props: DialogProps) {
  const { box, take, none, many } = useInFlight(props);
  return (
    <ActDialog
      danger
      title="Delete messages"
      disabled={none}
      button={`Permanently delete ${many}`}
      onClose={props.onClose}
      act={async () => `Deleted ${await take("nowhere")}.`}
    >
      {box}
      <p>
        This deletes {many} from <b>{props.view.name}</b> and cannot be undone.
      </p>
    </ActDialog>
  );
}

export function Skipped({ messages, onClose }: { messages: SkippedMessage[]; onClose(): void }) {
  const numbers = (why: string) => messages.filter((each) => each.why === why).map((each) => each.number);
  return (
    <Notice
      tone="warn"
      alert
      actions={
        <Button small onClick={onClose}>
          Dismiss
        </Button>
      }
    >
      {[...new Set(messages.map((each) => each.why))].map((why) => (
        <p key={why}>
          Skipped message {numbers(why).join(", ")}: {why}.
        </p>
      ))}
    </Notice>
  );
}

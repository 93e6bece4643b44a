// What can be done to several queues at once: tag and delete, never purge.
import { useRef, useState } from "preact/hooks";
import { asApiError, call, type QueueFigures } from "../../api";
import { plural } from "../../format";
import { Button, Notice, TypeNameDialog } from "../../parts";
import { queueArn, queueUrl, useMay } from "../../session";
import { KEPT } from "../queue/dangers";
import { TagDialog } from "../queue/tag-dialog";
import { held } from "./columns";

export function Several({ queues, onClear }: { queues: QueueFigures[]; onClear(): void }) {
  // A dialog keeps the queues that it was opened with, whatever the list does meanwhile.
  const [asked, setAsked] = useState<{ act: "tag" | "delete"; queues: QueueFigures[] }>();
  const may = useMay(queues[0] ? queueArn(queues[0].name) : "", ["sqs:TagQueue", "sqs:DeleteQueue"]);
  const close = () => setAsked(undefined);
  return (
    <>
      {queues.length > 0 && (
        <div class="card row floating">
          <span class="label">{queues.length} selected</span>
          {may("sqs:TagQueue") && <Button onClick={() => setAsked({ act: "tag", queues })}>Tag</Button>}
          {may("sqs:DeleteQueue") && (
            <Button icon="trash" onClick={() => setAsked({ act: "delete", queues })}>
              Delete
            </Button>
          )}
          <Button kind="quiet" icon="close" label="Clear selection" onClick={onClear} />
        </div>
      )}
      {asked?.act === "tag" && <TagDialog names={asked.queues.map((queue) => queue.name)} onClose={close} />}
      {asked?.act === "delete" && <DeleteSeveral queues={asked.queues} onDone={onClear} onClose={close} />}
    </>
  );
}

function DeleteSeveral({ queues, onDone, onClose }: { queues: QueueFigures[]; onDone(): void; onClose(): void }) {
  const what = (queues.length === 1 && queues[0]?.name) || plural(queues.length, "queue");
  const deleted = useRef(0);
  async function act() {
    for (const { name } of queues.slice(deleted.current)) {
      await call("DeleteQueue", { QueueUrl: queueUrl(name) }).catch((thrown) => {
        throw new Error(
          `Deleted ${deleted.current} of ${queues.length}, and stopped at ${name}: ${asApiError(thrown).message}`,
        );
      });
      deleted.current++;
    }
    onDone();
    return `Deleted ${what}.`;
  }
  return (
    <TypeNameDialog title={`Delete ${what}`} name={what} button={`Delete ${what}`} act={act} onClose={onClose}>
      <ul>
        {queues.map((queue) => (
          <li key={queue.name}>
            {queue.name}{" "}
            <span class="muted">
              with {queue.unknown ? "its messages" : plural(held(queue), "message")}
              {queue.takesDeadLetters && "; used as a dead-letter queue"}
            </span>
          </li>
        ))}
      </ul>
      <Notice tone="warn">Topics and applications can no longer send to a deleted queue. {KEPT}</Notice>
    </TypeNameDialog>
  );
}

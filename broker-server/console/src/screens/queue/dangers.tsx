// The two acts that remove all messages of a queue.

import { call } from "../../api";
import { TypeNameDialog } from "../../parts";
import { go, useRoute } from "../../route";
import { queueArn, queueUrl } from "../../session";
import { SendersWarning } from "../connectors/senders";
import { useAmount } from "./facts";

export const KEPT =
  "A queue with messages can be undeleted for a day, unless space is short or the node is in test mode.";

export function PurgeDialog({ name, onClose }: { name: string; onClose(): void }) {
  const amount = useAmount(name, "all");
  const act = () => call("PurgeQueue", { QueueUrl: queueUrl(name) }).then(() => `Purged ${name}.`);
  return (
    <TypeNameDialog
      title={`Purge ${name}`}
      name={name}
      button={`Permanently delete ${amount} from ${name}`}
      act={act}
      onClose={onClose}
    >
      <p>
        This deletes <strong>{amount}</strong>, including in-flight and delayed messages, and cannot be undone. The
        queue and its settings are kept. You can purge a queue once every 60 seconds.
      </p>
    </TypeNameDialog>
  );
}

export function DeleteDialog({ name, onClose }: { name: string; onClose(): void }) {
  const amount = useAmount(name, "all");
  const onItsScreen = useRoute().path[1] === name;
  async function act() {
    await call("DeleteQueue", { QueueUrl: queueUrl(name) });
    if (onItsScreen) go("#/queues", "replace");
    return `Deleted ${name}.`;
  }
  return (
    <TypeNameDialog
      title={`Delete ${name}`}
      name={name}
      button={`Delete ${name} and ${amount}`}
      act={act}
      onClose={onClose}
    >
      <p>
        This deletes the queue with its settings and <strong>{amount}</strong>. You can reuse the name after 60 seconds.{" "}
        {KEPT}
      </p>
      <SendersWarning arn={queueArn(name)} />
    </TypeNameDialog>
  );
}

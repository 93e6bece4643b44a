// The two acts on a queue that cannot be undone.
import { call } from "../../api";
import { Notice, TypeNameDialog } from "../../parts";
import { go, useRoute } from "../../route";
import { queueUrl } from "../../session";
import { namesOf, useAmount, useFeeders } from "./facts";

export function PurgeDialog({ name, onClose }: { name: string; onClose(): void }) {
  const amount = useAmount(name, "all");
  const act = () => call("PurgeQueue", { QueueUrl: queueUrl(name) }).then(() => `Purged ${name}.`);
  return (
    <TypeNameDialog
      title={`Purge ${name}`}
      name={name}
      button={`Delete ${amount} of ${name} for good`}
      act={act}
      onClose={onClose}
    >
      <p>
        This deletes <strong>{amount}</strong>, those in flight and delayed too, and cannot be undone. The queue and its
        settings stay. A queue can be purged once in 60 seconds.
      </p>
    </TypeNameDialog>
  );
}

export function DeleteDialog({ name, onClose }: { name: string; onClose(): void }) {
  const amount = useAmount(name, "all");
  const feeders = useFeeders(name);
  const [topics, sources] = [namesOf(feeders, "SUBSCRIPTION"), namesOf(feeders, "DEAD_LETTERS")];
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
      button={`Delete ${name} and ${amount} for good`}
      act={act}
      onClose={onClose}
    >
      <p>
        This deletes the queue with its settings and <strong>{amount}</strong>, and cannot be undone. Its name is free
        again after 60 seconds.
      </p>
      {topics && (
        <Notice tone="warn">
          What is published to <strong>{topics}</strong> no longer arrives here.
        </Notice>
      )}
      {sources && (
        <Notice tone="warn">
          Dead letters of <strong>{sources}</strong> have nowhere to go.
        </Notice>
      )}
    </TypeNameDialog>
  );
}

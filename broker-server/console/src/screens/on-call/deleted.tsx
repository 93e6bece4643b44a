// The queues that were deleted with messages, and are still kept.
import { useState } from "preact/hooks";
import { call, type KeptQueue } from "../../api";
import {
  ActDialog,
  Card,
  Count,
  Empty,
  Loaded,
  Menu,
  MenuItem,
  PAGE_ROWS,
  Page,
  pager,
  Table,
  TextField,
  Time,
  TypeNameDialog,
} from "../../parts";
import { usePoll } from "../../poll";
import { go, pageOf, queueHref, useRoute } from "../../route";
import { queueArn, session, useMay } from "../../session";

type Of = { queue: KeptQueue };
type DialogProps = Of & { onClose(): void };
type Asked = Of & { Dialog: typeof UndeleteDialog };

export function DeletedQueues() {
  const poll = usePoll("ListDeletedQueues", {});
  const page = pageOf(useRoute().params.page);
  const [asked, setAsked] = useState<Asked>();
  return (
    <Page title="Deleted queues" parent={{ label: "Queues", href: "#/queues" }}>
      <Loaded poll={poll}>
        {({ queues }) => (
          <Card flush footer={pager(page, queues.length)}>
            <Table
              label="Deleted queues"
              rows={queues.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS)}
              rowKey={(queue) => queue.id}
              empty={
                <Empty icon="queue" title="No deleted queues are kept">
                  A queue that is deleted with messages in it is kept for a day.
                </Empty>
              }
              columns={[
                { label: "Name", kind: "fill", cell: (queue) => <span class="name">{queue.name}</span> },
                { label: "Messages", kind: "number", cell: (queue) => <Count value={queue.messages || undefined} /> },
                { label: "Deleted", cell: (queue) => <Time millis={queue.deletedMillis} /> },
                { label: "Will be erased", hide: "narrow", cell: (queue) => <Time millis={queue.keptUntilMillis} /> },
                session.mode === "read-write" && {
                  label: "Actions",
                  kind: "actions",
                  cell: (queue) => (
                    <Menu icon="more" label={`Actions for ${queue.name}`}>
                      <Acts queue={queue} onAsk={setAsked} />
                    </Menu>
                  ),
                },
              ]}
            />
          </Card>
        )}
      </Loaded>
      {asked && <asked.Dialog queue={asked.queue} onClose={() => setAsked(undefined)} />}
    </Page>
  );
}

function Acts({ queue, onAsk }: Of & { onAsk(asked: Asked): void }) {
  const may = useMay(queueArn(queue.name), ["sqs:UndeleteQueue", "sqs:EraseQueue"]);
  if (may.known && !may("sqs:UndeleteQueue") && !may("sqs:EraseQueue"))
    return <p class="muted">You may neither undelete nor erase this queue.</p>;
  return (
    <>
      {may("sqs:UndeleteQueue") && (
        <MenuItem icon="redrive" onClick={() => onAsk({ queue, Dialog: UndeleteDialog })}>
          Undelete
        </MenuItem>
      )}
      {may("sqs:EraseQueue") && (
        <MenuItem icon="trash" danger onClick={() => onAsk({ queue, Dialog: EraseDialog })}>
          Erase
        </MenuItem>
      )}
    </>
  );
}

function UndeleteDialog({ queue: { name, id }, onClose }: DialogProps) {
  const [typed, setTyped] = useState(name);
  const newName = typed.trim();
  async function act() {
    const { pause } = await call("UndeleteQueue", { queueName: name, id, newName: newName === name ? "" : newName });
    go(queueHref(newName));
    return `${newName} is back${pause ? ", and is paused" : ""}.`;
  }
  return (
    <ActDialog title={`Undelete ${name}`} button={`Undelete ${name}`} disabled={!newName} act={act} onClose={onClose}>
      <p>The queue comes back with its messages and settings. What was sent to it in the meantime does not arrive.</p>
      <TextField
        label="Name"
        hint="Change it if a new queue has taken this name."
        autofocus
        value={typed}
        onChange={setTyped}
      />
    </ActDialog>
  );
}

function EraseDialog({ queue: { name, id }, onClose }: DialogProps) {
  const act = () => call("EraseQueue", { queueName: name, id }).then(() => `Erased ${name}.`);
  return (
    <TypeNameDialog
      title={`Erase ${name}`}
      name={name}
      button={`Permanently erase ${name}`}
      act={act}
      onClose={onClose}
    >
      <p>This removes the deleted queue and its messages now, and cannot be undone.</p>
    </TypeNameDialog>
  );
}

// How applications connect to a queue, and the access policy and tags of a queue or topic.
import { useState } from "preact/hooks";
import { useAct } from "../../act";
import { call } from "../../api";
import { useEdits } from "../../edits";
import { visible } from "../../format";
import { formatJson } from "../../json";
import {
  ActDialog,
  Button,
  Card,
  Choice,
  Code,
  type Column,
  CopyButton,
  ErrorNotice,
  Fact,
  Facts,
  Loaded,
  Table,
  Text,
  TextField,
} from "../../parts";
import { type Poll, useLoad } from "../../poll";
import { queueArn, queueUrl, session, useMay } from "../../session";
import { flawOfPolicy } from "./attributes";
import { LANGUAGES, type Language, snippet } from "./snippets";
import { TagDialog, tagQueue } from "./tag-dialog";

export function Connect({ name }: { name: string }) {
  const [language, setLanguage] = useState<Language>("aws");

  return (
    <>
      <Card title="Queue URL and ARN">
        <Facts>
          {Object.entries({ URL: queueUrl(name), ARN: queueArn(name) }).map(([label, text]) => (
            <Fact key={label} label={label}>
              <code>{text}</code> <CopyButton label={`Copy ${label}`} text={text} />
            </Fact>
          ))}
        </Facts>
      </Card>
      <Card
        title="Send a message from code"
        actions={<Choice label="Language" options={LANGUAGES} value={language} onChange={setLanguage} />}
      >
        <Code text={snippet(language, name)} copy="Copy code" />
      </Card>
    </>
  );
}

export function Access({ name }: { name: string }) {
  const QueueUrl = queueUrl(name);
  const may = useMay(queueArn(name), ["sqs:SetQueueAttributes", "sqs:ListQueueTags", "sqs:TagQueue", "sqs:UntagQueue"]);
  async function load(signal?: AbortSignal) {
    return (await call("GetQueueAttributes", { QueueUrl, AttributeNames: ["Policy"] }, signal)).Attributes;
  }
  const tags = useLoad(may("sqs:ListQueueTags") ? name : undefined, async (signal) =>
    Object.entries((await call("ListQueueTags", { QueueUrl }, signal)).Tags),
  );
  if (session.mode === "metrics")
    return <p class="muted">The policy and tags are hidden because this console shows metrics only.</p>;
  return (
    <div class="columns">
      <Policy
        name={name}
        load={load}
        save={
          may("sqs:SetQueueAttributes") &&
          ((text) => call("SetQueueAttributes", { QueueUrl, Attributes: { Policy: text } }))
        }
      />
      {may("sqs:ListQueueTags") && (
        <Tags
          name={name}
          poll={tags}
          add={may("sqs:TagQueue") && tagQueue}
          remove={may("sqs:UntagQueue") && ((key) => call("UntagQueue", { QueueUrl, TagKeys: [key] }))}
        />
      )}
    </div>
  );
}

interface PolicyProps {
  name: string;
  /** Reads attributes, the policy among them. */
  load(signal?: AbortSignal): Promise<Record<string, string>>;
  /** False without the permission. */
  save: false | ((policy: string) => Promise<unknown>);
  /** A topic always has a policy. */
  required?: boolean;
}

export function Policy(props: PolicyProps) {
  const { name, save } = props;
  async function load(signal?: AbortSignal) {
    const { Policy: text = "" } = await props.load(signal);
    return { Policy: formatJson(text) ?? text };
  }
  const poll = useLoad(name, load);
  const [editing, setEditing] = useState(false);
  return (
    <Card
      title="Access policy"
      actions={
        save &&
        poll.data && (
          <Button small onClick={() => setEditing(true)}>
            Edit policy
          </Button>
        )
      }
    >
      <Loaded poll={poll}>
        {({ Policy: text }) => (text ? <Code text={text} /> : <p class="muted">No access policy is set.</p>)}
      </Loaded>
      {!session.closed && (
        <p class="hint">This cluster does not require authentication, so policies are not enforced.</p>
      )}
      {editing && poll.data && (
        <PolicyDialog {...props} stored={poll.data} load={load} onClose={() => setEditing(false)} />
      )}
    </Card>
  );
}

type Stored = { Policy: string };

function PolicyDialog({
  name,
  stored,
  load,
  save,
  required,
  onClose,
}: Omit<PolicyProps, "load"> & { stored: Stored; load(): Promise<Stored>; onClose(): void }) {
  const { field, changes, check } = useEdits(stored, load);
  const typed = field("Policy").value;
  async function act() {
    await check(() => "the policy");
    // The indentation would count against the size that a policy may have. No JSON string has a line feed in it.
    if (save) await save(typed.replace(/\n\s*/g, "").trim());
    return `${typed.trim() ? "Saved" : "Removed"} the policy of ${name}.`;
  }
  return (
    <ActDialog
      wide
      title={`Access policy of ${name}`}
      button={typed.trim() || !stored.Policy || required ? "Save policy" : "Remove policy"}
      disabled={changes.length === 0 || (required && !typed.trim()) || !!flawOfPolicy(typed)}
      act={act}
      onClose={onClose}
    >
      <TextField
        label="Policy"
        rows={16}
        autofocus
        hint={`A JSON policy in the AWS format.${required ? "" : " Leave it empty to remove the policy."}`}
        error={flawOfPolicy(typed)}
        {...field("Policy")}
      />
    </ActDialog>
  );
}

interface TagsProps {
  name: string;
  poll: Poll<[key: string, value: string][]>;
  /** Each is false without its permission. */
  add: false | typeof tagQueue;
  remove: false | ((key: string) => Promise<unknown>);
}

export function Tags({ name, poll, add, remove }: TagsProps) {
  const [adding, setAdding] = useState(false);
  const { run, error } = useAct();

  const columns: (Column<[string, string]> | false)[] = [
    { label: "Key", kind: "wrap", cell: ([key]) => <Text>{key}</Text> },
    { label: "Value", kind: "wrap", cell: ([, value]) => <Text>{value}</Text> },
    remove && {
      label: "Actions",
      kind: "actions",
      cell: ([key, value]) => (
        <Button
          kind="quiet"
          icon="trash"
          label={`Remove tag ${visible(key)}`}
          onClick={() => run(() => remove(key).then(() => `Removed the tag ${key} = ${value}.`))}
        />
      ),
    },
  ];
  return (
    <Card
      title="Tags"
      flush
      actions={
        add && (
          <Button small onClick={() => setAdding(true)}>
            Add tag
          </Button>
        )
      }
    >
      <ErrorNotice error={error} />
      <Loaded poll={poll}>
        {(answer) => (
          <Table
            label="Tags"
            columns={columns}
            rows={answer}
            rowKey={([key]) => key}
            empty={<p class="card-body muted">No tags.</p>}
          />
        )}
      </Loaded>
      {adding && add && <TagDialog names={[name]} tag={add} onClose={() => setAdding(false)} />}
    </Card>
  );
}

// How programs reach a queue, who may, and its tags.
import { useState } from "preact/hooks";
import { useAct } from "../../act";
import { call } from "../../api";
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
import { usePoll } from "../../poll";
import { queueArn, queueUrl, session, useMay } from "../../session";
import { flawOfPolicy } from "./attributes";
import { LANGUAGES, type Language, snippet } from "./snippets";
import { TagDialog } from "./tag-dialog";

export function Access({ name }: { name: string }) {
  const [language, setLanguage] = useState<Language>("aws");
  const may = useMay(queueArn(name), ["sqs:SetQueueAttributes", "sqs:ListQueueTags", "sqs:TagQueue", "sqs:UntagQueue"]);
  return (
    <>
      <Card title="Address">
        <Facts>
          {Object.entries({ URL: queueUrl(name), ARN: queueArn(name) }).map(([label, text]) => (
            <Fact key={label} label={label}>
              <code>{text}</code> <CopyButton label={`Copy ${label}`} text={text} />
            </Fact>
          ))}
        </Facts>
      </Card>
      <Card
        title="Send from a program"
        actions={<Choice label="Copy as" options={LANGUAGES} value={language} onChange={setLanguage} />}
      >
        <Code text={snippet(language, name)} copy="Copy code" />
      </Card>
      {session.mode === "figures" && <p class="muted">Policy and tags are hidden: this console shows figures only.</p>}
      <div class="columns">
        {session.mode !== "figures" && <Policy name={name} mayChange={may("sqs:SetQueueAttributes")} />}
        {may("sqs:ListQueueTags") && (
          <Tags name={name} mayAdd={may("sqs:TagQueue")} mayRemove={may("sqs:UntagQueue")} />
        )}
      </div>
    </>
  );
}

function Policy({ name, mayChange }: { name: string; mayChange: boolean }) {
  const QueueUrl = queueUrl(name);
  const poll = usePoll("GetQueueAttributes", { QueueUrl, AttributeNames: ["Policy"] });
  const stored = poll.data?.Attributes.Policy ?? "";
  const shown = formatJson(stored) ?? stored;
  const [typed, setTyped] = useState<string>();
  async function act() {
    // The indentation would count against the size that a policy may have. No JSON string has a line feed in it.
    await call("SetQueueAttributes", { QueueUrl, Attributes: { Policy: typed?.replace(/\n\s*/g, "").trim() } });
    return `Saved the policy of ${name}.`;
  }
  return (
    <Card
      title="Policy"
      actions={
        mayChange &&
        poll.data && (
          <Button small onClick={() => setTyped(shown)}>
            Change policy
          </Button>
        )
      }
    >
      <Loaded poll={poll}>
        {() => (stored ? <Code text={shown} /> : <p class="muted">This queue has no policy of its own.</p>)}
      </Loaded>
      {!session.closed && (
        <p class="hint">This cluster is not closed: whoever reaches it may use the queue, whatever a policy says.</p>
      )}
      {typed !== undefined && (
        <ActDialog
          wide
          title={`Policy of ${name}`}
          button={typed.trim() || !stored ? "Save policy" : "Remove policy"}
          disabled={typed === shown || !!flawOfPolicy(typed)}
          act={act}
          onClose={() => setTyped(undefined)}
        >
          <TextField
            label="Policy"
            rows={16}
            autofocus
            hint="JSON as on AWS. Empty removes it."
            error={flawOfPolicy(typed)}
            value={typed}
            onChange={setTyped}
          />
        </ActDialog>
      )}
    </Card>
  );
}

function Tags({ name, mayAdd, mayRemove }: { name: string; mayAdd: boolean; mayRemove: boolean }) {
  const QueueUrl = queueUrl(name);
  const poll = usePoll("ListQueueTags", { QueueUrl });
  const [adding, setAdding] = useState(false);
  const { run, error } = useAct();
  const remove = ([key, value]: [string, string]) =>
    run(() => call("UntagQueue", { QueueUrl, TagKeys: [key] }).then(() => `Removed the tag ${key} = ${value}.`));
  const columns: (Column<[string, string]> | false)[] = [
    { label: "Key", kind: "wrap", cell: ([key]) => <Text>{key}</Text> },
    { label: "Value", kind: "wrap", cell: ([, value]) => <Text>{value}</Text> },
    mayRemove && {
      label: "Acts",
      kind: "actions",
      cell: (tag) => (
        <Button kind="quiet" icon="trash" label={`Remove tag ${visible(tag[0])}`} onClick={() => remove(tag)} />
      ),
    },
  ];
  return (
    <Card
      title="Tags"
      flush
      actions={
        mayAdd && (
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
            rows={Object.entries(answer.Tags)}
            rowKey={([key]) => key}
            empty={<p class="card-body muted">This queue has no tags.</p>}
          />
        )}
      </Loaded>
      {adding && <TagDialog names={[name]} onClose={() => setAdding(false)} />}
    </Card>
  );
}

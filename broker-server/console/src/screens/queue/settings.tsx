// Every attribute of a queue. Only what was changed is saved, and it is shown first.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { call } from "../../api";
import { duration, plural } from "../../format";
import {
  ActDialog,
  Button,
  Card,
  Fact,
  Facts,
  Loaded,
  Notice,
  QueueField,
  Status,
  Text,
  TypeNameDialog,
} from "../../parts";
import { usePoll } from "../../poll";
import { nameOf, queueArn, queueUrl, useMay } from "../../session";
import { AllowPolicyFields, describeAllowPolicy } from "./allow-policy";
import { AttributeField, type Bound, ReceivesField } from "./attribute-field";
import { ATTRIBUTES, type Attribute, flawOfPolicy, isFifo, redrivePolicy } from "./attributes";
import { exactly } from "./units";

type Change = { attribute: Attribute; from: string; to: string };

export function Settings({ name, encrypted }: { name: string; encrypted?: boolean }) {
  const attributes = ATTRIBUTES.filter((each) => isFifo(name) || each.group !== "FIFO");
  // Not "All": the counts in it need the leader of the queue's partition.
  const poll = usePoll("GetQueueAttributes", {
    QueueUrl: queueUrl(name),
    AttributeNames: attributes.map((each) => each.name),
  });
  const may = useMay(queueArn(name), ["sqs:SetQueueAttributes"]);
  return (
    <Loaded poll={poll}>
      {({ Attributes }) => (
        <SettingsForm
          name={name}
          attributes={attributes}
          stored={Attributes}
          disabled={!may("sqs:SetQueueAttributes")}
          encrypted={encrypted}
          save={(changed) => call("SetQueueAttributes", { QueueUrl: queueUrl(name), Attributes: changed })}
        />
      )}
    </Loaded>
  );
}

/** The attributes of AWS are kept out of sight, because they suggest a choice that a queue does not have. */
function Encryption({ encrypted, children }: { encrypted?: boolean; children: ComponentChildren }) {
  return (
    <>
      <div class="queue-setting">
        <div>
          {encrypted !== undefined && (
            <h3>
              <Status severity={encrypted ? "WELL" : "LOOK"}>
                {encrypted
                  ? "Encrypted at rest with the cluster's master key"
                  : "Not encrypted: the cluster has no master key"}
              </Status>
            </h3>
          )}
          <p class="muted">
            <a href="manual/#/docs/security/encryption">Encryption at rest</a> applies to the whole cluster.
          </p>
        </div>
      </div>
      <details
        class="queue-compatibility"
        onInvalidCapture={(event) => event.currentTarget.toggleAttribute("open", true)}
      >
        <summary>Attributes kept for compatibility with AWS tools</summary>
        {children}
      </details>
    </>
  );
}

interface FormProps {
  /** Of the queue or topic. */
  name: string;
  attributes: Attribute[];
  stored: Record<string, string>;
  disabled: boolean;
  encrypted?: boolean;
  save(changed: Record<string, string>): Promise<unknown>;
}

export function SettingsForm({ name, attributes, stored, disabled, encrypted, save }: FormProps) {
  const [typed, setTyped] = useState<Record<string, string>>({});
  const [reviewing, setReviewing] = useState(false);
  const rows = attributes.map((attribute) => {
    const from = stored[attribute.name] ?? attribute.standard;
    return { attribute, from, to: typed[attribute.name] ?? from };
  });
  const changes = rows.filter(({ from, to }) => from !== to);
  function review(event: Event) {
    event.preventDefault();
    setReviewing(changes.length > 0);
  }
  const settingsOf = (group: string) =>
    rows
      .filter((row) => row.attribute.group === group)
      .map(({ attribute, to }) => (
        <Setting
          key={attribute.name}
          queue={name}
          attribute={attribute}
          disabled={disabled}
          value={to}
          onChange={(value) => setTyped({ ...typed, [attribute.name]: value })}
        />
      ));
  return (
    <>
      <form class="stack" onSubmit={review}>
        {[...new Set(attributes.map((each) => each.group))].map((group) => (
          <Card key={group} title={group} flush>
            {group === "Encryption" ? (
              <Encryption encrypted={encrypted}>{settingsOf(group)}</Encryption>
            ) : (
              settingsOf(group)
            )}
          </Card>
        ))}
        {changes.length > 0 && (
          <div class="card row floating">
            <span class="label">{plural(changes.length, "change")}</span>
            <Button onClick={() => setTyped({})}>Discard</Button>
            <Button
              kind="primary"
              submit
              disabled={changes.some(({ attribute, to }) => attribute.json && flawOfPolicy(to))}
            >
              Review and save
            </Button>
          </div>
        )}
      </form>
      {reviewing && (
        <Review
          name={name}
          save={save}
          changes={changes}
          onSaved={() => setTyped({})}
          onClose={() => setReviewing(false)}
        />
      )}
    </>
  );
}

function Setting({ queue, attribute, ...field }: Bound & { queue: string; attribute: Attribute }) {
  return (
    <div class="queue-setting">
      <div>
        <div class="row">
          <h3>{attribute.label}</h3>
          <code class="hint">{attribute.name}</code>
        </div>
        <p class="muted">{attribute.meaning}</p>
      </div>
      {attribute.name === "RedrivePolicy" ? (
        <DeadLetterFields queue={queue} {...field} />
      ) : attribute.name === "RedriveAllowPolicy" ? (
        <AllowPolicyFields {...field} />
      ) : (
        <AttributeField hideLabel attribute={attribute} {...field} />
      )}
    </div>
  );
}

function targetOf(policy: string) {
  const { deadLetterTargetArn = "", maxReceiveCount = 5 } = JSON.parse(policy || "{}");
  return { target: nameOf(deadLetterTargetArn), receives: String(maxReceiveCount || "") };
}

function DeadLetterFields({ queue, value, disabled, onChange }: Bound & { queue: string }) {
  const { target, receives } = targetOf(value);
  const change = (name: string, after: string) => onChange(name && redrivePolicy(queueArn(name), after));
  return (
    <div class="queue-dead-letters">
      <QueueField
        label="Dead-letter queue"
        placeholder="None"
        disabled={disabled}
        fits={(each) => each !== queue && isFifo(each) === isFifo(queue)}
        value={target}
        onChange={(name) => change(name.trim(), receives)}
      />
      <ReceivesField disabled={disabled || !target} value={receives} onChange={(after) => change(target, after)} />
    </div>
  );
}

function inWords({ name, unit, options }: Attribute, value: string): string {
  if (name === "RedriveAllowPolicy") return describeAllowPolicy(value);
  if (unit) return exactly(unit, Number(value));
  if (options) return new Map(options).get(value) ?? value;
  if (!value || name !== "RedrivePolicy") return value || "none";
  const { target, receives } = targetOf(value);
  return `${target} after ${plural(Number(receives), "receive")}`;
}

function Review({
  name,
  changes,
  save,
  onSaved,
  onClose,
}: {
  save: FormProps["save"];
  name: string;
  changes: Change[];
  onSaved(): void;
  onClose(): void;
}) {
  async function act() {
    await save(Object.fromEntries(changes.map(({ attribute, to }) => [attribute.name, to.trim()])));
    onSaved();
    return `Saved the settings of ${name}.`;
  }
  // A shorter retention can do what a purge does, so it has the same guard.
  const shorter = changes.find(
    ({ attribute, from, to }) => attribute.name === "MessageRetentionPeriod" && Number(to) < Number(from),
  );
  const Guard = shorter ? TypeNameDialog : ActDialog;
  return (
    <Guard
      title={`Review changes to ${name}`}
      name={name}
      button={`Save ${plural(changes.length, "change")}`}
      act={act}
      onClose={onClose}
    >
      <Facts>
        {changes.map(({ attribute, from, to }) => (
          <Fact key={attribute.name} label={attribute.label}>
            <Text>{inWords(attribute, from)}</Text> →{" "}
            <strong>
              <Text>{inWords(attribute, to)}</Text>
            </strong>
          </Fact>
        ))}
      </Facts>
      {shorter && (
        <Notice tone="warn">
          Messages older than {duration(Number(shorter.to))} will be permanently deleted as soon as you save.
        </Notice>
      )}
    </Guard>
  );
}

// Every attribute of a queue. Only what was changed is saved, and it is shown first.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { call } from "../../api";
import { useEdits } from "../../edits";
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
import { useLoad } from "../../poll";
import { nameOf, queueArn, queueUrl, useMay } from "../../session";
import { AllowPolicyFields, describeAllowPolicy } from "./allow-policy";
import { AttributeField, type Bound, ReceivesField } from "./attribute-field";
import { ATTRIBUTES, type Attribute, flawOfPolicy, isFifo, redrivePolicy } from "./attributes";
import { exactly } from "./units";

type Change = { attribute: Attribute; from: string; to: string };

export function Settings({ name, encrypted }: { name: string; encrypted?: boolean }) {
  const attributes = ATTRIBUTES.filter((each) => isFifo(name) || each.group !== "FIFO");
  const QueueUrl = queueUrl(name);
  const may = useMay(queueArn(name), ["sqs:SetQueueAttributes"]);
  async function load(signal?: AbortSignal) {
    // Not "All": the counts in it need the leader of the queue's partition.
    const request = { QueueUrl, AttributeNames: attributes.map((each) => each.name) };
    const { Attributes } = await call("GetQueueAttributes", request, signal);
    // Written as its fields write it, so that a value that is put back is no change.
    const { arn, receives } = targetOf(Attributes.RedrivePolicy);
    return { ...Attributes, RedrivePolicy: arn && redrivePolicy(arn, receives) };
  }
  return (
    <SettingsForm
      arn={queueArn(name)}
      attributes={attributes}
      disabled={!may("sqs:SetQueueAttributes")}
      encrypted={encrypted}
      load={load}
      save={(changed) => call("SetQueueAttributes", { QueueUrl, Attributes: changed })}
    />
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

type Values = Record<string, string>;

interface FormProps {
  /** Of the queue or topic. */
  arn: string;
  attributes: Attribute[];
  disabled: boolean;
  encrypted?: boolean;
  load(signal?: AbortSignal): Promise<Values>;
  save(changed: Values): Promise<unknown>;
}

export function SettingsForm(props: FormProps) {
  async function load(signal?: AbortSignal) {
    const all = await props.load(signal);
    return Object.fromEntries(props.attributes.map(({ name, standard }) => [name, all[name] ?? standard]));
  }
  return <Loaded poll={useLoad(props.arn, load)}>{(stored) => <Form {...props} load={load} stored={stored} />}</Loaded>;
}

function Form({ arn, attributes, stored, disabled, encrypted, load, save }: FormProps & { stored: Values }) {
  const name = nameOf(arn);
  const { field, changed, discard, check } = useEdits(stored, load, arn);
  const [reviewing, setReviewing] = useState(false);
  const changes = attributes.flatMap((attribute) => {
    const edit = changed(attribute.name);
    return edit ? [{ attribute, ...edit }] : [];
  });
  async function act() {
    await check((key) => `the setting "${attributes.find((each) => each.name === key)?.label}"`);
    await save(Object.fromEntries(changes.map(({ key, to }) => [key, to.trim()])));
    discard();
    return `Saved the settings of ${name}.`;
  }
  function review(event: Event) {
    event.preventDefault();
    setReviewing(changes.length > 0);
  }
  const settingsOf = (group: string) =>
    attributes
      .filter((attribute) => attribute.group === group)
      .map((attribute) => (
        <Setting
          key={attribute.name}
          queue={name}
          attribute={attribute}
          disabled={disabled}
          {...field(attribute.name)}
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
            <Button onClick={discard}>Discard</Button>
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
      {reviewing && <Review name={name} changes={changes} act={act} onClose={() => setReviewing(false)} />}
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

function targetOf(policy?: string) {
  const { deadLetterTargetArn: arn = "", maxReceiveCount = 5 } = JSON.parse(policy || "{}");
  return { arn: String(arn), target: nameOf(arn), receives: String(maxReceiveCount || "") };
}

function DeadLetterFields({ queue, value, disabled, onChange }: Bound & { queue: string }) {
  const { arn, target, receives: given } = targetOf(value);
  // While the name is empty there is no policy that could hold the number.
  const [kept, keep] = useState(given);
  const receives = target ? given : kept;
  function rename(name: string) {
    keep(receives);
    onChange(name && redrivePolicy(queueArn(name), receives));
  }
  return (
    <div class="queue-dead-letters">
      <QueueField
        label="Dead-letter queue"
        placeholder="None"
        disabled={disabled}
        fits={(each) => each !== queue && isFifo(each) === isFifo(queue)}
        value={target}
        onChange={(name) => rename(name.trim())}
      />
      <ReceivesField
        disabled={disabled || !target}
        value={receives}
        onChange={(after) => onChange(redrivePolicy(arn, after))}
      />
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
  act,
  onClose,
}: {
  name: string;
  changes: Change[];
  act(): Promise<string>;
  onClose(): void;
}) {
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

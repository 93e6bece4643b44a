// The fields that the forms of schedules, rules and alarms share.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { capitalized } from "../../format";
import { Button, Notice, SelectField, TextField, type TextFieldProps } from "../../parts";
import { usePoll } from "../../poll";
import { nameOf, queueUrl, useMay } from "../../session";
import { ALL_KINDS, KINDS, type Kind, kindOf, prefixOf } from "./arns";
import type { Form } from "./editor";
import { valueAt } from "./settings";

type At = { form: Form; path: string };

/** Shows a name and stores an ARN. The APIs accept a target that does not exist, so it warns of one. */
export function NameField({ kind, value, onChange, hint, ...field }: TextFieldProps & { kind: Kind }) {
  const [prefix, { type }] = [prefixOf(kind), KINDS[kind]];
  const name = value.startsWith(prefix) ? value.slice(prefix.length) : value;
  const request = type && !name.includes(":") ? { type, contains: name.slice(0, 80), withoutStatus: true } : undefined;
  const { data, loading } = usePoll("ListResources", request, { everyMillis: 0, keep: true });
  const names = [
    ...new Set([...(kind === "bus" ? ["default"] : []), ...(data?.resources ?? []).map((each) => each.name)]),
  ];
  const isMissing = request && name && data && !loading && !names.includes(name);
  return (
    <TextField
      {...field}
      value={name}
      suggestions={names}
      hint={hint ?? (isMissing ? <span class="warn">No such {kind} was found.</span> : `The ${kind}'s name or ARN.`)}
      onChange={(text) => onChange(!text.trim() || text.startsWith("arn:") ? text.trim() : prefix + text.trim())}
    />
  );
}

export function ArnFields({ form, path, kinds = ALL_KINDS, onKind }: At & { kinds?: Kind[]; onKind?(): void }) {
  const field = form.field(path);
  const [kind, setKind] = useState<Kind | "ARN">(
    kinds.find((each) => !field.value || each === kindOf(field.value)) ?? "ARN",
  );
  function choose(next: typeof kind) {
    setKind(next);
    if (next === "ARN") return;
    field.onChange("");
    onKind?.();
  }
  const options = [...kinds, "ARN" as const].map((each) => [each, capitalized(each)] as const);
  return (
    <>
      <SelectField label="Target type" options={options} value={kind} onChange={choose} />
      {kind === "ARN" ? <TextField {...field} required /> : <NameField {...field} required kind={kind} />}
    </>
  );
}

/** The APIs accept such a queue, as those of AWS do, although a target has no deduplication ID to give. */
function FifoWarning({ arn }: { arn: string }) {
  const may = useMay(arn, ["sqs:GetQueueAttributes"]);
  const request = { QueueUrl: queueUrl(nameOf(arn)), AttributeNames: ["ContentBasedDeduplication"] };
  const { data } = usePoll("GetQueueAttributes", may("sqs:GetQueueAttributes") ? request : undefined, {
    everyMillis: 0,
  });
  if (!data || data.Attributes.ContentBasedDeduplication === "true") return null;
  return (
    <Notice tone="bad" alert>
      Every delivery to {nameOf(arn)} will fail until you turn on content-based deduplication in its settings.
    </Notice>
  );
}

/** The target of a schedule or a rule, with the parameters that its type needs. */
export function TargetFields({ form, path, ofRule }: At & { ofRule?: boolean }) {
  const field = (member: string) => form.field(`${path}.${member}`);
  const arn = field("Arn").value;
  const service = arn.split(":")[2];
  const group = field("SqsParameters.MessageGroupId");
  const isFifo = service === "sqs" && arn.endsWith(".fifo");
  function clearParameters() {
    for (const each of ["Sqs", "Kinesis", "EventBridge"]) form.set(`${path}.${each}Parameters`, undefined);
  }
  return (
    <>
      <div class="fields">
        <ArnFields form={form} path={`${path}.Arn`} onKind={clearParameters} />
        <NameField {...field("DeadLetterConfig.Arn")} kind="queue" placeholder="None" />
        {(isFifo || group.value) && <TextField {...group} required={isFifo} />}
        {service === "kinesis" && (
          <TextField {...field(`KinesisParameters.PartitionKey${ofRule ? "Path" : ""}`)} required={!ofRule} />
        )}
        {service === "events" && !ofRule && (
          <>
            <TextField {...field("EventBridgeParameters.Source")} required />
            <TextField {...field("EventBridgeParameters.DetailType")} required />
          </>
        )}
      </div>
      {isFifo && kindOf(arn) === "queue" && <FifoWarning arn={arn} />}
    </>
  );
}

export function RetryFields({ form, path }: At) {
  const field = (member: string) => form.field(`${path}.RetryPolicy.${member}`);
  return (
    <div class="fields">
      <TextField {...field("MaximumRetryAttempts")} type="number" min={0} max={185} placeholder="185" />
      <TextField
        {...field("MaximumEventAgeInSeconds")}
        type="number"
        min={60}
        max={86_400}
        placeholder="86400"
        unit="seconds"
      />
    </div>
  );
}

export function MoreSettings({ children }: { children: ComponentChildren }) {
  return (
    <details onInvalidCapture={(event) => event.currentTarget.toggleAttribute("open", true)}>
      <summary>More settings</summary>
      <div class="stack">{children}</div>
    </details>
  );
}

interface ListProps extends At {
  noun: string;
  most?: number;
  /** The value of an added element. */
  blank: unknown;
  children(path: string): ComponentChildren;
}

export function ListFields({ form, path, noun, most = 5, blank, children }: ListProps) {
  const all = valueAt(form.draft, path) as unknown[];
  const kept = [...all.keys()].filter((at) => all[at] !== undefined);
  return (
    <div class="stack tight">
      {kept.map((at) => (
        <fieldset key={at} class="events-element" aria-label={`${capitalized(noun)} ${at + 1}`}>
          <div class="stack tight grow">{children(`${path}.${at}`)}</div>
          <Button
            kind="quiet"
            small
            icon="close"
            label={`Remove ${noun} ${at + 1}`}
            onClick={() => form.set(`${path}.${at}`, undefined)}
          />
        </fieldset>
      ))}
      {kept.length < most && (
        <div>
          <Button small icon="plus" onClick={() => form.set(`${path}.${all.length}`, blank)}>
            Add {noun}
          </Button>
        </div>
      )}
    </div>
  );
}

// The filter policy of a subscription, with a message to try it on.
import { useState } from "preact/hooks";
import { inSteps } from "../../act";
import { call } from "../../api";
import { type Attribute, attributeMistake, toWire } from "../../draft";
import { useEdits } from "../../edits";
import { ActDialog, Choice, Dialog, ErrorNotice, Loading, Text, TextField } from "../../parts";
import { AttributeFields } from "../../parts/message-fields";
import { useLoad } from "../../poll";
import { useMay } from "../../session";
import { ATTRIBUTE_TYPES, useTrial, Verdict } from "./trial";

export interface Filter {
  policy: string;
  scope: string;
}

export const NO_FILTER: Filter = { policy: "", scope: "MessageAttributes" };
const SCOPES = [
  ["MessageAttributes", "Message attributes"],
  ["MessageBody", "Message body"],
] as const;

/** Who presses Enter in the message that he tries does not mean to save the filter. */
function withoutSubmit(event: KeyboardEvent) {
  if (event.key === "Enter" && event.target instanceof HTMLInputElement) event.preventDefault();
}

export function FilterFields({
  topicArn,
  filter,
  tries,
  onChange,
}: {
  topicArn: string;
  filter: Filter;
  tries: boolean;
  onChange(filter: Filter): void;
}) {
  const [body, setBody] = useState("");
  const [attributes, setAttributes] = useState<Attribute[]>([]);
  const ofBody = filter.scope === "MessageBody";
  const tried = tries && filter.policy.trim() !== "";
  const mistake = ofBody ? undefined : attributeMistake(attributes);
  const message = ofBody || mistake ? { message: body } : { messageAttributes: toWire(attributes) };
  const trial = useTrial(
    tried ? { topicArn, filterPolicy: filter.policy, filterPolicyScope: filter.scope, ...message } : undefined,
  );
  const error = tried ? trial.error?.message.replace("Invalid parameter: ", "") : undefined;
  const ofPolicy = error?.startsWith("Filter");
  const verdict = tried && !error ? trial.data?.verdicts[0] : undefined;
  const obstacle = ofPolicy ? "Fix the filter policy first." : (mistake ?? error);
  return (
    <>
      <TextField
        label="Filter policy"
        rows={4}
        placeholder={'{"kind": ["tea", "coffee"], "amount": [{"numeric": [">", 100]}]}'}
        aside={
          <Choice
            label="Filter policy scope"
            options={SCOPES}
            value={filter.scope}
            onChange={(scope) => onChange({ ...filter, scope })}
          />
        }
        hint={
          verdict ? (
            <Text>{`Matches: ${verdict.filter || "all messages"}`}</Text>
          ) : (
            "Without a filter policy, the subscription receives all messages."
          )
        }
        error={ofPolicy ? error : undefined}
        value={filter.policy}
        onChange={(policy) => onChange({ ...filter, policy })}
      />
      {tried && (
        <section class="topic-trial" aria-label="Filter test" aria-busy={trial.loading} onKeyDown={withoutSubmit}>
          <h3>
            Test with a sample message <span class="hint">Nothing is published.</span>
          </h3>
          {ofBody ? (
            <TextField label="Body" rows={3} value={body} onChange={setBody} />
          ) : (
            <AttributeFields attributes={attributes} onChange={setAttributes} types={ATTRIBUTE_TYPES} />
          )}
          {obstacle ? (
            <p class="muted">
              <Text>{obstacle}</Text>
            </p>
          ) : (
            verdict && (
              <ul class="topic-verdicts">
                <Verdict verdict={verdict} name={verdict.gets ? "Match" : "No match"} />
              </ul>
            )
          )}
        </section>
      )}
    </>
  );
}

/** SNS sets one attribute at a time, and only the scope of bodies takes a nested policy: hence the order. */
async function save(topicArn: string, arn: string, before: Filter, { policy, scope }: Filter) {
  const set = (AttributeName: string, AttributeValue: string) =>
    call("SetSubscriptionAttributes", { SubscriptionArn: arn, AttributeName, AttributeValue });
  if (!policy.trim()) return set("FilterPolicy", "");
  // A subscription without a policy may have a scope, and does not tell it.
  if (before.policy && before.scope === scope) return set("FilterPolicy", policy);
  // A policy that will be refused must not leave the old one in the new scope.
  await call("TestPublish", { topicArn, filterPolicy: policy, filterPolicyScope: scope });
  const steps: Parameters<typeof inSteps>[0] = [
    ["the scope", () => set("FilterPolicyScope", scope)],
    policy !== before.policy && ["the policy", () => set("FilterPolicy", policy)],
  ];
  return inSteps(scope === "MessageBody" || !before.policy ? steps : steps.toReversed());
}

/** A policy means nothing without its scope, so the two are edited as one value. */
const textOf = ({ policy, scope }: Filter) => JSON.stringify({ policy, scope });

export function FilterDialog({ arn, to, onClose }: { arn: string; to: string; onClose(): void }) {
  const topicArn = arn.slice(0, arn.lastIndexOf(":"));
  const may = useMay(topicArn, ["sns:SetSubscriptionAttributes"]);
  async function load(signal?: AbortSignal) {
    const { Attributes } = await call("GetSubscriptionAttributes", { SubscriptionArn: arn }, signal);
    const { FilterPolicy: policy = "", FilterPolicyScope: scope = NO_FILTER.scope } = Attributes;
    return { filter: textOf({ policy, scope }) };
  }
  const { data, error } = useLoad(arn, load, { everyMillis: 0 });
  const shown = data ?? { filter: textOf(NO_FILTER) };
  const { field, changes, check } = useEdits(shown, load);
  const { value, onChange } = field("filter");
  const [stored, filter]: [Filter, Filter] = [JSON.parse(shown.filter), JSON.parse(value)];
  const frame = { title: `Filter policy for ${to}`, wide: true, onClose };
  const fields = data ? (
    <FilterFields topicArn={topicArn} filter={filter} tries onChange={(next) => onChange(textOf(next))} />
  ) : error ? (
    <ErrorNotice error={error} />
  ) : (
    <Loading />
  );
  if (!may("sns:SetSubscriptionAttributes")) return <Dialog {...frame}>{fields}</Dialog>;
  async function act() {
    await check(() => "the filter");
    await save(topicArn, arn, stored, filter);
    return "Saved the filter.";
  }
  return (
    <ActDialog {...frame} button="Save filter" disabled={changes.length === 0} act={act}>
      {fields}
      {stored.policy && filter.scope !== stored.scope && (
        <p class="hint">
          The policy and its scope are saved in two steps. A message published in between may be filtered out.
        </p>
      )}
    </ActDialog>
  );
}

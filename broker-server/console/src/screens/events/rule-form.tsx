// Creates or edits a rule together with its targets.
import { call, type EventsDescribeRuleResult, type EventsTarget } from "../../api";
import { TextField } from "../../parts";
import { go, href } from "../../route";
import { Editor, type Form, unlessMissing } from "./editor";
import { ListFields, MoreSettings, RetryFields, TargetFields } from "./fields";
import { changesOf } from "./settings";

type Settings = EventsDescribeRuleResult & { Targets: EventsTarget[] };

async function load(EventBusName: string, Name: string): Promise<Settings | undefined> {
  const rule = await call("events.DescribeRule", { EventBusName, Name }).catch(unlessMissing);
  return rule && { ...rule, Targets: (await call("events.ListTargetsByRule", { EventBusName, Rule: Name })).Targets };
}

/** An unchanged target is not put again, because it would get the permissions of this user. */
async function save({ Targets, ...rule }: Settings, stored?: Settings) {
  const before = stored?.Targets ?? [];
  await call("events.PutRule", {
    ...rule,
    putTargets: Targets.filter((target) => before.every((old) => changesOf(old, target).length > 0)),
    removeTargetIds: before.map(({ Id = "" }) => Id).filter((id) => Targets.every(({ Id }) => Id !== id)),
  });
  go(href(["buses", rule.EventBusName ?? "", rule.Name ?? ""]), "replace");
}

function unusedId({ draft, stored }: Form<Settings>): string {
  const used = [...draft.Targets, ...(stored?.Targets ?? [])].map((target) => target?.Id);
  let number = draft.Targets.length + 1;
  while (used.includes(String(number))) number++;
  return String(number);
}

function Target({ form, path }: { form: Form<Settings>; path: string }) {
  const field = (member: string) => form.field(`${path}.${member}`);
  const transforms = form.stored?.Targets.some((each) => each.Id === field("Id").value && each.InputTransformer);
  return (
    <>
      <TargetFields form={form} path={path} ofRule />
      <MoreSettings>
        {transforms ? (
          <TextField {...field("InputTransformer.InputTemplate")} required rows={3} />
        ) : (
          <div class="fields">
            <TextField {...field("InputPath")} hint="Sends a part of the event, such as $.detail." />
            <TextField {...field("Input")} rows={1} hint="Sends this JSON instead of the event." />
          </div>
        )}
        <RetryFields form={form} path={path} />
        <TextField {...field("RoleArn")} hint="An ARN. Optional." />
      </MoreSettings>
    </>
  );
}

function Fields({ form }: { form: Form<Settings> }) {
  const { field, draft } = form;
  return (
    <>
      <div class="fields">
        {!form.stored && <TextField {...field("Name")} required autofocus hint={`On the bus ${draft.EventBusName}.`} />}
        <TextField {...field("Description")} />
      </div>
      <TextField
        {...field("EventPattern")}
        rows={4}
        required={!draft.ScheduleExpression}
        hint='For example, {"source": ["shop"], "detail": {"total": [{"numeric": [">", 100]}]}}'
      />
      {draft.EventBusName === "default" && (
        <TextField
          {...field("ScheduleExpression")}
          hint="Optional. Runs the rule on a schedule: rate(5 minutes), or cron(0 2 * * ? *) in UTC."
        />
      )}
      <ListFields form={form} path="Targets" noun="target" blank={{ Id: unusedId(form) }}>
        {(path) => <Target form={form} path={path} />}
      </ListFields>
    </>
  );
}

export function RuleEditor({ bus, name }: { bus: string; name?: string }) {
  return (
    <Editor<Settings>
      noun="rule"
      name={name}
      defaults={name ? undefined : { EventBusName: bus, Targets: [{ Id: "1" }] }}
      nameOf={({ Name = "" }) => Name}
      load={(rule) => load(bus, rule)}
      save={save}
    >
      {(form) => <Fields form={form} />}
    </Editor>
  );
}

// Creates or edits a schedule.
import { call, type SchedulerGetScheduleResult } from "../../api";
import { Notice, SelectField, TextField } from "../../parts";
import { usePoll } from "../../poll";
import { utc } from "../../preferences";
import { go, href } from "../../route";
import { Editor, type Form, unlessMissing } from "./editor";
import { MoreSettings, RetryFields, TargetFields } from "./fields";
import { isPast } from "./settings";

type Settings = SchedulerGetScheduleResult;

export const GROUP_TYPE = "AWS::Scheduler::ScheduleGroup";
/** The API requires a role. With one that does not exist, a schedule acts as its author. */
export const NO_ROLE = "arn:aws:iam::000000000000:role/unused";
const ZONES = [...new Set(["UTC", ...Intl.supportedValuesOf("timeZone")])];
const ENDINGS = [
  ["NONE", "Keep the schedule"],
  ["DELETE", "Delete the schedule"],
] as const;

function NameFields({ form }: { form: Form }) {
  const { data } = usePoll("ListResources", { type: GROUP_TYPE, withoutStatus: true }, { everyMillis: 0 });
  return (
    <div class="fields">
      <TextField {...form.field("Name")} required autofocus />
      <TextField {...form.field("GroupName")} required suggestions={data?.resources.map(({ name }) => name)} />
    </div>
  );
}

function Fields({ form }: { form: Form<Settings> }) {
  const { field } = form;
  const role = field("Target.RoleArn");
  const zone = utc.get() ? "In UTC." : "In your time zone.";
  return (
    <>
      {!form.stored && <NameFields form={form} />}
      <div class="fields">
        <TextField
          {...field("ScheduleExpression")}
          required
          hint="rate(5 minutes), cron(0 2 ? * MON-FRI *) or at(2030-01-31T09:00:00)"
        />
        <TextField
          {...field("ScheduleExpressionTimezone")}
          placeholder="UTC"
          suggestions={ZONES}
          hint="For cron and at. A rate without a start date first fires at once."
        />
      </div>
      {isPast(field("ScheduleExpression").value, field("ScheduleExpressionTimezone").value) && (
        <Notice tone="warn" alert>
          This time has passed. A schedule that is given such a time fires at once.
        </Notice>
      )}
      <TargetFields form={form} path="Target" />
      <TextField {...field("Target.Input")} rows={3} hint="Without an input, the target gets a Scheduled Event." />
      <TextField {...field("Description")} />
      <MoreSettings>
        <div class="fields">
          <TextField {...field("StartDate")} type="datetime-local" hint={zone} />
          <TextField {...field("EndDate")} type="datetime-local" hint={zone} />
          <SelectField<string> {...field("ActionAfterCompletion")} options={ENDINGS} />
        </div>
        <RetryFields form={form} path="Target" />
        <TextField
          {...role}
          value={role.value === NO_ROLE ? "" : role.value}
          onChange={(arn) => role.onChange(arn || NO_ROLE)}
          hint="An ARN. Without a role, the schedule has the permissions of the user who saved it last."
        />
      </MoreSettings>
    </>
  );
}

async function save(settings: Settings, stored?: Settings) {
  await call(stored ? "scheduler.UpdateSchedule" : "scheduler.CreateSchedule", settings);
  go(href(["schedules", settings.GroupName ?? "", settings.Name ?? ""]), "replace");
}

export function ScheduleEditor({ group: GroupName, name }: { group: string; name?: string }) {
  const defaults = {
    GroupName,
    ScheduleExpressionTimezone: utc.get() ? "UTC" : Intl.DateTimeFormat().resolvedOptions().timeZone,
    ActionAfterCompletion: "NONE",
    FlexibleTimeWindow: { Mode: "OFF" },
    Target: { RoleArn: NO_ROLE },
  };
  return (
    <Editor<Settings>
      noun="schedule"
      name={name}
      defaults={name ? undefined : defaults}
      load={(Name) => call("scheduler.GetSchedule", { GroupName, Name }).catch(unlessMissing)}
      save={save}
    >
      {(form) => <Fields form={form} />}
    </Editor>
  );
}

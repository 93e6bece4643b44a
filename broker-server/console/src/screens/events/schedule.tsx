// One schedule: its recent failures, its settings and its next occurrences.
import { call, type SchedulerGetScheduleResult, type SchedulerOccurrences } from "../../api";
import { dateTime, duration } from "../../format";
import { Card, Code, Fact, Facts, Loaded, Page, Table } from "../../parts";
import { usePoll } from "../../poll";
import { utc } from "../../preferences";
import { href, useRoute } from "../../route";
import { useMay } from "../../session";
import { Failures } from "../connectors/status";
import { named } from "../connectors/table";
import { groupArn, scheduleArn } from "./arns";
import { PauseDialog } from "./editor";
import { DeleteDialog, EditButton, isPause, Missing, MoreMenu, PauseButton, retriesOf, textFacts } from "./page";
import { NO_ROLE, ScheduleEditor } from "./schedule-form";
import { expressionOf, ScheduleState } from "./schedules";

function Settings({
  schedule,
  settings = {},
}: {
  schedule: SchedulerOccurrences;
  settings?: SchedulerGetScheduleResult;
}) {
  const { Target, StartDate, EndDate } = settings;
  const windowMinutes = settings.FlexibleTimeWindow?.MaximumWindowInMinutes;
  return (
    <Card title="Settings">
      <Facts>
        {textFacts({ Description: settings.Description, Expression: expressionOf(schedule) })}
        <Fact label="Target">{named(schedule.targetArn)}</Fact>
        {Target && <Fact label="Dead-letter queue">{named(Target.DeadLetterConfig?.Arn ?? "None")}</Fact>}
        {textFacts({
          "Message group": Target?.SqsParameters?.MessageGroupId,
          Retries: Target && retriesOf(Target.RetryPolicy),
          "Start date": StartDate && dateTime(StartDate * 1000),
          "End date": EndDate && dateTime(EndDate * 1000),
          "Flexible window": windowMinutes && `${windowMinutes} min`,
          "After completion": settings.ActionAfterCompletion === "DELETE" && "The schedule is deleted",
          Role: Target?.RoleArn !== NO_ROLE && Target?.RoleArn,
          ARN: scheduleArn(schedule.groupName, schedule.name),
        })}
      </Facts>
    </Card>
  );
}

function Details({ schedule, mayRead }: { schedule: SchedulerOccurrences; mayRead: boolean }) {
  const { groupName, name, nextMillis, state } = schedule;
  const settings = usePoll("scheduler.GetSchedule", mayRead ? { GroupName: groupName, Name: name } : undefined).data;
  return (
    <>
      <Failures failures={schedule.failures} item="occurrence" />
      <div class="columns">
        <Settings schedule={schedule} settings={settings} />
        <Card flush title="Next occurrences">
          <Table
            label="Next occurrences"
            rows={nextMillis}
            rowKey={(millis) => millis}
            columns={[
              { label: utc.get() ? "Time" : "In your time zone", cell: dateTime },
              { label: "Due", kind: "number", cell: (millis) => `in ${duration((millis - Date.now()) / 1000)}` },
            ]}
            empty={
              <p class="card-body muted">None: the schedule {state === "Disabled" ? "is paused" : "has finished"}.</p>
            }
          />
        </Card>
      </div>
      {settings?.Target?.Input && (
        <Card title="Input">
          <Code text={settings.Target.Input} copy="Copy input" />
        </Card>
      )}
    </>
  );
}

function Pause({ group, name, pauses }: { group: string; name: string; pauses: boolean }) {
  async function act() {
    const settings = await call("scheduler.GetSchedule", { GroupName: group, Name: name });
    await call("scheduler.UpdateSchedule", { ...settings, State: pauses ? "DISABLED" : "ENABLED" });
  }
  return (
    <PauseDialog name={name} pauses={pauses} act={act}>
      {pauses
        ? "Occurrences are skipped until you resume the schedule. Retries of earlier ones continue."
        : "Skipped occurrences do not fire. A rate without a start date, or a one-time schedule in the past, fires at once."}
    </PauseDialog>
  );
}

export function Schedule({ group, name }: { group: string; name: string }) {
  const { act } = useRoute().params;
  const poll = usePoll("scheduler.ListOccurrences", { groupName: group, namePrefix: name });
  const schedule = poll.data?.schedules.find((each) => each.name === name);
  const may = useMay(scheduleArn(group, name), [
    "scheduler:GetSchedule",
    "scheduler:UpdateSchedule",
    "scheduler:DeleteSchedule",
  ]);
  const [mayEdit, mayDelete] = [may("scheduler:UpdateSchedule"), may("scheduler:DeleteSchedule")];
  const back = href(["schedules", group]);
  const about = schedule && (
    <>
      Schedule <ScheduleState schedule={schedule} />
    </>
  );
  const actions = schedule && (
    <>
      {mayEdit && <EditButton />}
      {mayEdit && <PauseButton noun="schedule" paused={schedule.state === "Disabled"} />}
      <MoreMenu noun="schedule" around={groupArn(group)} mayDelete={mayDelete} />
    </>
  );
  return (
    <Page title={name} parent={{ label: group, href: back }} about={about} actions={actions}>
      <Loaded poll={poll}>
        {() =>
          schedule ? (
            <Details schedule={schedule} mayRead={may("scheduler:GetSchedule")} />
          ) : (
            <Missing noun="schedule" back={back} />
          )
        }
      </Loaded>
      {act === "edit" && mayEdit && <ScheduleEditor group={group} name={name} />}
      {isPause(act) && mayEdit && <Pause group={group} name={name} pauses={act === "pause"} />}
      {act === "delete" && mayDelete && (
        <DeleteDialog
          noun="schedule"
          name={name}
          back={back}
          act={() => call("scheduler.DeleteSchedule", { GroupName: group, Name: name })}
        >
          <p>It no longer fires, but retries of earlier occurrences continue. This cannot be undone.</p>
        </DeleteDialog>
      )}
    </Page>
  );
}

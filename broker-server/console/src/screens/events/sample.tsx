// A sample event: which rules it matches and why, and the dialog that sends it.
import { useState } from "preact/hooks";
import { useAct } from "../../act";
import { call } from "../../api";
import { count, plural, sentence } from "../../format";
import { parseJson } from "../../json";
import { Button, Card, Dialog, ErrorNotice, Icon, Notice, Status, Text, TextField } from "../../parts";
import { usePoll } from "../../poll";
import { href } from "../../route";
import { useMay } from "../../session";
import { closeDialog } from "./editor";

const RULES_SHOWN = 20;

function useSample(eventBusName: string, sends: boolean) {
  const [event, setEvent] = useState({ source: "", detailType: "", detail: "{}" });
  const isObject = event.detail.trimStart().startsWith("{") && parseJson(event.detail) !== undefined;
  const mayTry = useMay("", ["events:ListRules"])("events:ListRules");
  const request = isObject && mayTry ? { eventBusName, ...event } : undefined;
  const { data, error } = usePoll("events.ExplainEvent", request, { everyMillis: 0, keep: true });
  const field = (key: keyof typeof event) => ({
    required: sends,
    value: event[key],
    onChange: (text: string) => setEvent((old) => ({ ...old, [key]: text })),
  });
  const fields = (
    <>
      <div class="fields">
        <TextField label="Event source" autofocus={sends} {...field("source")} />
        <TextField label="Detail type" {...field("detailType")} />
      </div>
      <TextField
        label="Detail"
        rows={4}
        error={isObject ? error?.message : "The detail must be a JSON object."}
        {...field("detail")}
      />
    </>
  );
  return { event, fields, isObject, rules: request && !error ? data?.rules : undefined };
}

export function TryEvent({ bus, arn }: { bus: string; arn: string }) {
  const { fields, rules } = useSample(bus, false);
  const match = rules?.find((each) => each.arn === arn);
  return (
    <Card title="Test an event" about="Nothing is sent">
      {fields}
      {match && (
        <div class="topic-trial">
          <Status severity={match.reason ? "LOOK" : "WELL"}>{match.reason ? "No match" : "Matches"}</Status>
          {match.reason && <p>{sentence(match.reason)}</p>}
        </div>
      )}
    </Card>
  );
}

function Preview({ rules }: { rules: { name: string; reason: string }[] }) {
  const matching = rules.filter(({ reason }) => !reason);
  const shown = [...matching, ...rules.filter(({ reason }) => reason)].slice(0, RULES_SHOWN);
  return (
    <section class="topic-trial" aria-label="Delivery preview">
      <h3>
        {rules.length
          ? `This event matches ${count(matching.length)} of ${plural(rules.length, "rule")}`
          : "This bus has no rules"}
      </h3>
      <ul class="topic-verdicts">
        {shown.map(({ name, reason }) => (
          <li key={name} class={reason ? "muted" : "ok"}>
            <Icon name={reason ? "close" : "check"} />
            <b>{name}</b>
            <Text>{reason || "matches"}</Text>
          </li>
        ))}
      </ul>
      {rules.length > RULES_SHOWN && <p class="hint">Only the first {RULES_SHOWN} are listed.</p>}
    </section>
  );
}

export function SendEventDialog({ bus }: { bus: string }) {
  const { event, fields, isObject, rules } = useSample(bus, true);
  const [sentId, setSentId] = useState<string>();
  const { run, busy, error, clearError } = useAct();
  async function send() {
    setSentId(undefined);
    const entry = { EventBusName: bus, Source: event.source, DetailType: event.detailType, Detail: event.detail };
    const [result] = (await call("events.PutEvents", { Entries: [entry] })).Entries;
    if (result?.ErrorCode) throw new Error(result.ErrorMessage ?? result.ErrorCode);
    setSentId(result?.EventId);
  }
  const footer = (
    <>
      <ErrorNotice error={error} />
      {sentId && (
        <Notice
          tone="ok"
          alert
          actions={
            <Button small href={href(["trace", sentId])}>
              Trace event
            </Button>
          }
        >
          Sent the event <code>{sentId}</code>.
        </Notice>
      )}
      <Button onClick={closeDialog}>{sentId ? "Done" : "Cancel"}</Button>
      <Button kind="primary" submit busy={busy} disabled={!isObject}>
        Send
      </Button>
    </>
  );
  return (
    <Dialog
      wide
      title={`Send an event to ${bus}`}
      footer={footer}
      onInput={clearError}
      onSubmit={() => run(send)}
      onClose={closeDialog}
    >
      {fields}
      {rules && <Preview rules={rules} />}
    </Dialog>
  );
}

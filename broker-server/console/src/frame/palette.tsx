// One field that finds resources, messages, screens and actions, and leads to the search of the manual.

import { useEffect, useState } from "preact/hooks";
import type { Totals } from "../api";
import { capitalized, count, visible } from "../format";
import { Icon, type IconName, useModal } from "../parts";
import { paused, usePoll } from "../poll";
import { switchTheme, utc } from "../preferences";
import { go, href, queueHref } from "../route";
import { OtherAccounts } from "../screens/accounts/others";
import { endOf, resourceHref } from "../screens/connectors/model";
import { useMay } from "../session";
import type { Place } from "./places";

type Entry = { icon: IconName; label: string; note: string; to?: string; run(): void };

const OF_EACH_KIND = 6;
/** The ID of a message, or of a resource whose name does not show it. */
const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

const act = (icon: IconName, label: string, run: () => void): Entry => ({ icon, label, note: "", run });
const link = (icon: IconName, label: string, note: string, to: string): Entry => ({
  icon,
  label,
  note,
  to,
  run: () => go(to),
});

const CREATIONS = [
  ["sqs:CreateQueue", "queue", "#/queues?new=true"],
  ["sns:CreateTopic", "topic", "#/topics?act=new"],
  ["kinesis:CreateStream", "stream", "#/streams?act=new"],
  ["scheduler:CreateSchedule", "schedule", "#/schedules?act=new-schedule"],
  ["events:CreateEventBus", "bus", "#/buses?act=new-bus"],
  ["events:PutRule", "rule", "#/buses?act=new-rule"],
  ["cloudwatch:PutMetricAlarm", "alarm", "#/alarms?act=new-alarm"],
] as const;

function useEntries(contains: string, places: Place[]) {
  const may = useMay("", ["sqs:ListQueues", "scheduler:ListSchedules", ...CREATIONS.map(([action]) => action)]);
  const once = { everyMillis: 0, keep: true };
  const queues = usePoll("ListQueueFigures", contains && may("sqs:ListQueues") ? { contains } : undefined, once);
  const listed = usePoll(
    "ListResources",
    contains ? { contains, withoutStatus: true, exceptType: "AWS::SQS::Queue" } : undefined,
    once,
  );
  const isName = /^[\w.-]{1,64}$/.test(contains) && may("scheduler:ListSchedules");
  const schedules = usePoll("scheduler.ListOccurrences", isName ? { namePrefix: contains } : undefined, once);
  const { types = [], resources = [] } = listed.data ?? {};
  const best = <T extends { name: string }>(found: T[] = []) =>
    found.toSorted((a, b) => a.name.length - b.name.length).slice(0, contains ? OF_EACH_KIND : 0);
  const entries = [
    ...best(queues.data?.queues).map(({ name, unknown, visible }) =>
      link("queue", name, `Queue, ${unknown ? "?" : count(visible)} ready`, queueHref(name)),
    ),
    ...types
      .flatMap(({ type }) => best(resources.filter((each) => each.type === type)))
      .map(({ arn, name, noun }) => link(endOf(arn).icon, name, capitalized(noun), resourceHref(arn))),
    ...best(schedules.data?.schedules).map(({ groupName, name }) =>
      link("schedule", name, `Schedule in ${groupName}`, href(["schedules", groupName, name])),
    ),
    ...places.map((place) => link(place.icon, place.label, "Page", `#/${place.path}`)),
    ...CREATIONS.filter(([action]) => may(action)).map(([, noun, to]) => link("plus", `Create ${noun}`, "", to)),
    act("pause", paused.get() ? "Resume" : "Pause", () => paused.set(!paused.get())),
    act("theme", "Switch theme", switchTheme),
    act("refresh", utc.get() ? "Show local times" : "Show times in UTC", () => utc.set(!utc.get())),
  ].filter(
    (entry) =>
      (UUID.test(contains) && entry.to?.endsWith(contains)) ||
      entry.label.toLowerCase().includes(contains.toLowerCase()),
  );
  if (UUID.test(contains)) entries.push(link("message", `Trace message ${contains}`, "", href(["trace", contains])));
  // A key that may not list queues still gets to those that it knows by name.
  if (contains && may.known && !may("sqs:ListQueues"))
    entries.push(link("queue", contains, "Queue", queueHref(contains)));
  // Schedules need every partition, so Enter waits for them only if nothing else was found.
  const loading = !may.known || queues.loading || listed.loading || (schedules.loading && !entries[0]);
  const manual = `manual/#/?s=${encodeURIComponent(contains)}`;
  if (contains) entries.push(act("help", `Search the manual for ${contains}`, () => location.assign(manual)));
  return { entries, loading };
}

export function Palette({ places, totals, onClose }: { places: Place[]; totals?: Totals; onClose(): void }) {
  const [text, setText] = useState("");
  const [position, setPosition] = useState(0);
  const [entered, setEntered] = useState(false);
  const { entries, loading } = useEntries(text.trim(), places);
  const at = Math.min(position, entries.length - 1);
  function choose(entry: Entry) {
    onClose();
    entry.run();
  }
  // Enter may be quicker than the node's answer.
  useEffect(() => {
    if (!entered || loading) return;
    setEntered(false);
    if (entries[at]) choose(entries[at]);
  }, [entered, loading]);
  useEffect(() => void document.getElementById(`found-${at}`)?.scrollIntoView({ block: "nearest" }), [at]);
  function pressed(event: KeyboardEvent) {
    const by = { ArrowDown: 1, ArrowUp: -1, Enter: 0 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    if (by === 0) setEntered(true);
    else setPosition((at + by + entries.length) % entries.length || 0);
  }
  return (
    <dialog
      ref={useModal()}
      class="palette"
      aria-label="Search"
      closedby="any"
      onClose={(event) => event.currentTarget.isConnected && onClose()}
    >
      <input
        role="combobox"
        aria-label="Search"
        aria-controls="found"
        aria-expanded={at >= 0}
        aria-activedescendant={at < 0 ? undefined : `found-${at}`}
        placeholder="Search resources and actions, or paste a message ID"
        maxLength={80}
        spellcheck={false}
        value={text}
        onKeyDown={pressed}
        onInput={(event) => {
          setText(event.currentTarget.value);
          setPosition(0);
        }}
      />
      <div id="found" role="listbox" aria-label="Results" hidden={at < 0}>
        {entries.map((entry, each) => (
          <button
            key={each}
            id={`found-${each}`}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={each === at}
            onPointerMove={() => setPosition(each)}
            onClick={() => choose(entry)}
          >
            <Icon name={entry.icon} />
            <span class="cut">{visible(entry.label)}</span>
            <span class="hint end">{entry.note}</span>
          </button>
        ))}
      </div>
      {text && <OtherAccounts totals={totals} what="This search" unlinked />}
      <p class="hint">↑ ↓ to select · Enter to open · Esc to close</p>
    </dialog>
  );
}

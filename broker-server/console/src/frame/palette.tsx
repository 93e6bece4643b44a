// One field that finds queues, topics, streams, screens and acts.
import { useEffect, useState } from "preact/hooks";
import { count } from "../format";
import { Icon, type IconName, useModal } from "../parts";
import { paused, usePoll } from "../poll";
import { switchTheme, utc } from "../preferences";
import { go, href, queueHref, streamHref, topicHref } from "../route";
import { useMay } from "../session";
import type { Place } from "./places";

type Entry = { icon: IconName; label: string; note: string; run(): void };

const OF_EACH_KIND = 6;

const act = (icon: IconName, label: string, run: () => void): Entry => ({ icon, label, note: "", run });
const link = (icon: IconName, label: string, note: string, to: string): Entry => ({
  icon,
  label,
  note,
  run: () => go(to),
});

function useEntries(contains: string, places: Place[]) {
  const may = useMay("", [
    "sqs:ListQueues",
    "sns:ListTopics",
    "kinesis:ListStreams",
    "sqs:CreateQueue",
    "sns:CreateTopic",
    "kinesis:CreateStream",
  ]);
  const once = { everyMillis: 0, keep: true };
  const queues = usePoll("ListQueueFigures", contains && may("sqs:ListQueues") ? { contains } : undefined, once);
  const topics = usePoll("ListTopicFigures", contains && may("sns:ListTopics") ? { contains } : undefined, once);
  const streams = usePoll("ListStreamStats", contains && may("kinesis:ListStreams") ? { contains } : undefined, once);
  const best = <T extends { name: string }>(found: T[] = []) =>
    found.toSorted((a, b) => a.name.length - b.name.length).slice(0, contains ? OF_EACH_KIND : 0);
  const entries = [
    ...best(queues.data?.queues).map(({ name, unknown, visible }) =>
      link("queue", name, `Queue, ${unknown ? "?" : count(visible)} ready`, queueHref(name)),
    ),
    ...best(topics.data?.topics).map(({ name }) => link("topic", name, "Topic", topicHref(name))),
    ...best(streams.data?.streams).map(({ name }) => link("stream", name, "Stream", streamHref(name))),
    ...places.map((place) => link(place.icon, place.label, "Page", `#/${place.path}`)),
    ...(may("sqs:CreateQueue") ? [link("plus", "Create queue", "", href(["queues"], { new: true }))] : []),
    ...(may("sns:CreateTopic") ? [link("plus", "Create topic", "", href(["topics"], { act: "new" }))] : []),
    ...(may("kinesis:CreateStream") ? [link("plus", "Create stream", "", href(["streams"], { act: "new" }))] : []),
    act("pause", paused.get() ? "Resume" : "Pause", () => paused.set(!paused.get())),
    act("theme", "Switch theme", switchTheme),
    act("refresh", utc.get() ? "Show local times" : "Show times in UTC", () => utc.set(!utc.get())),
  ].filter((entry) => entry.label.toLowerCase().includes(contains.toLowerCase()));
  // A key that may not list queues still gets to those that it knows by name.
  if (contains && may.known && !may("sqs:ListQueues"))
    entries.push(link("queue", contains, "Queue", queueHref(contains)));
  return { entries, loading: !may.known || queues.loading || topics.loading || streams.loading };
}

export function Palette({ places, onClose }: { places: Place[]; onClose(): void }) {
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
        placeholder="Search queues, topics, streams and actions"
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
            key={entry.icon + entry.label}
            id={`found-${each}`}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={each === at}
            onPointerMove={() => setPosition(each)}
            onClick={() => choose(entry)}
          >
            <Icon name={entry.icon} />
            <span class="cut">{entry.label}</span>
            <span class="hint end">{entry.note}</span>
          </button>
        ))}
      </div>
      <p class="hint">{at < 0 && !loading ? "No results." : "↑ ↓ to select · Enter to open · Esc to close"}</p>
    </dialog>
  );
}

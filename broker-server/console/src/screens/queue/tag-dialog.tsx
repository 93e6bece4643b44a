// Adds a tag to a topic, or to one or more queues.
import { useState } from "preact/hooks";
import { inSteps } from "../../act";
import { call } from "../../api";
import { plural } from "../../format";
import { ActDialog, TextField } from "../../parts";
import { queueUrl } from "../../session";

/** The tags that change what a queue does. */
const SETTINGS: Record<string, string> = {
  "tern:retry-backoff": "Such as 10s..15m. Each receive hides a message twice as long, up to the second time.",
  "tern:max-messages": "New messages are throttled when the queue has so many.",
  "tern:max-bytes": "New messages are throttled when the queue has so many bytes.",
  "tern:max-wait-seconds": "The longest normal wait of a message. A longer one raises a warning.",
};

export const tagQueue = (name: string, key: string, value: string): Promise<unknown> =>
  call("TagQueue", { QueueUrl: queueUrl(name), Tags: { [key]: value } });

export function TagDialog({
  names,
  tag = tagQueue,
  onClose,
}: {
  names: string[];
  tag?: typeof tagQueue;
  onClose(): void;
}) {
  const [key, setKey] = useState("");
  const [value, setValue] = useState("");
  const what = names.length === 1 ? names[0] : plural(names.length, "queue");
  async function act() {
    await inSteps(names.map((name) => [name, () => tag(name, key, value)]));
    return `Tagged ${what}.`;
  }
  return (
    <ActDialog title={`Tag ${what}`} button="Set tag" act={act} onClose={onClose}>
      <div class="fields">
        <TextField
          label="Key"
          required
          autofocus
          hint="An existing tag with this key is replaced."
          suggestions={tag === tagQueue ? Object.keys(SETTINGS) : undefined}
          value={key}
          onChange={setKey}
        />
        <TextField
          label="Value"
          hint={tag === tagQueue && Object.hasOwn(SETTINGS, key) && SETTINGS[key]}
          value={value}
          onChange={setValue}
        />
      </div>
    </ActDialog>
  );
}
